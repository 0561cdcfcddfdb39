// The repository's reference pages as pages beside the playground: what whoever writes scenarios, embeds
// figures or reads traces looks up, in the version of the playground that it lies beside.

import { copyFileSync, cpSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { escaped, pageOf } from "./html.mjs";

// Packages are those of the browser tests.
const require = createRequire(new URL("../../tests/e2e/package.json", import.meta.url));
const { Marked } = require("marked");

const docs = new URL("../../docs/", import.meta.url);

/** Pages for readers of the playground, in this order; the other pages follow. */
const FIRST = ["learn", "glossary", "game", "whiteboard", "interface", "settings", "teach", "authoring", "embed", "hosting", "troubleshooting", "go-labs", "write-your-own-raft", "scenario-guide", "scenario-language", "cli"];

/** Addresses of earlier versions, and the section that has their content now. */
export const MOVED = {
  "first-minute": "learn.html#the-first-ten-minutes",
  exercises: "teach.html#exercises",
  replication: "benchmarks.html#replication-modes",
  metrics: "formats.html#metrics",
  exports: "formats.html#exports",
  traces: "formats.html#traces-from-other-implementations",
  properties: "testing.html#properties",
  peers: "testing.html#other-implementations",
  exhaustive: "testing.html#exhaustive-search",
  mutants: "testing.html#mutation-tests",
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

/**
 * Returns the address of a link on the published pages. A file elsewhere in the repository has none, so only
 * its name is shown.
 */
function leads(href) {
  if (/^(https?:|#)/.test(href)) return href;
  // The first page of the repository leads to the playground.
  if (href === "../README.md") return "../index.html";
  const page = /^([\w-]+)\.md(#.*)?$/.exec(href);
  return page && `${page[1]}.html${page[2] ?? ""}`;
}

const marked = new Marked({
  renderer: {
    heading({ tokens, depth }) {
      const inner = this.parser.parseInline(tokens);
      return `<h${depth} id="${anchor(inner)}">${inner}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      const inner = this.parser.parseInline(tokens);
      const to = leads(href);
      return to ? `<a href="${escaped(to)}">${inner}</a>` : inner;
    },
    // A wide table scrolls by itself, also by keyboard, and the page stays in place.
    table({ header, rows }) {
      const row = (cells, tag) => `<tr>${cells.map((cell) => `<${tag}>${this.parser.parseInline(cell.tokens)}</${tag}>`).join("")}</tr>\n`;
      const body = rows.map((cells) => row(cells, "td")).join("");
      return `<div class="wide" tabindex="0" role="group" aria-label="table"><table>\n<thead>${row(header, "th")}</thead>\n<tbody>${body}</tbody></table></div>\n`;
    },
    code: ({ text }) => `<pre tabindex="0" aria-label="code"><code>${escaped(text)}</code></pre>\n`,
    // The comments only mark the generated tables.
    html: () => "",
  },
});

/** The address of the playground in the examples of the docs. */
const EXAMPLE = "https://YOUR-HOST/raft/";

/** The pages: name and markup. If the address of the playground is known, the examples have it. */
export function references(files, address) {
  const named = readdirSync(fileURLToPath(docs)).filter((file) => file.endsWith(".md")).map((file) => file.slice(0, -3));
  const names = [...FIRST.filter((name) => named.includes(name)), ...named.filter((name) => !FIRST.includes(name)).sort()];
  const read = names.map((name) => {
    const text = readFileSync(new URL(`${name}.md`, docs), "utf8").replaceAll(EXAMPLE, address || EXAMPLE);
    return { name, text, title: /^# (.+)$/m.exec(text)[1].replaceAll("`", "") };
  });
  const index = read.map(({ name, title }) => `<li><a href="${name}.html">${escaped(title)}</a></li>`).join("\n");
  const back = '<p><a href="index.html">All reference pages</a></p>';
  return [
    { name: "index", html: pageOf({ title: "Reference", body: `<h1>Reference</h1>\n<ul>\n${index}\n</ul>`, kind: "reference", files }) },
    ...read.map(({ name, text, title }) => ({
      name,
      html: pageOf({ title, body: `${back}\n${marked.parse(text)}`, kind: "reference", files }),
    })),
    ...Object.entries(MOVED).map((entry) => moved(entry, files)),
  ];
}

/** Copies the pictures that the pages show. */
export function copyPictures(folder) {
  cpSync(fileURLToPath(new URL("pictures", docs)), join(folder, "docs", "pictures"), { recursive: true });
}

/** Writes `llms.txt`, which language models read first, and the pages that it names as Markdown. */
export function forAssistants(folder) {
  const list = new URL("../../www/llms.txt", import.meta.url);
  copyFileSync(fileURLToPath(list), join(folder, "llms.txt"));
  for (const [, name] of readFileSync(list, "utf8").matchAll(/\]\(docs\/([\w-]+\.md)\)/g)) {
    copyFileSync(fileURLToPath(new URL(name, docs)), join(folder, "docs", name));
  }
}
