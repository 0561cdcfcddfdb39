// The course as an essay, with a page for each part and language. Its prose is in the lines "#>" of the lessons, beside the claims that check the
// runs. Its stills, titles and rules are those that the playground shows.

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { launch, open } from "../built-page/browser.mjs";
import { serveRelease } from "../built-page/server.mjs";
import { course } from "../built-page/shipped.mjs";
import { escaped, pageOf } from "./html.mjs";

const source = (path) => new URL(`../../www/${path}`, import.meta.url);

/** The files of the parts in each language, and the words that only this page has. */
const LANGUAGES = {
  en: { pages: ["index.html", "production.html"], name: "English", how: "Press a picture to go on from there in the live course.", play: "▶ Play from here", wrong: "A tempting mistake: ", priced: "Works, at a price: ", tryIt: "Try this rule" },
  "zh-Hans": { pages: ["zh-Hans.html", "production.zh-Hans.html"], name: "简体中文", how: "点击任意一幅图，即可从那里开始互动课程。", play: "▶ 从这里开始", wrong: "诱人的错误：", priced: "可行，但有代价：", tryIt: "试试这条规则" },
};

/** A window in which the picture is as wide as a phone. The same still fits beside its text on a desk. */
const VIEWPORT = { width: 406, height: 720 };

/** Writes the folder `course` into a built page. */
export async function writeCourse(folder, files) {
  mkdirSync(join(folder, "course"));
  copyFileSync(source("course/live-stills.js"), join(folder, "course/live-stills.js"));
  const [browser, server] = await Promise.all([launch(), serveRelease(folder)]);
  const all = course();
  const endsPart = (lesson) => lesson === all.findLast(({ isExtra, part }) => !isExtra && part === lesson.part);
  const lessons = all.map((lesson) => ({ name: lesson.name, part: lesson.part, essay: essayOf(lesson), endsPart: endsPart(lesson) }));
  const write = async ([lang, { pages }]) => {
    const { page, problems, close } = await open(browser, server, { query: `?lang=${lang}`, hash: `#lesson=${lessons[0].name}`, viewport: VIEWPORT, reducedMotion: "reduce" });
    const walked = await page.evaluate(visit, lessons);
    const found = await problems();
    if (found.length > 0) throw new Error(`the course had problems:\n${found.join("\n")}`);
    await close();
    for (const [part, file] of pages.entries()) writeFileSync(join(folder, "course", file), pageOfPart(walked, part, lang, files, tableOf(lang)));
  };
  await Promise.all(Object.entries(LANGUAGES).map(write));
  await browser.close();
  await server.close();
}

/** Returns the paragraphs of a lesson: `{ from, picture, text }` with the numbers of stops, `{ aside, hasPrice, text }` or `{ isPractice, text }`. */
function essayOf({ texts }) {
  return [...texts].flatMap(([name, file]) =>
    Array.from(file.matchAll(/^#>.*/gm), ([line]) => {
      const [, from, picture, aside, practice, text] = /^#> (?:from (\d+)(?:, picture (\d+))?|aside ([\w-]+)|(practice)): (.+)$/.exec(line) ?? [];
      if (!text) throw new Error(`${name}.raft: "${line.slice(0, 40)}" must start like "#> from 3, picture 4: ", "#> aside deputy: " or "#> practice: "`);
      if (practice) return { isPractice: true, text };
      const hasPrice = file.split(/^detour /m).some((detour) => detour.startsWith(`${aside}\n`) && /^price /m.test(detour));
      return aside ? { aside, hasPrice, text } : { from: Number(from), picture: picture && Number(picture), text };
    }),
  );
}

/** Runs in the page: opens the stops that the essay needs, and returns the lessons with what the page shows there. */
async function visit(lessons) {
  const find = (selector) => document.querySelector(selector);
  const show = async (fragment) => {
    location.hash = fragment;
    for (let n = 0; n < 4; n++) await new Promise(requestAnimationFrame);
    if (!find("#stop-says")) throw new Error(`the course has no stop ${fragment}`);
  };
  /** Returns the markup of an element, without all that only the playground needs. */
  const markup = (element) => {
    const copy = element.cloneNode(true);
    for (const part of [copy, ...copy.querySelectorAll("*")]) {
      const isUnseen = part.matches(".targets, .pick, .hit, [visibility=hidden], path:not([d]), path[d=''], text:empty");
      if (isUnseen) part.remove();
      const isNeeded = (name) => !/^(id|role|tabindex|aria-.*|data-.*|class)$/.test(name);
      for (const { name } of [...part.attributes]) if (!isNeeded(name)) part.removeAttribute(name);
    }
    return copy.innerHTML.replace(/<!--.*?-->|<g><\/g>/g, "").replace(/(\d)\.0\b/g, "$1");
  };
  const said = () => Array.from(find("#stop-says").children, ({ textContent }) => textContent);
  for (const lesson of lessons) {
    const start = `#lesson=${lesson.name}`;
    await show(start);
    Object.assign(lesson, { title: find("#lesson-name").textContent, stops: document.querySelectorAll(".dashes i").length });
    for (const part of lesson.essay.filter(({ picture }) => picture)) {
      await show(`${start}&stop=${part.picture}`);
      const [box, says] = [find(".picture").getAttribute("viewBox"), find("#picture-summary").textContent.trim()];
      part.still = { box, says, shapes: markup(find(".picture")), caption: said()[0] };
    }
    for (const part of lesson.essay.filter(({ aside }) => aside)) {
      await show(`${start}&try=${part.aside}`);
      part.rule = find(".found-rules .new").textContent;
    }
    await show(`${start}&stop=${lesson.stops}`);
    Object.assign(lesson, { rule: find(".stop-rule").textContent, level: find(".break-it") && { href: find(".break-it").hash, words: find(".break-it").textContent } });
    if (!lesson.endsPart) continue;
    await show(`${start}&stop=${lesson.stops + 1}`);
    const [heading, rest] = said();
    lesson.summary = { heading, rest, table: find(".course-summary table").outerHTML.replace(/<!--.*?-->/g, "") };
  }
  return lessons;
}

