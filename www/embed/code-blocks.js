// Turns the code blocks of the language `raft` into figures (docs/embed.md). `v1.js` loads this script if its own tag
// asks for it. It is no module, because a module from another site needs a CORS header.
(() => {
  /** The elements that Markdown tools mark with the language: CommonMark and Docusaurus, Sphinx, Pandoc. */
  const MARKED = ".language-raft, .highlight-raft, pre.raft";

  /** The elements that tools put around a block, with its frame and its buttons. */
  const AROUND = `${MARKED}, .highlight, .codehilite, .sourceCode`;

  /** The line numbers of Pygments, and its table with one cell for them and one for the code. */
  const NUMBERS = ".linenos";
  const TABLE = ".highlighttable, .codehilitetable";

  /** The milliseconds between two looks at a site that has not started yet. */
  const INTERVAL = 50;

  /** The attributes that a block can set. Its author may be a stranger to the site, so none of them runs or loads anything. */
  const OPTIONS = "at event seed servers select speed view controls charts settings theme lang links readonly exam like poster height caption slide inline stop".split(" ");

  /** The options that no attribute stands for, and that the link of the figure has instead. */
  const LINK_PARTS = ["in=board", "in=tools", "program=missing"];

  /** Only the site can decide about this permission, on the tag of `v1.js`. */
  const sameOrigin = globalThis.document?.querySelector('script[src*="embed/v1.js"][data-same-origin]')?.dataset.sameOrigin;

  /** @type {WeakSet<HTMLPreElement>} */
  const replaced = new WeakSet();

  /**
   * Returns the text of a block. Some tools end its lines with elements.
   * @param {HTMLPreElement} block
   * @returns {string}
   */
  function textOf(block) {
    const copy = (block.querySelector("code") ?? block).cloneNode(true);
    for (const end of copy.querySelectorAll("br")) end.replaceWith("\n");
    for (const number of copy.querySelectorAll(NUMBERS)) number.remove();
    return copy.textContent;
  }

  /**
   * Returns true for a block of the language. Pygments, as in Material for MkDocs, drops the name of a language that it
   * does not know: there, the first line decides.
   * @param {HTMLPreElement} block
   * @returns {boolean}
   */
  function isRaft(block) {
    if (block.closest(`raft-playground, ${NUMBERS}`)) return false;
    if (block.closest(MARKED) || block.querySelector(MARKED)) return true;
    const isUnnamed = block.matches(`:is(.highlight, .codehilite) > pre, :is(${TABLE}) pre`) && !block.closest("[class*=highlight-]");
    return isUnnamed && !block.querySelector("[class*=language-]") && /^(# embed:|# figure:|raft \d+\n)/.test(textOf(block));
  }

  /**
   * Returns the figure of a text. A comment such as `# embed: view=rows at=1s` (or `# figure:`) sets its attributes.
   * @param {string} text
   * @returns {HTMLElement}
   */
  function figureOf(text) {
    const figure = document.createElement("raft-playground");
    const [, options = ""] = /^# figure:(.*)/m.exec(text) ?? /^# embed:(.*)/m.exec(text) ?? [];
    for (const [, name, value] of options.matchAll(/(\w+)=(\S+)/g)) if (OPTIONS.includes(name)) figure.setAttribute(name, value);
    // Any other id could take the place of an element or a global variable of the site.
    const id = /(?:^|\s)id=(\S+)/.exec(options)?.[1];
    if (id && /^raft-[\w-]+$/.test(id) && !document.getElementById(id) && !document.getElementsByName(id).length) figure.id = id;
    else if (id) console.warn(`raft-playground: "# embed: id=${id}" is ignored. Write an unused id that starts with "raft-", such as raft-split.`);
    // The ring would hide the logs that the author has given.
    if (!figure.hasAttribute("view") && /^start .*\blog +\d/m.test(text)) figure.setAttribute("view", "rows,legend");
    if (sameOrigin) figure.setAttribute("same-origin", sameOrigin);
    figure.title = /^title +(.*)/m.exec(text)?.[1] ?? "";
    const parts = options.split(/\s+/).filter((option) => LINK_PARTS.includes(option));
    figure.setAttribute("link", [`#text=${encodeURIComponent(text)}`, ...parts].join("&"));
    figure.style.marginBlock = "1em";
    return figure;
  }

  function replaceBlocks() {
    for (const block of document.querySelectorAll("pre")) {
      if (replaced.has(block) || !isRaft(block)) continue;
      replaced.add(block);
      let whole = block.closest(TABLE) ?? block;
      while (whole.parentElement.matches(AROUND)) whole = whole.parentElement;
      // The block stays in the page, because a framework such as React counts on its elements.
      whole.style.display = "none";
      whole.after(figureOf(textOf(block)));
    }
  }

  function start() {
    // Vue matches the HTML of a VitePress page with its own elements one by one, and a further element shifts them all.
    // No event says that it has finished.
    const awaitsHydration = globalThis.__VP_HASH_MAP__ && document.getElementById("app")?.__vue_app__ === undefined;
    if (awaitsHydration) return void setTimeout(start, INTERVAL);

    replaceBlocks();
    // Some sites show their next page without loading it.
    new MutationObserver(replaceBlocks).observe(document.body, { childList: true, subtree: true });
  }

  // A page with all chapters of a book has the script once for each chapter.
  const STARTED = Symbol.for("raft-playground code blocks");
  if (!globalThis.document || globalThis[STARTED]) return;
  globalThis[STARTED] = true;
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", start);
  else start();
})();
