// The contents of the published manual. Its groups are the rows of the README's table "Manual".

import { escaped } from "./html.mjs";

/**
 * Returns the contents as markup. Throws unless the table and the manual have the same pages.
 * @param {string} readme The text of the README.
 * @param {Map<string, string>} titles The title of each page, by its name.
 * @returns {string}
 */
export function contents(readme, titles) {
  const table = readme.split(/^## /m).find((section) => /^Manual\r?\n/.test(section)) ?? "";
  const ungrouped = new Set(titles.keys());
  const groups = [];
  for (const [, task, links] of table.matchAll(/^\| (.+?) \|(.+)/gm)) {
    const items = [];
    for (const [, name] of links.matchAll(/\]\(docs\/([\w-]+)\.md\)/g)) {
      const title = titles.get(name);
      if (!title) throw new Error(`README.md: the table "Manual" links to docs/${name}.md, which does not exist`);
      ungrouped.delete(name);
      items.push(`<li><a href="${name}.html">${escaped(title)}</a></li>\n`);
    }
    if (items.length === 0) continue;
    const heading = task[0].toUpperCase() + task.slice(1);
    groups.push(`<section>\n<h2>${escaped(heading)}</h2>\n<ul>\n${items.join("")}</ul>\n</section>\n`);
  }
  const [missing] = ungrouped;
  if (missing) throw new Error(`docs/${missing}.md has no group: link to it in the table "Manual" of README.md`);
  return `<nav class="manual-contents" aria-label="Contents">\n${groups.join("")}</nav>`;
}
