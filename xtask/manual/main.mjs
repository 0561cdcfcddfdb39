// Builds the manual with mdBook into the folder `docs` of a release, beside its pages as Markdown for language models.
// `www/manual` has the book's settings.
// Usage: node manual/main.mjs FOLDER MDBOOK [URL], with the path of that program and the playground's public URL

import { execFileSync } from "node:child_process";
import { cpSync, mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";

import { firstPageOf, readParts, summaryOf } from "./contents.mjs";
import { withEmbeds, withKnownLanguages, withoutRepositoryLinks, withPublicUrl } from "./markdown.mjs";
import { withPolicy } from "./policy.mjs";

/** The way back from each page. mdBook's own links lead only to chapters, and its sidebar needs inline scripts. */
const TRAIL = `<nav class="trail" aria-label="Breadcrumb">
<a href="../">Raft Playground</a> › <a href="index.html">Manual</a>
</nav>`;

const [release, mdbook, givenUrl = ""] = process.argv.slice(2);
const url = givenUrl.replace(/[^/]$/, "$&/");
const root = join(import.meta.dirname, "../..");
const target = resolve(release, "docs");

/**
 * Returns the text of each page, by its name.
 * @returns {Map<string, string>}
 */
function readPages() {
  const files = readdirSync(join(root, "docs")).filter((file) => file.endsWith(".md"));
  const textOf = (/** @type {string} */ file) => withoutRepositoryLinks(readFileSync(join(root, "docs", file), "utf8"));
  return new Map(files.map((file) => [basename(file, ".md"), textOf(file)]));
}

/**
 * Writes all that mdBook reads into a folder.
 * @param {Map<string, string>} pages
 * @param {string} book
 */
function writeSources(pages, book) {
  cpSync(join(root, "www/manual"), book, { recursive: true });
  cpSync(join(root, "www/icon.svg"), join(book, "theme/favicon.svg"));

  const titles = new Map();
  for (const [name, text] of pages) {
    titles.set(name, /^# (.+)/.exec(text)?.[1]);
    writeFileSync(join(book, "src", `${name}.md`), withKnownLanguages(withEmbeds(withPublicUrl(text, url))));
    // Only these pictures are copied, because the README's animation would enlarge the offline copy.
    for (const [, picture] of text.matchAll(/\]\((pictures\/[^)]+)\)/g)) {
      cpSync(join(root, "docs", picture), join(book, "src", picture));
    }
  }

  const parts = readParts(readFileSync(join(root, "README.md"), "utf8"), titles);
  writeFileSync(join(book, "src/SUMMARY.md"), summaryOf(parts));
  writeFileSync(join(book, "src/index.md"), firstPageOf(parts));
}

const pages = readPages();
using book = mkdtempDisposableSync(join(tmpdir(), "manual-"));
writeSources(pages, book.path);
execFileSync(mdbook, ["build", book.path, "--dest-dir", target], { stdio: "inherit" });

for (const file of readdirSync(target).filter((name) => name.endsWith(".html"))) {
  const html = readFileSync(join(target, file), "utf8");
  writeFileSync(join(target, file), withPolicy(html.replace("<main>", `$&${TRAIL}`)));
}

// `llms.txt` links to some of the pages, and these link to the others.
cpSync(join(root, "www/llms.txt"), join(release, "llms.txt"));
for (const [name, text] of pages) writeFileSync(join(target, `${name}.md`), text);