function pageOfPart(all, part, lang, files, table) {
  const words = LANGUAGES[lang];
  const lessons = all.filter((lesson) => lesson.part === part);
  const linesOf = (pattern) => Array.from(readFileSync(source("course/first.txt"), "utf8").matchAll(pattern), ([, text]) => translated(text, table));
  const titles = linesOf(/^(?:title|part) (.+)$/gm);
  const [title, about] = [titles[part], linesOf(/^about (.+)$/gm)[part]];
  const otherParts = words.pages.map((file, other) => (other === part ? "" : `<p><a href="${file}">${other < part ? "←" : "→"} ${escaped(titles[other])}</a></p>`)).join("");
  const others = Object.entries(LANGUAGES).filter(([other]) => other !== lang);
  const body = [
    `<h1>${escaped(title)}</h1>`,
    `<p>${escaped(about)} ${words.how} ${others.map(([other, { pages, name }]) => `<a href="${pages[part]}" lang="${other}">${name}</a>`).join(" ")}</p>`,
    `<nav><ul>${lessons.map(({ name, title: own }) => `<li><a href="#${name}">${escaped(own)}</a></li>`).join("")}</ul></nav>`,
    otherParts,
    ...lessons.flatMap((lesson) => [...chapterOf(lesson, lang, table), ...(lesson.summary ? [otherParts] : [])]),
  ];
  const head = [`<meta name="description" content="${escaped(about)}">`];
  return pageOf({ title, body: body.join("\n"), head, kind: "course-page", frames: true, script: "live-stills.js", lang, files });
}

function chapterOf({ name, title, stops, essay, rule, level, summary }, lang, table) {
  const { play, wrong, priced, tryIt } = LANGUAGES[lang];
  const link = (fragment) => escaped(`../?lang=${lang}${fragment}`);
  const prose = (text) => escaped(translated(text, table));
  const asideOf = ({ aside, hasPrice, rule: words, text }) =>
    `<div class="wrong-rule" role="note" id="${name}-${aside}"><b>${hasPrice ? priced : wrong}${escaped(words)}</b><p>${prose(text)} <a href="${link(`#lesson=${name}&try=${aside}`)}">${tryIt}</a></p></div>`;
  const figureOf = (number, { box, says, shapes, caption }) =>
    `<figure><a class="still" href="${link(`#lesson=${name}&stop=${number}`)}"><svg class="picture" viewBox="${box}" role="img" aria-label="${escaped(says)}">${shapes}</svg><span>${play}</span></a><figcaption>${escaped(caption)}</figcaption></figure>`;
  // A passage is a picture with the text up to the next one. Each stop has an anchor at the paragraph that tells it.
  const passages = [];
  for (const [place, part] of essay.entries()) {
    if (part.still || place === 0) passages.push({ figure: "", text: "" });
    const passage = passages.at(-1);
    if (part.still) passage.figure = figureOf(part.picture, part.still);
    const end = essay.slice(place + 1).find(({ from }) => from)?.from ?? stops + 1;
    const anchors = () => Array.from({ length: end - part.from }, (_, n) => `<span id="${name}-${part.from + n}"></span>`).join("");
    if (part.isPractice) passage.text += `<p><b>${prose("In real systems")}</b><br>${prose(part.text)}</p>`;
    else passage.text += part.aside ? asideOf(part) : `<p>${anchors()}${prose(part.text)}</p>`;
  }
  const breakIt = level ? ` <a href="${link(level.href)}">${escaped(level.words)}</a>` : "";
  if (rule) passages.at(-1).text += `<p class="stop-rule">${escaped(rule)}${breakIt}</p>`;
  return [
    `<h2 id="${name}"><a href="#${name}">${escaped(title)}</a></h2>`,
    ...passages.map(({ figure, text }) => `<section class="passage"><div>${text}</div>${figure}</section>`),
    ...(summary ? [summaryOf(summary)] : []),
  ];
}

const summaryOf = ({ heading, rest, table }) => `<h2 id="summary"><a href="#summary">${escaped(heading)}</a></h2>\n${table}\n<p>${escaped(rest)}</p>`;

/** Returns the texts of a language, each followed by its translation: those of the page, and those of the essay. */
function tableOf(lang) {
  if (lang === "en") return [];
  const catalogs = [`lang/${lang}.po`, `course/essay.${lang}.po`].map((path) => readFileSync(source(path), "utf8"));
  // An editor of catalogs breaks a long string into several, each on its own line.
  const entries = catalogs.join("\n").replace(/"\r?\n"/g, "");
  return Array.from(entries.matchAll(/^msg(?:id|str) (".*")/gm), ([, text]) => JSON.parse(text));
}

const translated = (text, table) => (table.includes(text) && table[table.indexOf(text) + 1]) || text;
