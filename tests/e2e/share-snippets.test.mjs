// The forms of the share dialog show the run on other pages.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, state } from "./lib/play.mjs";
import { serveSite } from "./lib/server.mjs";
import { chooseForm, embedCode, shownPicture } from "./lib/share.mjs";
import { says } from "./lib/viewer.mjs";

const openPage = pages({ before, after });

const CRASH = { hash: "#demo=leader-crash&at=900ms" };
const FIGURE_8 = { hash: "#demo=figure-8&at=0ms" };

const preview = (page) => page.getByRole("link", { name: /Try the embed/ });

/** Returns the figure of a page of another site that has this code. */
async function figureIn(t, code) {
  const site = await serveSite({ "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>A page</title>${code}` });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null });
  const figure = page.locator("iframe").contentFrame();
  await figure.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  return figure;
}

test("the frame and the component show the run with its logs, as their preview does", async (t) => {
  const page = await openPage(t, FIGURE_8);
  for (const form of ["Iframe", "Component"]) {
    const figure = await figureIn(t, await embedCode(page, form));
    await figure.getByRole("button", { name: /^Play: Figure 8/ }).waitFor();
    await figure.locator("html[data-view~=rows]").waitFor({ state: "attached" });
    await preview(page).getByText("entry 1").waitFor();
  }
  await axe(page);
  assert.ok((await embedCode(page, "Iframe")).includes(`src="${await preview(page).getAttribute("href")}"`));
  await page.getByRole("checkbox", { name: "With the logs" }).uncheck();
  assert.match(await embedCode(page, "Iframe"), /view=ring,legend#/);
  await preview(page).getByText("entry 1").waitFor({ state: "detached" });
});

test("the previews of Share and Teach show the cover on which the embed of a story opens", async (t) => {
  const viewer = await openPage(t, { hash: "#demo=leader-crash" });
  const figure = await figureIn(t, await embedCode(viewer, "Iframe"));
  const teach = await openPage(t, { hash: "#teach" });
  await teach.getByRole("combobox", { name: "Run to embed" }).selectOption("leader-crash");

  for (const picture of [figure.locator(".picture"), preview(viewer), preview(teach)]) {
    await picture.getByText("crashed", { exact: true }).waitFor();
  }
});

test("the preview has the trial's question, the charts of the embed's first moment, and the chosen theme", async (t) => {
  const page = await openPage(t, { hash: "#trial=batch", colorScheme: "dark", reducedMotion: "reduce" });
  const background = () => page.locator(".embed-preview").evaluate((it) => getComputedStyle(it).backgroundColor);
  assert.match(await embedCode(page, "Iframe"), /\?embed=1&theme=light\b/);
  assert.equal(await background(), "rgb(255, 255, 255)");
  await preview(page).getByText("How many entries must a message carry?").waitFor();
  await preview(page).getByText("400 committed").waitFor();
  await axe(page);
  await page.getByRole("checkbox", { name: "With the charts" }).uncheck();
  await preview(page).locator(".load-charts").waitFor({ state: "detached" });
  const theme = page.getByRole("combobox", { name: "Theme" });
  await theme.selectOption({ label: "dark" });
  assert.match(await embedCode(page, "Iframe"), /\?embed=1&theme=dark\b/);
  assert.notEqual(await background(), "rgb(255, 255, 255)");
  await theme.selectOption({ label: "same as the reader's system" });
  assert.doesNotMatch(await embedCode(page, "Iframe"), /theme=/);
});

test("a run without entries has no logs in its figure", async (t) => {
  const page = await openPage(t, { hash: "#demo=split-vote&at=0ms" });
  assert.doesNotMatch(await embedCode(page, "Component"), /view=/);
});

test("a figure starts at the moment that its author chooses, also at a mark that is still to come", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=100ms" });
  assert.match(await embedCode(page, "Iframe"), /&at=100ms&digest=/);
  await page.getByRole("combobox", { name: "Starts at" }).selectOption({ label: "crash (390.8 ms)" });
  const figure = await figureIn(t, await embedCode(page, "Iframe"));
  await figure.getByText("390.8 ms", { exact: true }).waitFor();
});

/** Returns the HTML that a Markdown tool makes of the code block. */
const rendered = (code) => code.replace("```raft\n", '<pre class="raft">').replace(/```$/, "</pre>");

/** Returns the state of the component that some code creates, and its figure. */
async function componentIn(t, code) {
  const figure = await figureIn(t, code);
  const component = figure.owner().page().locator("raft-playground");
  return { figure, state: await component.evaluate((it) => it.state()) };
}

for (const layout of ["tools", "board"]) {
  test(`a code block opens between two events of one time, as the component does, from the ${layout}`, async (t) => {
    const text = encodeURIComponent("raft 1\nset latency 10ms\nat 0ms timeout S1\n");
    const author = await openPage(t, { hash: `#text=${text}&at=10ms&event=3&in=${layout}` });
    const { digest } = await state(author);

    for (const form of ["Component", "Code block"]) {
      const opened = await componentIn(t, rendered(await embedCode(author, form)));
      assert.equal(opened.state.digest, digest, form);
      const url = await opened.figure.owner().getAttribute("src");
      assert.equal(url.includes("&in=board"), layout === "board", form);
    }
  });
}

