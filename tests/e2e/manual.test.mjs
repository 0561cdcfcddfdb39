// The hosted manual, which mdBook builds from `docs`.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { readParts } from "../../xtask/manual/contents.mjs";
import { withEmbeds, withoutRepositoryLinks } from "../../xtask/manual/markdown.mjs";
import { axe, pages } from "./lib/browser.mjs";
import { examples, manual, SHARED_ORIGIN } from "./lib/manual.mjs";
import { publicUrl } from "./lib/public-url.mjs";
import { DIST, DRAFT, servePage } from "./lib/server.mjs";

test("the README's table must have exactly the pages of the manual", () => {
  const readme = "[Game](docs/game.md)\n\n## Manual\n\n| To | Read |\n|---|---|\n| learn | [Course](docs/learn.md) |\n";
  const titles = new Map(Object.entries({ learn: "Learn", game: "Game" }));
  assert.throws(() => readParts(readme, titles), /docs\/game\.md has no group/);
  assert.throws(() => readParts(readme, new Map()), /docs\/learn\.md, which does not exist/);
});

test("a link to a file that is not published names the file", () => {
  for (const [written, published = written] of [
    ["[build your own](../README.md#first-steps)", "build your own (`README.md` in the repository)"],
    ["[the `raft` grammar](grammar/README.md)", "the `raft` grammar (`docs/grammar/README.md` in the repository)"],
    ["[publish/Containerfile](../publish/Containerfile)", "`publish/Containerfile` in the repository"],
    ["[a](cli.md#install) [b](#keys) [c](https://example.org) ![d](pictures/game.webp) `[e](story.raft)`"],
    ["```markdown\n`a` [b](story.raft)\n```"],
  ]) {
    assert.equal(withoutRepositoryLinks(written), published);
  }
});

test("only a block with a complete scenario gets an embed", () => {
  const block = "```raft\nraft 1\nservers 3\n```";
  assert.ok(withEmbeds(block).startsWith(`${block}\n\n<div><raft-playground link="#text=raft%201%0Aservers%203%0A"`));
  for (const other of ["```raft\ncrash S1\n```", "```\nraft 1\n```", `\`\`\`\`markdown\n${block}\n\`\`\`\``]) {
    assert.equal(withEmbeds(other), other);
  }
});

