// The repository's reference pages as pages beside the playground: what whoever writes scenarios, embeds
// figures or reads traces looks up, in the version of the playground that it lies beside.

import { copyFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { Marked } from "marked";

import { contents } from "./contents.mjs";
import { escaped, pageOf } from "./html.mjs";

const docs = new URL("../../docs/", import.meta.url);

const pageNames = () => readdirSync(docs).filter((file) => file.endsWith(".md")).map((file) => file.slice(0, -3));

/** Addresses of earlier versions, and the section that has their content now. */
export const MOVED = {
  "first-minute": "learn.html#the-first-ten-minutes",
  exercises: "teach.html#exercises",
  replication: "benchmarks.html#replication-modes",
  metrics: "formats.html#metrics",
  traces: "formats.html#traces-from-other-implementations",
  properties: "testing.html#other-implementations",
  peers: "testing.html#other-implementations",
  exhaustive: "testing.html#exhaustive-search",
  mutants: "test-suite.html#mutation-tests",
  course: "teach.html",
  operate: "troubleshooting.html",
  "own-raft": "write-your-own-raft.html",
  "testing-your-raft": "test-protocol.html",
  raftlab: "cli.html",
  bugs: "injectable-bugs.html",
  bench: "benchmarks.html",
  features: "interface.html",
  keys: "interface.html#keys",
  "old-frames": "embed.html#replace-raftscope",
  explore: "cli.html#explore",
};

/** A page at an earlier address. It opens the new one. */
function moved([name, to], files) {
  const head = [`<meta http-equiv="refresh" content="0; url=${to}">`, `<link rel="canonical" href="${to}">`];
  const body = `<h1>This page has moved</h1>\n<p><a href="${to}">Open the new page</a></p>`;
  return { name, html: pageOf({ title: "This page has moved", body, head, kind: "reference", files }) };
}

/** As headings are named in the addresses of repositories: `## The header` is `#the-header`. */
const anchor = (text) =>
  text.toLowerCase().replace(/<[^>]*>|&#?\w+;/g, "").replace(/[^\p{L}\p{N} _-]/gu, "").trim().replaceAll(" ", "-");

/** A link to another page of the manual. */
const PAGE = /^([\w-]+)\.md(#.*)?$/;

/** Replaces each link to a file that is not published by its words and the file's path in the repository. */
export function withoutRepositoryLinks(markdown) {
  let text = markdown;
  marked.walkTokens(marked.lexer(markdown), ({ type, href, raw, text: words }) => {
    if (type !== "link" || /^([a-z]+:|#)/.test(href) || PAGE.test(href)) return;
    const path = posix.join("docs", href.split("#")[0]);
    const isPath = [path, posix.dirname(path)].includes(words.replaceAll("`", ""));
    const place = `\`${path}\` in the repository`;
    text = text.replaceAll(raw, () => (isPath ? place : `${words} (${place})`));
  });
  return text;
}

const sourceOf = (name) => readFileSync(new URL(`${name}.md`, docs), "utf8");

const marked = new Marked({
  renderer: {
    heading({ tokens, depth }) {
      const inner = this.parser.parseInline(tokens);
      return `<h${depth} id="${anchor(inner)}">${inner}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      const inner = this.parser.parseInline(tokens);
      return `<a href="${escaped(href.replace(PAGE, "$1.html$2"))}">${inner}</a>`;
    },
    // A wide table scrolls by itself, also by keyboard, and the page stays in place.
    table({ header, rows }) {
      const row = (cells, tag) => `<tr>${cells.map((cell) => `<${tag}>${this.parser.parseInline(cell.tokens)}</${tag}>`).join("")}</tr>\n`;
      const body = rows.map((cells) => row(cells, "td")).join("");
      return `<div class="wide" tabindex="0" role="group" aria-label="table"><table>\n<thead>${row(header, "th")}</thead>\n<tbody>${body}</tbody></table></div>\n`;
    },
    code: ({ text }) => `<pre tabindex="0" aria-label="code"><code>${escaped(text)}</code></pre>\n`,
    // An empty anchor keeps the URL of a section that has moved. The comments only mark the generated tables.
    html: ({ text }) => (/^<(a id="[\w-]+"|\/a)>$/.test(text) ? text : ""),
  },
});

/** The address of the playground in the examples of the docs. */
const EXAMPLE = "https://YOUR-HOST/raft/";

/** The pages: name and markup. If the address of the playground is known, the examples have it. */
export function references(files, address) {
  const read = pageNames().map((name) => {
    if (name in MOVED) throw new Error(`a redirect would replace docs/${name}.md: remove "${name}" from MOVED`);
    const text = withoutRepositoryLinks(sourceOf(name)).replaceAll(EXAMPLE, address || EXAMPLE);
    return { name, text, title: /^# (.+)$/m.exec(text)[1].replaceAll("`", "") };
  });
  const index = contents(sourceOf("../README"), new Map(read.map(({ name, title }) => [name, title])));
  const back = '<p><a href="index.html">All reference pages</a> · <a href="glossary.html">Glossary</a></p>';
  return [
    { name: "index", html: pageOf({ title: "Reference", body: `<h1>Reference</h1>\n${index}`, kind: "reference", files }) },
    ...read.map(({ name, text, title }) => ({
      name,
      html: pageOf({ title, body: `${back}\n${marked.parse(text)}`, kind: "reference", files }),
    })),
    ...Object.entries(MOVED).map((entry) => moved(entry, files)),
  ];
}

/** Copies the pictures that the pages show. The README's animation would only enlarge the offline copy. */
export function copyPictures(folder) {
  for (const [, path] of pageNames().map(sourceOf).join("\n").matchAll(/\]\((pictures\/[^)]+)\)/g)) {
    cpSync(fileURLToPath(new URL(path, docs)), join(folder, "docs", path));
  }
}

/** Writes `llms.txt`, which language models read first, and all pages as Markdown, because they link to each other. */
export function forAssistants(folder) {
  const list = new URL("../../www/llms.txt", import.meta.url);
  copyFileSync(fileURLToPath(list), join(folder, "llms.txt"));
  for (const name of pageNames()) writeFileSync(join(folder, "docs", `${name}.md`), withoutRepositoryLinks(sourceOf(name)));
}
