// Gives the static pages beside the playground the theme that the reader has chosen there, as `boot.js` does.
try {
  const theme = localStorage.getItem("raft-playground.theme") ?? "";
  if (["light", "dark", "projector"].includes(theme)) document.documentElement.dataset.theme = theme;
} catch {
  // Without storage, the page follows the system.
}

// An embed reads no stored choice, so its URL names the theme.
addEventListener("DOMContentLoaded", () => {
  const { theme } = document.documentElement.dataset;
  if (!theme) return;

  for (const frame of document.querySelectorAll("iframe")) {
    const url = new URL(frame.src);
    url.searchParams.set("theme", theme);
    // A new URL in the same frame could add an entry to the browser's history.
    frame.replaceWith(Object.assign(frame.cloneNode(), { src: url.href }));
  }
});
