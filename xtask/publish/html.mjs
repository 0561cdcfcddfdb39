// The static pages beside the playground: one head, one frame, and no script that a reader needs.

export const escaped = (text) =>
  text.replace(/[&<>"]/g, (sign) => ({ "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" })[sign]);

const POLICY = "default-src 'none'; img-src 'self'; script-src 'self'; style-src 'self'; base-uri 'none'; form-action 'none'";

/** The lines of a head from which programs make a card. `folder` is the address of the page's folder, if it is known. */
export function cardOf({ title, description, folder, name }) {
  const card = {
    "og:type": "article",
    "og:site_name": "Raft Playground",
    "og:title": title,
    "og:description": description,
    "og:image": `${folder}${name}.png`,
    "og:image:width": "1200",
    "og:image:height": "630",
    ...(folder && { "og:url": `${folder}${name}.html` }),
  };
  return [
    `<meta name="description" content="${escaped(description || title)}">`,
    '<meta name="twitter:card" content="summary_large_image">',
    ...Object.entries(card).map(([key, value]) => `<meta property="${key}" content="${escaped(value)}">`),
  ];
}

/**
 * A page one folder below the playground.
 * - title, body: what it is called and what is in it; `body` is markup.
 * - head: more lines of markup for its head.
 * - kind: a class for its style, beside that of all such pages.
 * - frames: true if it shows runs of the playground.
 * - script: the file of a script that adds to the page.
 * - lang: the tag of its language.
 * - files: the names of the playground's `styles` and `icon`.
 */
export const pageOf = ({ title, body, head = [], kind = "", frames = false, script = "", lang = "en", files }) => `<!doctype html>
<html lang="${lang}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}${frames ? "; frame-src 'self'" : ""}">
<title>${escaped(title)} · Raft Playground</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
${head.map((line) => `${line}\n`).join("")}<link rel="icon" type="image/svg+xml" href="../${files.icon}">
<link rel="stylesheet" href="../${files.styles}">
<link rel="stylesheet" href="../later.css">
<link rel="stylesheet" href="../pages.css">
<script src="../pages.js"></script>
${script ? `<script type="module" src="${script}"></script>\n` : ""}</head>
<body class="card-page${kind && ` ${kind}`}">
<main>
<p><a href="../">Raft Playground</a></p>
${body}
</main>
</body>
</html>
`;
