// The page of a scenario beside the playground, for those who meet its address in a chat.

import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

import { cardOf, escaped, pageOf } from "./html.mjs";

/** The words with which people look for each scenario, by its name. */
const SYMPTOMS = new Map();
for (const line of readFileSync(fileURLToPath(new URL("../../core/library/symptoms.txt", import.meta.url)), "utf8").split("\n")) {
  if (/^[a-z]/.test(line)) SYMPTOMS.set(line, []);
  else if (line.startsWith("  ")) [...SYMPTOMS.values()].at(-1).push(line.trim());
}

/** The questions of a scenario, each with its right answers, if the text lists them, and the reason. */
function questionsOf(text) {
  const asked = text.matchAll(/ask (?:all |order )?"([^"]+)"(.*)\n\s*because (.+)/g);
  return Array.from(asked, ([, question, answers, reason]) => {
    const [right = ""] = /\((?:"[^"]*"|[^")])*\)/.exec(answers.replace(/\{[^}]*\}/g, "")) ?? [];
    return { question, right: right.slice(1, -1).match(/"[^"]*"|[^\s"]+/g)?.map((word) => word.replaceAll('"', "")) ?? [], reason };
  });
}

/** Name, title, what it is about, its questions, its symptoms, its fix, and the moment for the picture of an exercise: shortly after the last step. */
export function readScenario(file) {
  const text = readFileSync(file, "utf8");
  const [, title] = /^title (.+)$/m.exec(text);
  const about = [...text.matchAll(/^about (.+)$/gm)].map(([, line]) => line);
  const times = [...text.matchAll(/^at ([\d.]+)(ms|s)\b/gm)].map(([, n, unit]) => n * (unit === "s" ? 1e6 : 1e3));
  const last = Math.min(Math.max(300_000, ...times), 20_000_000);
  const name = basename(file, ".raft");
  const fix = existsSync(join(dirname(file), "fixes", `${name}-fixed.raft`)) && `${name}-fixed`;
  return { name, title, about, questions: questionsOf(text), symptoms: SYMPTOMS.get(name) ?? [], fix, at: last + 30_000 };
}

const linkTo = ({ name, ask }) => `<li><a href="../a/${name}.html">${escaped(ask)}</a></li>`;

/**
 * A page for people and for programs that make a card of it, and the answer for oEmbed. No script: whoever
 * presses gets the run.
 */
export function pageOfScenario({ name, title, about, questions, symptoms, fix }, { address, files, answers = [], caption = "The servers and their logs" }) {
  const here = address && `${address}s/`;
  const figure = `${address || "../"}?embed=1&theme=light#demo=${name}`;
  const head = cardOf({ title, description: about[0] ?? "", folder: here, name });
  const body = [
    `<h1>${escaped(title)}</h1>`,
    `<p><a href="../#demo=${name}"><img src="${name}.png" width="1200" height="630" alt="${escaped(caption)}"></a></p>`,
    ...about.map((line) => `<p>${escaped(line)}</p>`),
    `<p><a class="button primary" href="../#demo=${name}">Play it</a> <a class="button" href="index.html">All stories</a></p>`,
    ...(fix ? [`<p><a href="${fix}.html">The same run with the fix</a></p>`] : []),
    ...(questions.length ? ["<h2>Questions</h2>"] : []),
    ...questions.map(({ question, right, reason }) => {
      const answer = right.length ? `<b>${escaped(right.join(", "))}.</b> ` : "";
      return `<details><summary>${escaped(question)}</summary><p>${answer}${escaped(reason)}</p></details>`;
    }),
    ...(answers.length ? ["<h2>Frequent questions</h2>", "<ul>", ...answers.map(linkTo), "</ul>"] : []),
    ...(symptoms.length ? ["<details><summary>Other ways to ask</summary>", "<ul>", ...symptoms.map((line) => `<li>${escaped(line)}</li>`), "</ul>", "</details>"] : []),
  ].join("\n");
  const discover = address
    ? [`<link rel="alternate" type="application/json+oembed" href="${here}${name}.json" title="${escaped(title)}">`]
    : [];
  return {
    html: pageOf({ title, head: [...head, ...discover], body, files }),
    oembed: {
      version: "1.0",
      type: "rich",
      provider_name: "Raft Playground",
      provider_url: address,
      title,
      thumbnail_url: `${here}${name}.png`,
      thumbnail_width: 1200,
      thumbnail_height: 630,
      width: 640,
      height: 475,
      html: `<iframe src="${escaped(figure)}" title="${escaped(title)}" width="640" height="475" loading="lazy" sandbox="allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox"></iframe>`,
    },
  };
}
