// A reader in a hurry: plays runs and lessons to their end, and tries the page's controls, as fast as the processor
// allows. The reader lives in the page, and brings its own frames and clock.

/** Prepares a page before it is loaded. Its clock says that loading has taken so many milliseconds. */
export const hurry = (page, start = 2_000) => page.addInitScript(hurriedReader, start);

/** Calls a function of the reader in a page or a frame. */
export const hurried = (page, name, ...given) => page.evaluate(([name, given]) => window.hurried[name](...given), [name, given]);

/** Returns a time in microseconds at which all steps of a scenario are over, or have failed. */
export function endOf(text) {
  const UNITS = { us: 1, ms: 1e3, s: 1e6, min: 6e7 };
  const times = (word) => Array.from(text.matchAll(new RegExp(`${word} ([\\d.]+)(us|ms|s|min)\\b`, "gm")), ([, n, unit]) => n * UNITS[unit]);
  // No shipped scenario waits longer for a condition without a limit.
  const unlimited = (text.match(/^when (?!.* within )/gm) ?? []).length * 2e6;
  return [Math.max(0, ...times("^at")), ...times("^after"), ...times(" within"), unlimited, 500_000].reduce((a, b) => a + b);
}

/** Runs in the page. */
function hurriedReader(start) {
  const [realFrame, realNow] = [requestAnimationFrame.bind(window), performance.now.bind(performance)];
  let [due, skipped] = [[], start];
  const draw = () => due.splice(0).forEach((callback) => callback(performance.now()));
  // The page limits the work of a frame by this clock, and few long frames are faster than many short ones.
  let began;
  performance.now = () => (realNow() - (began ??= realNow())) / 20 + skipped;
  window.requestAnimationFrame = (callback) => due.push(callback) === 1 && realFrame(draw);
  // Nobody watches, and painting would take most of the time.
  addEventListener("DOMContentLoaded", () => (document.documentElement.style.opacity = 0));
  const nextTask = () => new Promise((done) => scheduler.postTask(done));

  /** Draws so many frames without a pause. For the page, each one takes so many milliseconds. */
  async function frames(count, milliseconds = 100) {
    for (let n = 0; n < count; n++) {
      skipped += milliseconds;
      draw();
      await nextTask();
    }
  }

  const replies = new Map();
  addEventListener("message", ({ data }) => data?.type === "reply" && replies.get(data.id)?.(data.value));
  /** Sends a command of the embed protocol, and returns the state of the run. */
  const ask = (type, more) =>
    new Promise((done) => {
      const id = `hurried-${replies.size}`;
      replies.set(id, done);
      parent.postMessage({ raftPlayground: 1, type, id, ...more }, "*");
    });

  /** Opens a link by the address. */
  async function go(link) {
    if (location.hash !== link) {
      await new Promise((changed) => {
        addEventListener("hashchange", changed, { once: true });
        location.hash = link;
      });
    }
    await ask("get-state");
    // The browser measures elements only in its own frames.
    await new Promise(realFrame);
    const refusal = document.querySelector(".notice[role=alert]");
    return refusal?.textContent ?? null;
  }

  /** Plays until a time, through all texts and questions. A frame adds about this share of the time so far. */
  async function playTo(end, share) {
    let speed;
    for (let turn = 0, now = await ask("get-state"); now.t < end; turn++, now = await ask("get-state")) {
      if (turn > 1_000) throw new Error(`the run does not reach ${end}: ${JSON.stringify(now)}`);
      const wanted = Math.min(2 ** Math.round(Math.log2(Math.max(now.t / 1e5, 1) * share)), 64);
      if (wanted !== speed) await ask("speed", { value: (speed = wanted) });
      if (!now.playing) await answer(turn).then(() => ask("play"));
      await frames(1);
    }
  }

  /** Gives one of the answers to an open question, right or wrong. */
  async function answer(choice) {
    const answers = document.querySelectorAll(".answers button:enabled");
    answers[choice % answers.length]?.click();
    await frames(answers.length > 0 ? 1 : 0);
  }

  /** Goes through the open lesson with its own buttons. Without a speed, the lesson chooses it. */
  async function learn(speed) {
    const hasEnded = () => !document.querySelector(".dashes i:not(.shown)") && document.querySelector("#lesson-go-on.primary");
    for (let turn = 0; !hasEnded(); turn++) {
      if (turn > 2_000) throw new Error(`the lesson does not end: ${document.querySelector("#lesson")?.textContent}`);
      const buttons = document.querySelectorAll(".prediction button, #lesson-go-on.primary, #to-control-run");
      if (speed && buttons.length > 0) await ask("speed", { value: speed });
      buttons[turn % buttons.length]?.click();
      await frames(2);
    }
    // The summary of the course follows the last chapter.
    if (location.hash.includes("still-lost")) await press("ArrowRight");
  }

  /** Goes through the story in the viewer with its own buttons, if one is open. */
  async function read() {
    await frames(2);
    for (let turn = 0; document.querySelector(".viewer:has(#story-next):not(:has(.ways-onward))"); turn++) {
      if (turn > 500) throw new Error("the story does not end");
      await answer(turn);
      await press("ArrowRight");
    }
  }

  /** Presses so many buttons of a level that lead to no tool and no other level. */
  async function gamble(seed, count) {
    for (let n = 0; n < count; n++) {
      const open = [".win-card", ".pile-card", ".app"].map((part) => document.querySelector(part)).find(Boolean);
      const stays = ({ textContent }) => !/Next level|All levels|Share|下一关|所有关卡|分享/.test(textContent);
      const buttons = [...open.querySelectorAll(":is(.board, .level-buttons) button:not([hidden])")].filter(stays);
      buttons[(seed + n * 7) % buttons.length]?.click();
      await frames(1);
    }
  }

  async function press(key) {
    document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
    await frames(1);
  }

  window.hurried = { frames, ask, go, playTo, learn, read, gamble, press };
}
