// The forms of the share dialog, as an instructor uses them.

import { readFile } from "node:fs/promises";

import { button } from "./play.mjs";

/**
 * Chooses a form, and first opens the dialog if it is closed.
 * @param {import("playwright-core").Page} page
 * @param {"Iframe" | "Component" | "Picture" | "Slides"} form
 */
export async function chooseForm(page, form) {
  const dialog = page.getByRole("dialog", { name: "Share this run" });
  if (!(await dialog.isVisible())) await button(page, "Share").click();
  const choice = dialog.getByRole("button", { name: new RegExp(`^${form}`) });
  if ((await choice.getAttribute("aria-pressed")) === "false") await choice.click();
}

/**
 * Returns the code of a figure.
 * @param {import("playwright-core").Page} page
 * @param {"Iframe" | "Component" | "Code block"} form
 * @returns {Promise<string>}
 */
export async function embedCode(page, form) {
  await chooseForm(page, form === "Code block" ? "Component" : form);
  if (form === "Code block") await page.getByRole("checkbox", { name: "As a Markdown code block" }).check();
  return page.getByRole("textbox", { name: "Embed code" }).inputValue();
}

/**
 * Returns the link to a stop of an inline component, and first unfolds the links.
 * @param {import("playwright-core").Page} page
 * @param {number} stop
 * @returns {Promise<string>}
 */
export async function stopLink(page, stop) {
  const toggle = button(page, "Links for your text");
  if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
  return page.getByRole("textbox", { name: `Link to stop ${stop}` }).inputValue();
}

/**
 * Returns the SVG of the preview, once the browser has drawn it.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<string>}
 */
export async function shownPicture(page) {
  const preview = page.getByRole("img", { name: "Preview", exact: true });
  const show = button(page, "Show the preview of this large picture");
  await preview.or(show).waitFor();
  if (await show.isVisible()) await show.click();
  return preview.evaluate(async (image) => {
    await image.decode();
    return decodeURIComponent(image.src.slice(image.src.indexOf(",") + 1));
  });
}

/** The other formats: each with its label, the ending of its file, and its words after `raftlab export --as`. */
export const FORMATS = [
  ["space-time diagram, as SVG", "-space-time.svg", "svg"],
  ["logs at the end, as SVG", "-logs.svg", "svg", "--view", "log"],
  ["servers at the end, as SVG", "-ring.svg", "svg", "--view", "ring"],
  ["servers with their logs at the end, as SVG", "-rows.svg", "svg", "--view", "rows"],
  ["animated servers with their logs, as SVG", "-moving-rows.svg", "svg", "--view", "moving-rows"],
  ["client requests and responses, as SVG", "-history.svg", "svg", "--view", "history"],
  ["metrics until the end, as SVG", "-metrics.svg", "svg", "--view", "metrics"],
  ["animated servers, as SVG", "-moving.svg", "svg", "--view", "moving"],
  ["sequence diagram for Mermaid", ".mmd", "mermaid"],
  ["sequence diagram for PlantUML", ".puml", "plantuml"],
  ["log with vector clocks for ShiViz", ".log", "shiviz"],
  ["transcript as text", ".txt", "transcript"],
  ["events and state, as JSON", ".json", "json"],
  ["trace from the start, one change per line", ".jsonl", "trace"],
  ["report with pictures at each stop and mark, as a web page", "-report.html", "report"],
];

/**
 * Chooses one of the other formats.
 * @param {import("playwright-core").Page} page
 * @param {string} label
 */
export const chooseFormat = (page, label) =>
  page.getByRole("combobox", { name: "Other formats" }).selectOption({ label });

/**
 * Returns the text of one of the other formats. If its field shows only the beginning, the text comes from its file.
 * @param {import("playwright-core").Page} page
 * @param {string} label
 * @returns {Promise<string>}
 */
export async function exportedText(page, label) {
  await chooseFormat(page, label);
  if (label.endsWith("as SVG")) return shownPicture(page);

  const shown = await page.getByRole("textbox", { name: label }).inputValue();
  if (!shown.endsWith("…")) return shown;
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Save as a file" }).click()]);
  return readFile(await file.path(), "utf8");
}
