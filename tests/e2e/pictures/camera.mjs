// Films a page frame by frame. The page's clock moves only between frames, so a slow machine records the same motion.

const FRAME_MS = 50;
/** The film is a little faster than the page, because each frame costs about 2 KB. */
const SPEED = 1.25;
const MAX_FRAMES = 1_000;

/** Stops the clock of a page before it loads. A `Camera` then advances it. */
export const stopClock = (page) => page.addInitScript(manualClock);

/** Runs in the page. */
function manualClock() {
  const realFrame = requestAnimationFrame.bind(window);
  const due = [];
  let now = 0;
  const draw = () => {
    for (const callback of due.splice(0)) callback(now);
  };
  performance.now = () => now;
  window.requestAnimationFrame = (callback) => {
    // The page needs frames to load, before the film begins.
    if (now === 0) realFrame(draw);
    return due.push(callback);
  };
  window.advanceClock = async (milliseconds) => {
    now += milliseconds;
    draw();
    await new Promise((rendered) => setTimeout(rendered));
    // CSS animations follow the browser's own clock unless they are paused.
    for (const animation of document.getAnimations()) {
      const time = (animation.playState === "paused" ? animation.currentTime : 0) + milliseconds;
      animation.pause();
      animation.currentTime = time;
      if (time >= animation.effect.getComputedTiming().endTime) animation.finish();
    }
  };
}

/** Runs in the page. A screenshot has no mouse pointer, so this draws one. */
function drawPointer({ x, y, isPressed }) {
  if (!document.getElementById("film-pointer")) {
    const arrow = '<path d="M0 0v19l5-4 3 7 4-2-3-7h6z" fill="#000" stroke="#fff" stroke-width="1.5"/>';
    const svg = `<svg id="film-pointer" viewBox="-24 -24 48 48"><circle fill="#ffd43b" opacity=".7"/>${arrow}</svg>`;
    document.body.insertAdjacentHTML("beforeend", svg);
  }
  const pointer = document.getElementById("film-pointer");
  pointer.style = `position: fixed; left: ${x - 24}px; top: ${y - 24}px; width: 48px; height: 48px; z-index: 99;
    pointer-events: none`;
  pointer.firstChild.setAttribute("r", isPressed ? 20 : 0);
}

export class Camera {
  frames = [];
  #page;
  #tools;
  #pointer;

  /** `tools` is the page's DevTools session, and `pointer` the point from which the mouse comes. */
  constructor(page, tools, pointer) {
    this.#page = page;
    this.#tools = tools;
    this.#pointer = pointer;
  }

  /** Takes a frame after this much of the page's time. */
  async #shoot(milliseconds) {
    await this.#page.evaluate((milliseconds) => window.advanceClock(milliseconds), milliseconds);
    const { data } = await this.#tools.send("Page.captureScreenshot", { optimizeForSpeed: true });
    this.frames.push({ png: Buffer.from(data, "base64"), delay: FRAME_MS });
  }

  /** Films until a condition holds. */
  async until(what, holds) {
    do {
      if (this.frames.length >= MAX_FRAMES) throw new Error(`the film does not reach ${what}`);
      await this.#shoot(FRAME_MS * SPEED);
    } while (!(await holds()));
  }

  /** Films for this long. */
  async roll(milliseconds) {
    for (let filmed = 0; filmed < milliseconds; filmed += FRAME_MS) await this.#shoot(FRAME_MS * SPEED);
  }

  /** Makes the last frame the first, and discards those before it. */
  startHere() {
    this.frames = this.frames.slice(-1);
  }

  /** Shows the last frame for longer. */
  hold(milliseconds) {
    this.frames.at(-1).delay += milliseconds;
  }

  /** Moves the pointer to an element and clicks it, while the page stands still. */
  async click(element) {
    const box = await element.boundingBox();
    const from = this.#pointer;
    const to = { x: box.x + box.width * 0.6, y: box.y + box.height * 0.65 };
    const steps = 10;
    for (let step = 1; step <= steps; step += 1) {
      const eased = (1 - Math.cos((Math.PI * step) / steps)) / 2;
      this.#pointer = { x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased };
      await this.#page.evaluate(drawPointer, { ...this.#pointer, isPressed: step === steps });
      await this.#shoot(0);
    }
    this.hold(300);
    await this.#page.mouse.click(to.x, to.y);
    await this.#page.evaluate(drawPointer, to);
  }
}
