// Makes a built page ready for any static host: its policy, the headers that a host may send, and a
// page of its own for each scenario and each answer, with a picture, for those who meet its address in a
// chat, and the course as one page.
// Usage: node publish/main.mjs FOLDER [ADDRESS], where it will lie; without it addresses are relative, and
// there is nothing for oEmbed, which knows no relative ones

import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { launch, open } from "../built-page/browser.mjs";
import { command } from "../built-page/visitor.mjs";
import { serveRelease } from "../built-page/server.mjs";
import { pageOfAnswer, pageOfQuestions, readAnswers } from "./answer.mjs";
import { writeCourse } from "./course.mjs";
import { PREVIEW, pageOfIndex, writePreviews } from "./library.mjs";
import { pageOfScenario, readScenario } from "./scenario.mjs";

const [folder, given = ""] = process.argv.slice(2);
const address = given === "" || given.endsWith("/") ? given : `${given}/`;
const scenarios = fileURLToPath(new URL("../../core/library/scenarios", import.meta.url));

/**
 * The content security policy of the page. Files that a link names can come from any https address, and
 * nothing else can.
 */
const POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'self' https:",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

const write = (name, text) => writeFileSync(join(folder, name), text);

/** Pictures of exercises and answers, which have no key stop: each shows a scenario at a moment. */
async function pictures(all) {
  const query = "?embed=1&view=rows&caption=0&controls=0&links=0&poster=0&theme=light";
  const { page, close } = await open(browser, server, { ...PREVIEW, query, reducedMotion: "reduce" });
  for (const { folder: part, name, scenario, at } of all) {
    await command(page, "load", { link: `#demo=${scenario}&at=0ms` });
    await command(page, "seek", { t: at });
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    await page.screenshot({ path: join(folder, part, `${name}.png`) });
  }
  await close();
}

const texts = readdirSync(scenarios, { recursive: true }).filter((file) => file.endsWith(".raft"));
const all = texts.sort().map((file) => readScenario(join(scenarios, file)));
const answers = readAnswers();
mkdirSync(join(folder, "s"));
mkdirSync(join(folder, "a"));
for (const name of ["pages.css", "pages.js"]) copyFileSync(new URL(`../../www/${name}`, import.meta.url), join(folder, name));
const [browser, server] = await Promise.all([launch(), serveRelease(folder)]);
const library = await open(browser, server, { ...PREVIEW, query: "?lang=en", hash: "#library" });
const topics = await writePreviews(library.page, join(folder, "s"));
await library.close();
const captions = new Map(topics.flatMap(({ stories }) => stories.map(({ name, caption }) => [name, caption])));
await pictures([
  ...all.filter(({ name }) => !captions.has(name)).map(({ name, at }) => ({ folder: "s", name, scenario: name, at })),
  ...answers.map(({ name, moments: [moment] }) => ({ folder: "a", name, ...moment })),
]);
await Promise.all([browser.close(), server.close()]);
writeFileSync(join(folder, "card.png"), readFileSync(join(folder, "s", "leader-crash.png")));
const named = (pattern) => readdirSync(folder).find((name) => pattern.test(name));
const files = { styles: named(/^styles-.*\.css$/), icon: named(/^icon-.*\.svg$/) };
for (const scenario of all) {
  const shown = answers.filter(({ moments: [moment] }) => moment.scenario === scenario.name);
  const { html, oembed } = pageOfScenario(scenario, { address, files, answers: shown, caption: captions.get(scenario.name) });
  write(`s/${scenario.name}.html`, html);
  if (address) write(`s/${scenario.name}.json`, `${JSON.stringify(oembed)}\n`);
}
write("s/index.html", pageOfIndex(topics, files));
for (const answer of answers) write(`a/${answer.name}.html`, pageOfAnswer(answer, answers, { address, files }));
write("a/index.html", pageOfQuestions(answers, files));
await writeCourse(folder, files);

// `boot.js` applies the policy, because many hosts send no headers. A draft has no policy and no manual.
const index = readFileSync(join(folder, "index.html"), "utf8");
if (!index.includes("<html ")) throw new Error("index.html has no place for its policy");
const image = `<meta property="og:image" content="${address}card.png">`;
const own = `<html data-docs="docs/" data-licences="licences.txt" data-policy="${POLICY}" `;
write("index.html", index.replace("<html ", own).replace('<meta name="twitter:card"', `${image}$&`));

// For Netlify and Cloudflare Pages; publish/Caddyfile has the same headers. A policy is not among them: it
// would stop sandboxed figures in Safari (see boot.js).
write(
  "_headers",
  `/*
  X-Content-Type-Options: nosniff
  Referrer-Policy: no-referrer
  Access-Control-Allow-Origin: *
  Cross-Origin-Resource-Policy: cross-origin
/playground-*
  Cache-Control: public, max-age=31536000, immutable
/styles-*
  Cache-Control: public, max-age=31536000, immutable
/
  Cache-Control: no-cache
/index.html
  Cache-Control: no-cache
/embed/*
  Cache-Control: no-cache
/sw.js
  Cache-Control: no-cache
`,
);
