// Records the home page.

import { open } from "../built-page/browser.mjs";
import { atRest } from "../built-page/visitor.mjs";

/** The page shows the first still whose query matches, and scales its picture. */
const SCREENS = [
  { media: "(max-width: 599px)", viewport: { width: 390, height: 844 } },
  { media: "all", viewport: { width: 1280, height: 800 } },
];

/**
 * Runs in the page, and returns its markup.
 * @param {Element} app
 * @returns {string}
 */
function markupOf(app) {
  const copy = /** @type {Element} */ (app.cloneNode(true));
  const picture = app.querySelector(".picture")?.getBoundingClientRect();
  if (!picture) throw new Error("the home page has no picture");
  copy.querySelector(".picture:not([viewBox])")?.setAttribute("viewBox", `0 0 ${picture.width} ${picture.height}`);
  // A message that hangs in the air looks like a frozen page.
  for (const element of copy.querySelectorAll(".messages, .flight")) element.remove();
  // A strict content security policy refuses this attribute.
  for (const element of copy.querySelectorAll("[style]")) element.removeAttribute("style");
  const status = copy.querySelector(".says");
  if (!status) throw new Error("the home page has no caption");
  status.setAttribute("role", "status");
  status.replaceChildren("Loading the simulator …");
  return copy.outerHTML.replaceAll("<!---->", "");
}

/**
 * Returns a template for each screen.
 * @param {import("playwright-core").Browser} browser
 * @param {import("../built-page/server.mjs").Server} server
 * @returns {Promise<string>}
 */
export async function recordHome(browser, server) {
  let templates = "";
  for (const { media, viewport } of SCREENS) {
    const { page, close } = await open(browser, server, { viewport });
    await atRest(page);
    templates += `<template data-media="${media}">${await page.locator(".app").evaluate(markupOf)}</template>`;
    await close();
  }
  return templates;
}
