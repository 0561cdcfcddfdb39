// Lets the keys and arrows of reveal.js step through the stops of `<raft-playground clicker="1">` (docs/embed.md).
// `v1.js` loads this script on demand. It uses only the deck's elements, because a bundled deck has no global `Reveal`.
(() => {
  /** @typedef {"next" | "back"} Direction */
  /** @typedef {HTMLElement & Record<Direction | "show" | "state", () => Promise<unknown>>} Embed */

  const EMBEDS = 'raft-playground[clicker]:not([clicker="0"], [clicker="false" i])';
  const CURRENT_SLIDE = ".reveal:not(.overview, .paused, .embedded:not(.focused)) section.present:not(.stack)";

  /** The milliseconds after which the talk goes on without an embed that has not loaded. */
  const PATIENCE = 4000;

  /** Each press waits for the one before it, which may change the slide. */
  let queue = Promise.resolve();

  /** True while the deck gets a press that the embed could not use. */
  let isPassing = false;

  /**
   * @param {Event} event
   * @returns {Direction | undefined}
   */
  function directionOf(event) {
    const { target } = event;
    if (!(target instanceof HTMLElement)) return;
    if (!(event instanceof KeyboardEvent)) {
      if (target.closest(".controls .navigate-right")) return "next";
      if (target.closest(".controls .navigate-left")) return "back";
      return;
    }
    const isTyping = target.isContentEditable || target.matches("input, textarea, select");
    if (isTyping || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.shiftKey) return event.key === " " ? "back" : undefined;
    if (["PageDown", "ArrowRight", " ", "n"].includes(event.key)) return "next";
    if (["PageUp", "ArrowLeft", "p"].includes(event.key)) return "back";
  }

  /**
   * Returns the embeds of the current slide, in the order of their turns. The slide's fragments come before them.
   * @param {Direction} direction
   * @returns {Embed[]}
   */
  function currentEmbeds(direction) {
    const slides = [...document.querySelectorAll(CURRENT_SLIDE)];
    const slide = slides.find((section) => !section.closest("section:is(.past, .future)"));
    if (!slide || slide.querySelector(".fragment:not(.visible, .disabled)")) return [];
    const embeds = /** @type {Embed[]} */ ([...slide.querySelectorAll(EMBEDS)]);
    return direction === "next" ? embeds : embeds.reverse();
  }

  /**
   * Moves an embed, or else repeats the event for the deck.
   * @param {Direction} direction
   * @param {Event} event
   */
  async function move(direction, event) {
    for (const embed of currentEmbeds(direction)) {
      const state = embed.state().catch(() => false);
      const isLoaded = await Promise.race([state, new Promise((giveUp) => setTimeout(giveUp, PATIENCE))]);
      if (isLoaded && (await embed[direction]().catch(() => false))) return;
    }
    isPassing = true;
    event.target?.dispatchEvent(event);
    isPassing = false;
  }

  /** @param {Event} event */
  function intercept(event) {
    const direction = directionOf(event);
    if (isPassing || !direction || currentEmbeds(direction).length === 0) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    // An event cannot be repeated until its dispatch has ended.
    queue = queue.then(() => new Promise((later) => setTimeout(later))).then(() => move(direction, event));
  }

  /** Loads the embeds of nearby slides, which are the only ones that reveal.js lays out. */
  function preload() {
    for (const embed of document.querySelectorAll(`.reveal.ready ${EMBEDS}`)) {
      if (embed.clientWidth > 0) /** @type {Embed} */ (embed).show();
    }
  }

  for (const type of ["keydown", "click", "touchstart"]) {
    addEventListener(type, intercept, { capture: true, passive: false });
  }
  for (const type of ["ready", "slidechanged"]) addEventListener(type, preload);
  preload();
})();
