// The changes that a page of `docs` needs outside the repository.

import { posix } from "node:path";

import { escaped } from "../publish/html.mjs";

/** The URL of the playground in the examples. */
const EXAMPLE_URL = "https://YOUR-HOST/raft/";

/** A code span or a fenced block: it ends with as many backticks as it starts with. */
const CODE = /(?<ticks>`+)(?<code>.*?)(?<!`)\k<ticks>(?!`)/gs;

/** A link, but no picture: [the `words`](href). */
const LINK = /(?<!!)\[(?<words>(?:[^[\]`]|`[^`]*`)+)\]\((?<href>[^)\s]+)\)/;

/** Code is matched too, so that a link inside it is passed over. */
const CODE_OR_LINK = new RegExp(`${CODE.source}|${LINK.source}`, "gs");

/** Another site, a section, or a page of the manual: `https://…`, `#keys`, `cli.md#install`. */
const PUBLISHED = /^([a-z]+:|#|[\w-]+\.md(#|$))/;

/**
 * Replaces each link to a file that is not published by its words and the file's path in the repository.
 * @param {string} markdown
 */
export function withoutRepositoryLinks(markdown) {
  return markdown.replace(CODE_OR_LINK, (whole, _ticks, _code, words, href) => {
    if (!href || PUBLISHED.test(href)) return whole;

    const path = posix.join("docs", href.split("#")[0]);
    const wordsArePath = [path, posix.dirname(path)].includes(words.replaceAll("`", ""));
    const place = `\`${path}\` in the repository`;
    return wordsArePath ? place : `${words} (${place})`;
  });
}

/**
 * Puts the playground's public URL into the examples, if it is known.
 * @param {string} markdown
 * @param {string} url
 */
export const withPublicUrl = (markdown, url) => markdown.replaceAll(EXAMPLE_URL, () => url || EXAMPLE_URL);

/**
 * Marks the blocks of languages that mdBook's highlighter lacks as plain text, because it warns of each.
 * @param {string} markdown
 */
export const withKnownLanguages = (markdown) =>
  markdown.replace(CODE, (block) => block.replace(/^(`{3,})(raft|csv)\b/, "$1text"));

/**
 * Adds an embed below each code block with a complete scenario. The component's own `data-code-blocks` would hide the
 * text, which the manual explains.
 * @param {string} markdown
 */
export function withEmbeds(markdown) {
  const text = markdown.replace(CODE, (block, _ticks, code) => {
    const [, scenario] = /^raft\r?\n(raft \d.*)/s.exec(code) ?? [];
    return scenario ? `${block}\n\n${embedOf(scenario)}` : block;
  });
  return text === markdown ? text : `${text}\n<script src="../embed/v1.js" async></script>\n`;
}

/**
 * Returns a component. It has the manual's origin, so that the offline copy serves it and all embeds share a download.
 * @param {string} scenario
 */
function embedOf(scenario) {
  const link = `#text=${encodeURIComponent(scenario)}`;
  const [, title = "The scenario above"] = /^title +([^#\r\n]*[^#\s])/m.exec(scenario) ?? [];
  const attributes = `link="${link}" title="${escaped(title)}" theme="page" same-origin="1"`;
  // Markdown leaves the content of a `div` alone.
  return `<div><raft-playground ${attributes}><a href="../${link}">Open this run</a></raft-playground></div>`;
}
