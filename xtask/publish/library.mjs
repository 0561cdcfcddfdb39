// The published index and the link previews of the stories. Both are read from the library of the built page, so they
// have its order and its pictures.

import { join } from "node:path";

import { chooseSection, picturesDrawn } from "../built-page/visitor.mjs";
import { escaped, pageOf } from "./html.mjs";

/**
 * @typedef {{ name: string, title: string }} Exercise
 * @typedef {{ name: string, title: string, about: string, caption: string }} Story
 * @typedef {{ name: string, title: string, about: string, stories: Story[], exercises: Exercise[] }} Topic
 */

/** The window whose screenshot has the 1200 × 630 pixels of a link preview. */
export const PREVIEW = { viewport: { width: 800, height: 420 }, context: { deviceScaleFactor: 1.5 } };

/**
 * Runs in the page, and returns the open topic.
 * @param {Element} main
 * @returns {Topic}
 */
function readTopic(main) {
  const text = (/** @type {Element} */ part, /** @type {string} */ selector) =>
    part.querySelector(selector)?.textContent ?? "";
  const nameIn = (/** @type {Element | null} */ link) => link?.getAttribute("href")?.split("=")[1] ?? "";
  return {
    name: nameIn(document.querySelector(".topics [aria-current]")),
    title: text(main, "h2"),
    about: text(main, "p"),
    stories: [...main.querySelectorAll(".library-card")].map((card) => ({
      name: nameIn(card.querySelector(".card-title")),
      title: text(card, "h3"),
      about: text(card, "p"),
      caption: card.querySelector(".key-stop svg")?.ariaLabel ?? "",
    })),
    exercises: [...main.querySelectorAll("[aria-label=Practise] [href^='#demo=']")].map((link) => ({
      name: nameIn(link),
      title: link.textContent ?? "",
    })),
  };
}

/**
 * Runs in the page, and covers it with the picture of a card and its caption.
 * @param {Element} picture
 */
function showPreview(picture) {
  const figure = Object.assign(document.createElement("figure"), { className: "story-preview" });
  const caption = Object.assign(document.createElement("figcaption"), { textContent: picture.ariaLabel });
  figure.append(picture.cloneNode(true), caption);
  document.querySelector(".story-preview")?.remove();
  document.body.append(figure);
  // A long caption gets smaller letters, so that none is clipped.
  for (let size = 20; size > 10 && caption.offsetHeight > innerHeight; size -= 1) caption.style.fontSize = `${size}px`;
}

/**
 * Writes `NAME.png` for each story into a folder, and returns the topics.
 * @param {import("playwright-core").Page} page the open library, in a window for previews
 * @param {string} folder
 * @returns {Promise<Topic[]>}
 */
export async function writePreviews(page, folder) {
  await page.addStyleTag({ url: "pages.css" });
  await page.locator(".topics").waitFor();
  const topics = [];
  // The first two sections and the last three are no topics.
  for (const title of (await page.locator(".topics a").allTextContents()).slice(2, -3)) {
    await chooseSection(page, title);
    await picturesDrawn(page);
    const topic = await page.getByRole("main").evaluate(readTopic);
    for (const { name } of topic.stories) {
      await page.locator(`[data-story=${name}] .still-picture`).evaluate(showPreview);
      await page.screenshot({ path: join(folder, `${name}.png`) });
    }
    await page.locator(".story-preview").evaluate((figure) => figure.remove());
    topics.push(topic);
  }
  return topics;
}

/** @param {Story} story */
const card = ({ name, title, about, caption }) => `<li class="library-card">
<h3><a class="card-title" href="${name}.html">${escaped(title)}</a></h3>
<p>${escaped(about)}</p>
<div class="key-stop"><img src="${name}.png" alt="${escaped(caption)}" loading="lazy"></div>
</li>`;

/** @param {Exercise} exercise */
const item = ({ name, title }) => `<li><a href="${name}.html">${escaped(title)}</a></li>`;

/**
 * Returns the index of all stories and exercises.
 * @param {Topic[]} topics
 * @param {{ styles: string, icon: string }} files
 * @returns {string}
 */
export function pageOfIndex(topics, files) {
  const links = topics.map(({ name, title }) => `<a class="button" href="#${name}">${escaped(title)}</a>`);
  const sections = topics.flatMap(({ name, title, about, stories, exercises }) => [
    `<h2 id="${name}"><a href="../#library=${name}">${escaped(title)}</a></h2>`,
    `<p>${escaped(about)}</p>`,
    `<ul class="library-cards">\n${stories.map(card).join("\n")}\n</ul>`,
    exercises.length > 0 ? `<ul>\n${exercises.map(item).join("\n")}\n</ul>` : "",
  ]);
  const body = ["<h1>Library</h1>", `<nav aria-label="Topics">${links.join("\n")}</nav>`, ...sections].join("\n");
  return pageOf({ title: "Library", kind: "library-index", body, files });
}
