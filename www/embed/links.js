// Lets a link in the prose move a `<raft-playground>` to a stop (docs/embed.md). `v1.js` loads this script at once for
// a component with an id, and otherwise when an embed is ready. A link has one of two forms, of which plain Markdown
// can write only the second:
//
//     <a href="#split" data-stop="4">        <a href="#split" title="stop 4">
(() => {
  /** @typedef {HTMLElement & { goToStop(stop: string): Promise<unknown>, _stop?: number | "end" | null }} Embed */
  /** @typedef {{ link: HTMLAnchorElement, id: string, stop: string, embed: Embed | undefined }} StopLink */

  /** The share of an embed that must be visible, or else a link scrolls to it. */
  const MIN_VISIBLE = 0.75;

  /** The room above an embed to which a link scrolls, enough for a site's header with a row of tabs. */
  const SCROLL_MARGIN = "120px";

  /** The milliseconds for which a mistake must last before it is reported, because a site can add its embeds late. */
  const PATIENCE = 3000;

  /**
   * The mistakes that have been reported, or will be if they last.
   * @type {Set<string>}
   */
  const noticed = new Set();

  const allEmbeds = () => /** @type {Embed[]} */ ([...document.querySelectorAll("raft-playground[id]")]);

  /**
   * Returns the title of a link. Some sites, such as Material for MkDocs, move it into a tooltip while the reader
   * points at the link.
   * @param {HTMLAnchorElement} link
   * @returns {string}
   */
  function titleOf(link) {
    const tooltipId = link.getAttribute("aria-describedby");
    const tooltip = tooltipId ? document.getElementById(tooltipId) : null;
    return link.title || tooltip?.textContent?.trim() || "";
  }

  /**
   * Returns what a link to a stop names; nothing for an ordinary link.
   * @param {HTMLAnchorElement} link
   * @returns {StopLink | undefined}
   */
  function readLink(link) {
    const stop = link.dataset.stop ?? /^stop +(\S+)$/i.exec(titleOf(link))?.[1] ?? link.dataset.raftStop;
    if (stop === undefined) return;

    // Some tools write the page's own URL before the `#`, and those for slides a slash after it.
    const isOnThisPage = link.host === location.host && link.pathname === location.pathname;
    if (!isOnThisPage && !link.getAttribute("href")?.startsWith("#")) return;
    const id = link.hash.replace(/^#\/?/, "");

    const embed = allEmbeds().find((candidate) => encodeURI(candidate.id) === id);
    return { link, id, stop, embed };
  }

  function allStopLinks() {
    // The selector also finds the links of an SVG, which lack `hash` and the other parts of a URL.
    const links = [...document.querySelectorAll("a")].filter((link) => link instanceof HTMLAnchorElement);
    return links.flatMap((link) => readLink(link) ?? []);
  }

  /**
   * Returns true if something, such as the site's header, covers more of an embed's top than may be missing.
   * @param {Embed} embed
   * @returns {boolean}
   */
  function isCovered(embed) {
    const { x, y, width, height } = embed.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height * (1 - MIN_VISIBLE)) !== embed;
  }

  /**
   * Scrolls to an embed that is out of view. An observer also knows about scrolling boxes around it.
   * @param {Embed} embed
   */
  function reveal(embed) {
    const observer = new IntersectionObserver(([{ intersectionRatio }]) => {
      observer.disconnect();
      if (intersectionRatio >= MIN_VISIBLE && !isCovered(embed)) return;

      // A margin in the site's style sheet is kept.
      if (getComputedStyle(embed).scrollMarginTop === "0px") embed.style.scrollMarginTop = SCROLL_MARGIN;
      const reducesMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
      embed.scrollIntoView({ block: "nearest", behavior: reducesMotion ? "instant" : "smooth" });
    });
    observer.observe(embed);
  }

  /** @param {MouseEvent} event */
  function follow(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    const link = event.target instanceof Element && event.target.closest("a");
    const target = link instanceof HTMLAnchorElement ? readLink(link) : undefined;
    if (!target?.embed) return;

    const { embed, stop } = target;
    embed.goToStop(stop).catch((error) => {
      // The reader has left the page while the embed was loading.
      if (!embed.isConnected) return;
      console.warn(
        `raft-playground: the link "${target.link.textContent}" to stop "${stop}" of #${embed.id}: ${error.message}`,
      );
    });

    // Only the page knows how to show another slide or a folded section.
    if (embed.closest("[hidden], details:not([open])")) return;
    event.preventDefault();
    // The router of a site would add a history entry all the same.
    event.stopPropagation();
    reveal(embed);
  }

  /** Returns a sentence for scripts of two hosts, each id that is used twice, and each link without its embed. */
  function findMistakes() {
    const mistakes = [];
    const [first, ...others] = [...document.scripts].map(({ src }) => src).filter((src) => src.includes("embed/v1.js"));
    const other = others.find((src) => src.split("?")[0] !== first.split("?")[0]);
    if (other) {
      mistakes.push(
        `this page has both ${first} and ${other}. All embeds load from the one that runs first. Keep one, or use iframes.`,
      );
    }

    for (const { id } of allEmbeds()) {
      const isUsedTwice = id && document.querySelectorAll(`[id="${CSS.escape(id)}"]`).length > 1;
      if (isUsedTwice) mistakes.push(`the id "${id}" is used more than once. Give each embed an id of its own.`);
    }

    for (const { link, id, stop, embed } of allStopLinks()) {
      // A title such as "Stop reading" names no stop.
      if (embed || !/^(\d+|end)$/.test(stop)) continue;
      // The code block with this id may still be waiting for its site to start.
      const namesId = (/** @type {Element} */ block) => block.textContent?.split(/\s/).includes(`id=${id}`);
      if ([...document.querySelectorAll("pre")].some(namesId)) continue;
      mistakes.push(
        `the link "${link.textContent}" to stop "${stop}" of #${id}: no embed on this page has this id. Add id="${id}" to its embed.`,
      );
    }
    return mistakes;
  }

  /** Reports each mistake once, if it lasts. */
  function reportMistakes() {
    if (document.readyState !== "complete") return;
    for (const mistake of findMistakes()) {
      if (noticed.has(mistake)) continue;
      noticed.add(mistake);
      setTimeout(() => {
        if (findMistakes().includes(mistake)) console.warn(`raft-playground: ${mistake}`);
        else noticed.delete(mistake);
      }, PATIENCE);
    }
  }

  /** Catches up with the page's links, and with the stops of the embeds, which `v1.js` keeps in `_stop`. */
  function update() {
    for (const { link, stop, embed } of allStopLinks()) {
      if (!embed) continue;

      // The link must outlast its title, which a translation of the page changes, and a tooltip takes away.
      link.dataset.raftStop = stop;
      // The router of VitePress can get a click before this script does, but it ignores a link with a target.
      link.target ||= "_self";
      if (stop === String(embed._stop)) link.setAttribute("aria-current", "step");
      else link.removeAttribute("aria-current");
    }
    reportMistakes();
  }

  // The events of a component do not bubble, and a click must come here before the site's own handlers.
  addEventListener("current-stop", update, { capture: true });
  addEventListener("click", follow, { capture: true });
  addEventListener("load", update);

  // Some sites show their next page without loading it. A page that keeps changing costs one look per frame.
  let nextUpdate = 0;
  new MutationObserver(() => {
    cancelAnimationFrame(nextUpdate);
    nextUpdate = requestAnimationFrame(update);
  }).observe(document, { childList: true, subtree: true, attributeFilter: ["id"] });

  // No embed waits for this script, so one can be at its stop already.
  update();
})();