test("this moment at a stop of the story editor has the author's caption in every form", async (t) => {
  const text = encodeURIComponent("raft 1\nat 0ms timeout S1\nat 100ms stop My own words.\nat 200ms stop Later.\n");
  const author = await openPage(t, { hash: `#text=${text}&at=1s&in=tools`, reducedMotion: "reduce" });
  await button(author, "Make a story").click();
  await button(author, /^Stop 1/).click();
  await button(author, /^Share$/).click();
  await button(author, /^This moment/).click();
  await author.getByRole("group", { name: "What the recipient gets" }).getByText("My own words.").waitFor();

  await says(await openPage(t, { url: await author.locator("#share-link").inputValue() }), "My own words.");
  for (const form of ["Iframe", "Component", "Code block"]) {
    const figure = await figureIn(t, rendered(await embedCode(author, form)));
    await figure.locator("#story-says", { hasText: "My own words." }).waitFor();
  }
});

test("the picture is there at the first click, as a file and with its Markdown", async (t) => {
  const page = await openPage(t, FIGURE_8);
  await chooseForm(page, "Picture");
  const picture = await shownPicture(page);
  assert.match(picture, />\(a\)<[^]*>\(g\)</);
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Save the SVG" }).click()]);
  assert.equal(readFileSync(await file.path(), "utf8"), picture);
  const text = await page.getByRole("textbox", { name: "Markdown for the saved picture" }).inputValue();
  assert.equal(/^\[!\[Figure 8: .*\]\((.*)\)\]\(\S+#s2\.[^&]+\)$/.exec(text)?.[1], file.suggestedFilename());
  await axe(page);
});

test("the QR code is there when it is asked for, and says when a run is too long for one", async (t) => {
  const page = await openPage(t, CRASH);
  await button(page, "Share").click();
  const dialog = page.getByRole("dialog", { name: "Share this run" });
  const press = dialog.getByRole("button", { name: "QR code" });
  assert.equal(await dialog.getByRole("img", { name: "QR code of the link" }).count(), 0);
  await press.click();
  const code = dialog.getByRole("img", { name: "QR code of the link" });
  await code.waitFor();
  const box = await code.boundingBox();
  assert.ok(box.width >= 200 && box.width === box.height);
  await press.click();
  await code.waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  const random = Array.from({ length: 1_000 }, (_, n) => `at ${n + 1}ms write k${(n * 7919) % 997}=${(n * 104729) % 99991}`);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), `raft 1\n${random.join("\n")}\n`);
  await page.keyboard.press(":");
  await page.getByRole("textbox", { name: "Text of this run" }).press("Control+A");
  await page.keyboard.press("Control+V");
  await page.getByText("The run matches this text.").waitFor();
  await button(page, "Share").click();
  await press.click();
  await dialog.getByText("too long for a QR code").waitFor();
});
