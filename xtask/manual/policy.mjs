// The content security policy of the manual. mdBook writes inline scripts, and aligns the cells of tables with `style`
// attributes, so each page allows its own by their hashes.

import { createHash } from "node:crypto";

/**
 * Returns a hash for each different text in the pattern's first group.
 * @param {string} html
 * @param {RegExp} pattern
 */
function hashesOf(html, pattern) {
  // Browsers hash the text as they have parsed it, without carriage returns.
  const texts = new Set(Array.from(html.matchAll(pattern), ([, text]) => text.replaceAll("\r\n", "\n")));
  return Array.from(texts, (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`);
}

/**
 * Returns the page with its policy at the start of its head, because a policy covers only what follows it.
 * @param {string} html
 */
export function withPolicy(html) {
  const policy = [
    ["default-src", "'none'"],
    ["script-src", "'self'", ...hashesOf(html, /<script>(.*?)<\/script>/gs)],
    ["style-src", "'self'", "'unsafe-hashes'", ...hashesOf(html, /<\w+ style="([^"]*)"/g)],
    ["img-src", "'self'", "data:"],
    ["frame-src", "'self'"],
    ["base-uri", "'none'"],
    ["form-action", "'none'"],
  ];
  const content = policy.map((directive) => directive.join(" ")).join("; ");

  const charset = /<meta charset="utf-8">/i;
  if (!charset.test(html)) throw new Error("a page of mdBook has no place for its policy");
  return html.replace(charset, `$&\n<meta http-equiv="Content-Security-Policy" content="${content}">`);
}
