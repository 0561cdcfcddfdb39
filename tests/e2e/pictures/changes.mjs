// Compares screenshots with their baseline, and writes the report of `shots.mjs`.

import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import pixelmatch from "pixelmatch";
import sharp from "sharp";

/**
 * @typedef {object} Shot
 * @property {string} name
 * @property {"changed" | "failed" | "new" | "skipped" | "unchanged"} result
 * @property {string[]} notes the size of the change, errors, and the faults of the screen
 */

/** The folders whose images the report shows side by side, for each result. */
const COLUMNS = {
  failed: [],
  changed: ["baseline", "current", "difference"],
  new: ["current"],
  skipped: [],
  unchanged: [],
};

/** @param {string} file */
const decode = (file) => sharp(file).ensureAlpha().raw().toBuffer({ resolveWithObject: true });

/**
 * Compares the current screenshot with the baseline, and draws their difference.
 * @param {string} folder
 * @param {string} name
 * @returns {Promise<Shot>}
 */
export async function compare(folder, name) {
  const [baseline, current, difference] = COLUMNS.changed.map((column) => join(folder, column, `${name}.png`));
  if (!existsSync(baseline)) return { name, result: "new", notes: [] };
  const [before, after] = await Promise.all([baseline, current].map(decode));
  const { width, height } = after.info;
  if (before.info.width !== width || before.info.height !== height) {
    return { name, result: "new", notes: ["the baseline has another size"] };
  }
  const marked = Buffer.alloc(after.data.length);
  // The default threshold would not tell a white card from the paper.
  const pixels = pixelmatch(before.data, after.data, marked, width, height, { threshold: 0.02 });
  if (pixels === 0) return { name, result: "unchanged", notes: [] };
  await sharp(marked, { raw: after.info }).toFile(difference);
  return { name, result: "changed", notes: [`${pixels} pixels differ`] };
}

/** @param {Shot[]} shots */
export const summary = (shots) =>
  Object.keys(COLUMNS)
    .map((result) => `${shots.filter((shot) => shot.result === result).length} ${result}`)
    .join(", ");

/** @param {Shot} shot */
function section({ name, result, notes }) {
  const figure = (column) =>
    `<a href="${column}/${name}.png">${column}<br><img src="${column}/${name}.png" alt="" loading="lazy"></a>`;
  const title = ["failed", "skipped"].includes(result) ? name : `<a href="current/${name}.png">${name}</a>`;
  const text = notes.join("\n").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return `<h2>${title}: ${result}</h2><pre>${text}</pre><div>${COLUMNS[result].map(figure).join("")}</div>`;
}

/**
 * Writes the report, and returns its path.
 * @param {string} folder
 * @param {Shot[]} shots
 */
export function writeReport(folder, shots) {
  const ordered = Object.keys(COLUMNS).flatMap((result) => shots.filter((shot) => shot.result === result));
  const file = join(folder, "index.html");
  writeFileSync(
    file,
    `<!doctype html><html lang="en"><meta charset="utf-8"><title>Changed screens</title>
<style>
  body { font: 14px system-ui }
  h2 { font-size: 16px }
  div { display: grid; grid-template-columns: repeat(3, minmax(0, max-content)); gap: 8px }
  img { max-width: 100%; outline: 1px solid gray }
</style>
<h1>${summary(shots)}</h1>
${ordered.map(section).join("\n")}`,
  );
  return file;
}
