// Joins mdBook's pages with the playground. It runs in their head, before mdBook chooses its theme.
(() => {
  /** @type {Record<string, string>} */
  const BOOK_THEMES = { light: "light", projector: "light", dark: "navy" };

  /** The key of the playground's theme as the manual last saw it. */
  const LAST_SEEN = "mdbook-theme-of-playground";

  /** Takes over a new choice of the playground's theme. A later choice in mdBook's own menu stays. */
  function followTheme() {
    const theme = BOOK_THEMES[localStorage.getItem("raft-playground.theme") ?? ""] ?? "";
    if (theme === (localStorage.getItem(LAST_SEEN) ?? "")) return;

    localStorage.setItem(LAST_SEEN, theme);
    if (theme) localStorage.setItem("mdbook-theme", theme);
    else localStorage.removeItem("mdbook-theme");
  }

  try {
    followTheme();
  } catch {
    // Without storage, both follow the system.
  }

  // An element is a global variable by its id. With a heading "Exports", the libraries of mdBook's search and copy
  // buttons would take the page for a CommonJS module, and fail.
  Object.assign(window, { exports: undefined, module: undefined });

  // If the host's policy forbids frames, each embed would be an empty box. Its content is a link to the run.
  addEventListener("securitypolicyviolation", ({ effectiveDirective }) => {
    if (effectiveDirective !== "frame-src") return;
    for (const embed of document.querySelectorAll("raft-playground")) embed.replaceWith(...embed.children);
  });
})();
