// How each tool makes a page or a deck from a snippet of the Share dialog. `tools.mjs` runs these recipes.
//
// - `form`: the form in the Share dialog, as `embedCode` names it;
// - `npm`, `pip`, `conda`, `debian`: the packages of the tool, with their versions;
// - `make({ folder, packages, run }, figure)`: writes the page into `folder`, and returns the folder to serve;
// - `at`: the address of the figure below this folder. In a deck, it is on the second slide;
// - `deck`: true if the arrow keys change the slide.

import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const write = (folder, name, text) => {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
};

/** A deck with the figure on the second of three slides. */
const slides = (figure) => `# Terms\n\n---\n\n# A leader crashes\n\n${figure}\n\n---\n\n# Questions\n`;

/** Builds a site of MkDocs with more lines of its configuration. */
const mkdocs = (settings) => ({
  form: "Code block",
  at: "",
  make({ folder, run }, figure) {
    write(folder, "mkdocs.yml", `site_name: Raft\n${settings}`);
    write(folder, "docs/index.md", `# A leader crashes\n\n${figure}\n`);
    run("python3", "-m", "mkdocs", "build", "--quiet");
    return join(folder, "site");
  },
});

export const TOOLS = {
  mdbook: {
    form: "Code block",
    conda: ["mdbook=0.5.2"],
    at: "",
    make({ folder, run }, figure) {
      write(folder, "book.toml", '[book]\ntitle = "Raft"\n');
      write(folder, "src/SUMMARY.md", "- [A leader crashes](crash.md)\n- [Once more](again.md)\n");
      for (const name of ["crash", "again"]) write(folder, `src/${name}.md`, `# A leader crashes\n\n${figure}\n`);
      run("mdbook", "build");
      return join(folder, "book");
    },
  },
  // Its own theme would load a highlighter from another site.
  mkdocs: { pip: ["mkdocs==1.6.1"], ...mkdocs("theme: { name: mkdocs, highlightjs: false }\n") },
  material: {
    pip: ["mkdocs-material==9.6.21"],
    ...mkdocs(`theme: { name: material, font: false, features: [content.tooltips] }
markdown_extensions: [pymdownx.highlight: { linenums: true, anchor_linenums: true }, pymdownx.superfences]
`),
  },
  // The recipe of docs/hosting.md: the script moves from the snippet into the configuration.
  vitepress: {
    form: "Code block",
    npm: ["vitepress@1.6.4"],
    at: "",
    make({ folder, packages, run }, figure) {
      symlinkSync(join(packages, "node_modules"), join(folder, "node_modules"));
      const [script, src] = /<script src="(.*?)".*<\/script>/.exec(figure);
      write(folder, ".vitepress/config.mjs", `export default {
  head: [["script", { src: "${src}?code-blocks", async: "" }]],
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === "raft-playground" } } },
};
`);
      write(folder, "index.md", `# A leader crashes\n\n${figure.replace(script, "")}\n`);
      run("vitepress", "build");
      return join(folder, ".vitepress/dist");
    },
  },
  marp: {
    form: "Iframe",
    npm: ["@marp-team/marp-cli@4.5.1"],
    deck: true,
    at: "#2",
    make({ folder, run }, figure) {
      write(folder, "deck.md", slides(figure));
      run("marp", "--html", "deck.md", "--output", "index.html");
      return folder;
    },
  },
  slidev: {
    form: "Iframe",
    npm: ["@slidev/cli@53.1.0", "@slidev/theme-default@0.25.0"],
    deck: true,
    at: "#/2",
    make({ folder, run }, figure) {
      write(folder, "slides.md", `---\nrouterMode: hash\nfonts:\n  provider: none\n---\n\n${slides(figure)}`);
      run("slidev", "build", "slides.md", "--base", "./", "--out", "site");
      return join(folder, "site");
    },
  },
  remark: {
    form: "Iframe",
    debian: "libjs-remark-slide",
    deck: true,
    at: "#2",
    make({ folder, packages }, figure) {
      cpSync(join(packages, "usr/share/javascript/remark-slide/remark.min.js"), join(folder, "remark.js"));
      const deck = `<textarea id="source">\n${slides(figure)}</textarea>`;
      const start = '<script src="remark.js"></script><script>remark.create();</script>';
      write(folder, "index.html", `<!doctype html><html lang="en"><meta charset="utf-8"><title>Raft</title>${deck}${start}`);
      return folder;
    },
  },
  hugo: {
    form: "Iframe",
    conda: ["hugo=0.162.1"],
    at: "",
    make({ folder, run }, figure) {
      write(folder, "hugo.toml", 'baseURL = "/"\ntitle = "Raft"\nmarkup.goldmark.renderer.unsafe = true\n');
      write(folder, "layouts/index.html", "<!doctype html><title>Raft</title>{{ .Content }}");
      write(folder, "content/_index.md", `# A leader crashes\n\n${figure}\n`);
      run("hugo", "--quiet");
      return join(folder, "public");
    },
  },
  quarto: {
    form: "Component",
    conda: ["quarto=1.8.27"],
    at: "",
    make({ folder, run }, figure) {
      write(folder, "index.qmd", `---\ntitle: A leader crashes\n---\n\n${figure}\n`);
      run("quarto", "render", "index.qmd", "--to", "html", "--quiet");
      return folder;
    },
  },
  docusaurus: {
    form: "Iframe",
    npm: ["@docusaurus/core@3.10.2", "@docusaurus/preset-classic@3.10.2", "react@19.3.1", "react-dom@19.3.1"],
    at: "",
    make({ folder, packages, run }, figure) {
      symlinkSync(join(packages, "node_modules"), join(folder, "node_modules"));
      const settings = {
        title: "Raft",
        url: "https://course.example",
        baseUrl: "/",
        presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
      };
      write(folder, "package.json", "{}");
      write(folder, "docusaurus.config.js", `module.exports = ${JSON.stringify(settings)};\n`);
      write(folder, "docs/index.mdx", `# A leader crashes\n\n${figure}\n`);
      run("docusaurus", "build");
      return join(folder, "build");
    },
  },
  liascript: {
    form: "Iframe",
    npm: ["@liascript/editor@1.1.41--1.0.1"],
    at: "?course.txt#2",
    make({ folder, packages }, figure) {
      cpSync(join(packages, "node_modules/@liascript/editor/dist"), folder, { recursive: true });
      write(folder, "course.txt", `# Terms\n\nText\n\n# A leader crashes\n\n${figure}\n\n# Questions\n\nText\n`);
      return folder;
    },
  },
  // Moodle is in no registry. This is its editor with Moodle's settings for frames. Moodle shows the pages of teachers
  // as the editor returns them.
  moodle: {
    form: "Iframe",
    npm: ["tinymce@8.2.2"],
    at: "",
    make({ folder, packages }, figure) {
      cpSync(join(packages, "node_modules/tinymce"), join(folder, "tinymce"), { recursive: true });
      const settings = { selector: "textarea", license_key: "gpl", sandbox_iframes: false, xss_sanitization: false, convert_urls: false };
      const show = "document.querySelector('main').innerHTML = editor.getContent(); editor.remove();";
      const text = figure.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
      write(folder, "index.html", `<!doctype html><html lang="en"><meta charset="utf-8"><title>Moodle</title>
<main></main><textarea hidden>${text}</textarea><script src="tinymce/tinymce.min.js"></script>
<script>tinymce.init(${JSON.stringify(settings)}).then(([editor]) => { ${show} });</script>`);
      return folder;
    },
  },
};
