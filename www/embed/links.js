// Lets a link in the prose move a `<raft-playground>` to a stop (docs/embed.md). `v1.js` loads this script for a
// component with an id. A link has one of two forms, of which plain Markdown can write only the second:
//
//     <a href="#split" data-stop="4">        <a href="#split" title="stop 4">
(() => {
  /** @typedef {HTMLElement & { goToStop(stop: string): Promise<unknown>, _stop?: number | "end" | null }} Embed */

  /** The share of an embed that must be visible, or else a link scrolls to it. */
  const MIN_VISIBLE = 0.75;

  /**
   * Returns the embed and the stop of a link; nothing for an ordinary link.
   * @param {HTMLAnchorElement} link
   * @returns {{ embed: Embed, stop: string } | undefined}
   */
  function targetOf(link) {
    const stop = link.dataset.stop ?? /^stop +(\S+)$/i.exec(link.title)?.[1];
    if (stop === undefined) return;

    // Some tools write the page's own URL before the `#`, and those for slides a slash after it.
    const isOnThisPage = link.host === location.host && link.pathname === location.pathname;
    if (!isOnThisPage && !link.getAttribute("href")?.startsWith("#")) return;
    const id = link.hash.replace(/^#\/?/, "");

    const embeds = /** @type {Embed[]} */ ([...document.querySelectorAll("raft-playground[id]")]);
    const embed = embeds.find((candidate) => encodeURI(candidate.id) === id);
    return embed && { embed, stop };
  }

  /**
   * Scrolls to an embed that is out of view. An observer also knows about scrolling boxes around it.
   * @param {Embed} embed
   */
  function reveal(embed) {
    const observer = new IntersectionObserver(([{ intersectionRatio }]) => {
      observer.disconnect();
      if (intersectionRatio >= MIN_VISIBLE) return;
      const reducesMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
      embed.scrollIntoView({ block: "nearest", behavior: reducesMotion ? "instant" : "smooth" });
    });
    observer.observe(embed);
  }

  /** @param {MouseEvent} event */
  function follow(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    const link = event.target instanceof Element && event.target.closest("a");
    const target = link instanceof HTMLAnchorElement && targetOf(link);
    if (!target) return;

    const { embed, stop } = target;
    embed.goToStop(stop).catch((error) => {
      console.warn(
        `raft-playground: the link "${link.textContent}" to stop "${stop}" of #${embed.id}: ${error.message}`,
      );
    });

    // Only the page knows how to show another slide or a folded section.
    if (embed.closest("[hidden], details:not([open])")) return;
    event.preventDefault();
    // The router of a site would add a history entry all the same.
    event.stopPropagation();
    reveal(embed);
  }

  /** Marks the links to the stop that their embed has reported last, which `v1.js` keeps in `_stop`. */
  function markCurrentLinks() {
    for (const link of document.querySelectorAll("a")) {
      const target = targetOf(link);
      if (!target) continue;

      if (target.stop === String(target.embed._stop)) link.setAttribute("aria-current", "step");
      else link.removeAttribute("aria-current");
    }
  }

  // The events of a component do not bubble, and a click must come here before the site's own handlers.
  addEventListener("current-stop", markCurrentLinks, { capture: true });
  addEventListener("click", follow, { capture: true });

  // No embed waits for this script, so one can be at its stop already.
  markCurrentLinks();
})();
