// The theme switch of the example notes. The embeds need nothing from it, because they follow the page's colours.

function applyChosenTheme() {
  const choice = document.querySelector('[name="theme"]:checked');
  document.documentElement.dataset.theme = choice?.getAttribute("value") ?? "system";
}

addEventListener("change", applyChosenTheme);
// A browser can restore the choice when the reader returns to the page.
addEventListener("pageshow", applyChosenTheme);
