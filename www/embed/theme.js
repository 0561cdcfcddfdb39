// Gives a `<raft-playground>` the colours of the page around it (docs/embed.md). `v1.js` loads this script for an inline
// embed and for `theme="page"`, and calls `_theme` with each iframe before it loads.
(() => {
  /** @typedef {"light" | "dark"} Theme */

  /**
   * @typedef {object} Follower
   * @property {HTMLIFrameElement} frame
   * @property {Theme} firstTheme that of the page when the iframe was created
   * @property {Theme} [shownTheme] missing until the embed accepts commands
   */

  /** The alpha from which a background counts as opaque, of 255. */
  const OPAQUE = 230;

  /** The slides of reveal.js with a picture behind them, which is drawn in another element. */
  const SLIDES_WITH_PICTURE = ["", "-image", "-gradient", "-video", "-iframe"]
    .map((kind) => `.reveal section[data-background${kind}]`)
    .join();

  /** The milliseconds between two looks at a page that keeps changing. */
  const INTERVAL = 50;

  /** @type {Map<HTMLElement, Follower>} */
  const followers = new Map();
  let isUpdateDue = false;

  /**
   * Returns the red, green, blue and alpha of a computed colour, each up to 255.
   * @param {string} colour
   * @returns {number[]}
   */
  function channelsOf(colour) {
    if (colour.startsWith("rgb")) {
      const [red, green, blue, alpha = 1] = colour.match(/[\d.]+/g)?.map(Number) ?? [];
      return [red, green, blue, alpha * 255];
    }

    // A canvas converts other forms, such as `oklch(…)`. It is the last resort, because privacy modes falsify it.
    const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
    if (!canvas) return [0, 0, 0, 0];
    canvas.fillStyle = colour;
    canvas.fillRect(0, 0, 1, 1);
    return [...canvas.getImageData(0, 0, 1, 1).data];
  }

  /** @param {number[]} channels */
  const isBright = ([red, green, blue]) => 0.299 * red + 0.587 * green + 0.114 * blue > 128;

  /**
   * Returns the element in which another one is drawn, even across a shadow root.
   * @param {Element} element
   * @returns {Element | null}
   */
  function containerOf({ assignedSlot, parentNode, parentElement }) {
    return assignedSlot ?? (parentNode instanceof ShadowRoot ? parentNode.host : parentElement);
  }

  /**
   * Returns the theme that suits the nearest opaque background. If that is a picture or a gradient, or if there is
   * none, the colour of the text decides.
   * @param {Element} embed
   * @returns {Theme}
   */
  function themeAround(embed) {
    for (let element = /** @type {Element | null} */ (embed); element; element = containerOf(element)) {
      // reveal.js gives these classes to a slide with a colour of its own.
      if (element.matches("section.has-dark-background")) return "dark";
      if (element.matches("section.has-light-background")) return "light";

      const { backgroundColor, backgroundImage } = getComputedStyle(element);
      const hasPicture = /url\(|gradient\(/.test(backgroundImage) || element.matches(SLIDES_WITH_PICTURE);
      if (hasPicture) break;

      const background = channelsOf(backgroundColor);
      if (background[3] >= OPAQUE) return isBright(background) ? "light" : "dark";
    }
    return isBright(channelsOf(getComputedStyle(embed).color)) ? "dark" : "light";
  }

  /** @param {Element} embed */
  const followsPage = (embed) => (embed.getAttribute("theme") ?? "page") === "page";

  /** Sends a changed theme as a message, because a new URL would restart the story. */
  function update() {
    isUpdateDue = false;
    for (const [embed, follower] of followers) {
      if (!embed.isConnected) {
        followers.delete(embed);
        continue;
      }

      const theme = themeAround(embed);
      if (!follower.shownTheme || theme === follower.shownTheme) continue;
      follower.shownTheme = theme;
      follower.frame.style.colorScheme = theme;
      if (followsPage(embed)) {
        follower.frame.contentWindow?.postMessage({ raftPlayground: 1, type: "theme", value: theme }, "*");
      }
    }
  }

  function updateSoon() {
    if (isUpdateDue) return;
    isUpdateDue = true;
    setTimeout(update, INTERVAL);
  }

  /**
   * Catches up with the changes of the page while an embed was loading.
   * @this {HTMLElement}
   */
  function onReady() {
    const follower = followers.get(this);
    if (follower) follower.shownTheme = follower.firstTheme;
    update();
  }

  /**
   * @this {HTMLElement}
   * @param {HTMLIFrameElement} frame
   */
  function prepare(frame) {
    const theme = themeAround(this);
    if (followsPage(this)) {
      const url = new URL(frame.src);
      url.searchParams.set("theme", theme);
      frame.src = url.href;
    }

    // An iframe is transparent only if its document has the same scheme. An embed whose author has chosen the other
    // theme thus keeps a background on which it can be read.
    frame.style.colorScheme = theme;

    followers.set(this, { frame, firstTheme: theme });
    this.addEventListener("ready", onReady);
  }

  Object.assign(customElements.get("raft-playground")?.prototype, { _theme: prepare });

  // No event reports a new colour, so this watches its causes: attributes, style sheets, switches and the system.
  new MutationObserver(updateSoon).observe(document, { attributes: true, childList: true, subtree: true });
  for (const type of ["load", "change", "transitionend"])
    document.addEventListener(type, updateSoon, { capture: true });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", updateSoon);
})();
