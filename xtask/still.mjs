// Records the home page of a built release as static HTML, which `www/loader/still.js` shows while the page loads.
// Usage: node still.mjs FOLDER

import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { launch, open } from "../tests/e2e/lib/browser.mjs";
import { atRest } from "../tests/e2e/lib/picture.mjs";
import { servePage } from "../tests/e2e/lib/server.mjs";
import { changed } from "./split/glue.mjs";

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

const root = resolve(process.argv[2] ?? "dist");
const [browser, server] = await Promise.all([launch(), servePage({ root })]);
let templates = "";
for (const { media, viewport } of SCREENS) {
  const { page, close } = await open(browser, server, { viewport });
  await atRest(page);
  templates += `<template data-media="${media}">${await page.locator(".app").evaluate(markupOf)}</template>`;
  await close();
}
await Promise.all([browser.close(), server.close()]);

const path = join(root, "index.html");
writeFileSync(
  path,
  changed(readFileSync(path, "utf8"), /<div id="boot">/, () => `<div id="boot">${templates}`),
);
