// The contents of the manual. Its parts are the rows of the README's table "Manual".

import { escaped } from "../publish/html.mjs";

/**
 * @typedef {{ name: string, title: string }} Chapter
 * @typedef {{ heading: string, chapters: Chapter[] }} Part
 */

/**
 * Returns the parts in the table's order. Throws unless the table and the manual have the same pages.
 * @param {string} readme The text of the README.
 * @param {Map<string, string>} titles The title of each page, by its name.
 * @returns {Part[]}
 */
export function readParts(readme, titles) {
  const table = readme.split(/^## /m).find((section) => /^Manual\r?\n/.test(section)) ?? "";
  const ungrouped = new Set(titles.keys());
  const parts = [];
  for (const [, task, links] of table.matchAll(/^\| (.+?) \|(.+)/gm)) {
    const chapters = [];
    for (const [, name] of links.matchAll(/\]\(docs\/([\w-]+)\.md\)/g)) {
      const title = titles.get(name);
      if (!title) throw new Error(`README.md: the table "Manual" links to docs/${name}.md, which does not exist`);
      ungrouped.delete(name);
      chapters.push({ name, title });
    }
    if (chapters.length > 0) parts.push({ heading: task[0].toUpperCase() + task.slice(1), chapters });
  }

  const [missing] = ungrouped;
  if (missing) throw new Error(`docs/${missing}.md has no group: link to it in the table "Manual" of README.md`);
  return parts;
}

/** @param {Chapter[]} chapters */
const listOf = (chapters) => chapters.map(({ name, title }) => `- [${title}](${name}.md)\n`).join("");

/**
 * Returns mdBook's `SUMMARY.md`, from which it makes the sidebar.
 * @param {Part[]} parts
 */
export function summaryOf(parts) {
  const lists = parts.map(({ heading, chapters }) => `# ${heading}\n\n${listOf(chapters)}`);
  return ["# Summary\n", "[Contents](index.md)\n", ...lists].join("\n");
}

/**
 * Returns the first page. It repeats the sidebar, which a phone hides and a strict host leaves empty.
 * @param {Part[]} parts
 */
export function firstPageOf(parts) {
  // The sidebar would list headings in Markdown a second time.
  const sections = parts.map(
    ({ heading, chapters }) => `<section><h2>${escaped(heading)}</h2>\n\n${listOf(chapters)}\n</section>`,
  );
  return `# Contents

<div class="manual-contents">
${sections.join("\n")}
</div>

This manual is built with [mdBook](https://github.com/rust-lang/mdBook), whose scripts and styles are under the MPL 2.0.
`;
}