describe("in a release", { skip: DRAFT }, () => {
  const openPage = pages({ before, after });

  /** A host without a policy of its own. */
  let host;
  before(async () => {
    host = await servePage({ policy: null, unpacked: true });
  });
  after(() => host?.close());

  const openManual = (t, file, options) =>
    openPage(t, { url: host.url(`docs/${file}`), wait: "main h1", allow: SHARED_ORIGIN, ...options });
  const heading = (page, name) => page.getByRole("main").getByRole("heading", { name, exact: true });
  const published = (file) => readFileSync(join(DIST, "docs", file), "utf8");
  const filesOf = (ending) => readdirSync(join(DIST, "docs")).filter((file) => file.endsWith(ending));

  test("each link and picture has its target", () => {
    for (const page of filesOf(".html")) {
      for (const [, path, anchor] of published(page).matchAll(/<\w+ [^>]*?(?:href|src)="([^":#]*)(?:#([^"]*))?"/g)) {
        const file = path || page;
        assert.ok(existsSync(join(DIST, "docs", file)), `${page} needs ${file}`);
        if (anchor && file !== "../") assert.ok(published(file).includes(` id="${anchor}"`), `${file}#${anchor}`);
      }
    }
  });

  test("mdBook's scripts start on each page", async (t) => {
    const page = await openManual(t, "");
    for (const file of filesOf(".md")) {
      await page.goto(host.url(`docs/${file.replace(/md$/, "html")}`));
      assert.ok(await page.evaluate(() => Boolean(window.elasticlunr && window.ClipboardJS)), file);
    }
  });

  // Each line of the file has a page and its anchors. Redirect a renamed one in www/manual/book.toml.
  test("each URL of an earlier release leads to its section", async (t) => {
    const page = await openManual(t, "");
    for (const line of manual("tests/e2e/manual-released.txt").trim().split("\n")) {
      const [file, ...anchors] = line.split(" ");
      const html = published(file);
      const moved = anchors.filter((anchor) => !html.includes(` id="${anchor}"`)).map((anchor) => `${file}#${anchor}`);
      for (const url of html.includes("<main>") ? moved : [file]) {
        await page.goto("about:blank");
        await page.goto(host.url(`docs/${url}`), { waitUntil: "commit" });
        await page.waitForURL((now) => now.href !== host.url(`docs/${url}`));
        await page.locator(page.url().includes("#") ? "main :target" : "main h1").waitFor();
      }
    }
  });

  test("a language model finds the guide from llms.txt", () => {
    const list = readFileSync(join(DIST, "llms.txt"), "utf8");
    const links = Array.from(list.matchAll(/\]\(([^)]+)\)/g), ([, link]) => link);
    assert.ok(links.includes("docs/scenario-guide.md"));
    for (const link of links) assert.ok(existsSync(join(DIST, link)), link);
    assert.equal(published("scenario-guide.md"), withoutRepositoryLinks(manual("docs/scenario-guide.md")));
  });

  test("the page leads to the manual, whose sidebar and search lead to a section, and back", async (t) => {
    const start = await openPage(t, { url: host.url() });
    await start.keyboard.press("?");
    const link = start.getByRole("link", { name: "Reference pages" });
    const [page] = await Promise.all([start.context().waitForEvent("page"), link.click()]);

    const sidebar = page.getByRole("navigation", { name: "Table of contents" });
    await sidebar.getByRole("link", { name: "Glossary" }).click();
    await heading(page, "Glossary").waitFor();
    await page.waitForLoadState();
    assert.equal(await sidebar.locator(".part-title").last().textContent(), "Change the code");

    await page.keyboard.press("/");
    await page.getByRole("searchbox").pressSequentially("busy port");
    await page.locator("#mdbook-searchresults a").first().click();
    await page.locator("#a-busy-port:target").waitFor();

    await page.getByRole("navigation", { name: "Breadcrumb" }).getByRole("link", { name: "Raft Playground" }).click();
    await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  });

  test("an example is copied with the public URL", async (t) => {
    const page = await openManual(t, "embed.html", { context: { permissions: ["clipboard-read", "clipboard-write"] } });
    const block = page.locator("main pre").first();
    await block.hover();
    await block.getByRole("button", { name: "Copy to clipboard" }).click();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    assert.ok(copied.startsWith(`<script src="${publicUrl() || "https://YOUR-HOST/raft/"}embed/v1.js"`), copied);
  });

  test("each scenario keeps its text, and its embed loads when the reader comes near", async (t) => {
    const page = await openManual(t, "");
    const isComplete = (text) => text.startsWith("raft 1");
    for (const file of filesOf(".md")) {
      const scenarios = examples(`docs/${file}`).filter(isComplete);
      if (scenarios.length === 0) continue;

      await page.goto(host.url(`docs/${file.replace(/md$/, "html")}`));
      assert.deepEqual(
        await page.locator("pre:has(+ div > raft-playground) code:visible").allTextContents(),
        scenarios,
      );
      const embeds = await page.locator("pre + div > raft-playground").all();
      assert.equal(embeds.length, scenarios.length, file);
      assert.equal(await embeds.at(-1).locator("iframe").count(), 0, `${file} has loaded a distant embed`);
      for (const embed of embeds) {
        await embed.scrollIntoViewIfNeeded();
        const frame = embed.locator("iframe").contentFrame();
        await frame.locator("html[data-boot=ready] .picture .server").first().waitFor();
        assert.equal(await frame.getByRole("alert").filter({ hasText: /\w/ }).count(), 0, file);
      }
    }
  });

  test("the last choice of a theme counts, in the playground or in the manual", async (t) => {
    const page = await openManual(t, "glossary.html");
    const check = async (scheme) => {
      await page.reload();
      assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), scheme);
    };
    const chooseInPlayground = (theme) =>
      page.evaluate((name) => (localStorage["raft-playground.theme"] = name), theme);

    await chooseInPlayground("dark");
    await check("dark");
    await chooseInPlayground("system");
    await check("light");

    await chooseInPlayground("dark");
    await check("dark");
    await page.getByRole("button", { name: "Change theme" }).click();
    await page.getByRole("menuitem", { name: "Light" }).click();
    await check("light");
  });

  test("the policy lets mdBook's scripts and alignments pass, and no other inline script", async (t) => {
    const page = await openManual(t, "benchmarks.html", { allow: /Executing inline script|execute inline script/ });
    await page.locator("html.js").waitFor({ state: "attached" });
    const number = page.getByRole("cell", { name: "512", exact: true }).first();
    assert.equal(await number.evaluate((cell) => getComputedStyle(cell).textAlign), "right");

    const hasRun = await page.evaluate(() => {
      document.body.append(Object.assign(document.createElement("script"), { text: "window.hasRun = true" }));
      return window.hasRun;
    });
    assert.equal(hasRun, undefined);
  });

  test("under a host's stricter policy, the text and the links work", async (t) => {
    // The scripts of mdBook miss the variables of the blocked ones.
    const allow = /Content Security Policy|is not defined|can escape its sandboxing/;
    const page = await openPage(t, { path: "docs/glossary.html", wait: "main h1", allow });
    await page.getByRole("link", { name: "Manual", exact: true }).click();
    await page.getByRole("main").getByRole("link", { name: "Write exercises and lessons" }).click();
    await page.waitForLoadState();
    await page.locator("pre + div").first().scrollIntoViewIfNeeded();
    await page.getByRole("link", { name: "Open this run" }).first().click();
    await page.getByText("Make a second server the leader").first().waitFor();
  });

  test("the text is accessible, underlines only links, and fits a small phone", async (t) => {
    for (const colorScheme of ["light", "dark"]) {
      const page = await openManual(t, "interface.html", { colorScheme, viewport: { width: 320, height: 640 } });
      await page.waitForLoadState();
      // mdBook's own button for the sidebar is a `label` with ARIA attributes.
      const rules = { "aria-allowed-attr": { enabled: false }, "aria-prohibited-attr": { enabled: false } };
      await axe(page, { runOnly: ["wcag2a", "wcag2aa"], rules });

      const underlined = await page.evaluate(() =>
        [...document.querySelectorAll("body, body *")]
          .filter((element) => getComputedStyle(element).textDecorationLine !== "none")
          .map(({ tagName }) => tagName),
      );
      assert.deepEqual(new Set(underlined), new Set(["A"]));
      assert.ok(await page.locator(".content").evaluate((text) => text.scrollWidth <= text.clientWidth));
    }
  });
});
