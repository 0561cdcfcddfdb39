// The share dialog tells a story as `raftlab` does, whose exports core/cli/tests/cli/stories.rs checks.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, openLink, raftlab } from "./lib/play.mjs";
import { chooseForm, embedCode, exportedText, FORMATS, shownPicture } from "./lib/share.mjs";

const openPage = pages({ before, after });

const DRAWN = "tests/stories/drawn.raft";
const TIMED = "tests/stories/timed.raft";

const openStory = (t, file) => openPage(t, { hash: /#.*/.exec(raftlab("link", file))[0] });
const exported = (file, ...format) => {
  const url = ["svg", "figure"].includes(format[0]) ? ["--url", openPage.server.url()] : [];
  return raftlab("export", file, ...url, "--as", ...format);
};

for (const file of [DRAWN, TIMED]) {
  test(`each format and link of ${file} has the whole story`, async (t) => {
    const page = await openStory(t, file);
    await chooseForm(page, "Picture");
    assert.equal(await shownPicture(page), exported(file, "figure"));
    // A link has no comments.
    const text = raftlab("format", file).replaceAll(/^(#.*)?\n/gm, "");
    for (const code of [
      await page.locator("#share-link").inputValue(),
      await page.getByRole("textbox", { name: "Markdown for the saved picture" }).inputValue(),
      await embedCode(page, "Iframe"),
      await embedCode(page, "Component"),
    ]) {
      assert.equal(raftlab("text", /#s\d[^")&]+/.exec(code)[0]), text);
    }
    assert.ok((await embedCode(page, "Code block")).includes(text));
    await page.keyboard.press("Escape");
    await button(page, "Share").click();
    for (const [label, , ...format] of FORMATS) {
      assert.equal((await exportedText(page, label)).trim(), exported(file, ...format).trim(), label);
    }
  });
}

test("a picture that ends with a question links nowhere", async (t) => {
  const text = 'raft 1\nservers 3\nat 0ms timeout S1\nstop S1 starts.\nat 5ms ask "Will S2 win?" = S2 is leader\n';
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}` });
  await chooseForm(page, "Picture");
  const markdown = page.getByRole("textbox", { name: "Markdown for the saved picture" });
  assert.match(await shownPicture(page), /Will S2 win/);
  assert.doesNotMatch((await shownPicture(page)) + (await markdown.inputValue()), /#s\d/);
  await page.getByRole("checkbox", { name: /^Stop 2/ }).uncheck();
  assert.match(await shownPicture(page), /#s\d/);
  assert.match(await markdown.inputValue(), /#s\d/);
});

test("an embed of this moment at a stop opens at that stop, with its caption", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&stop=2", reducedMotion: "reduce" });
  await button(page, "Share").click();
  await button(page, /^This moment/).click();
  assert.match(await embedCode(page, "Iframe"), /&stop=2"/);
});

test("the picture shows the chosen stops, or the chosen moment", async (t) => {
  const page = await openStory(t, DRAWN);
  // Only the whiteboard has moments between the stops.
  await button(page, "Edit a copy").click();
  await button(page, /^Stop 2/).waitFor();
  await chooseForm(page, "Picture");
  await page.getByRole("checkbox", { name: "Stop 2: All have entry 3." }).uncheck();
  assert.equal(await shownPicture(page), exported(DRAWN, "figure", "--stops", "1,3"));
  await axe(page);
  await button(page, "Select all stops").click();
  await button(page, "Clear the selection").click();
  await page.getByText("Select at least one stop.").waitFor();
  await page.getByRole("checkbox", { name: /^Stop 2/ }).check();
  assert.equal(await shownPicture(page), exported(DRAWN, "figure", "--stops", "2"));
  for (const [label, isLast] of [
    ["this moment (0.0 ms)", false],
    ["the start of the run", false],
    ["the end of the run", true],
  ]) {
    await page.getByRole("combobox", { name: "Shows" }).selectOption({ label });
    assert.equal((await shownPicture(page)).includes(">term 3<"), isLast, label);
  }
});

test("a saved figure reopens its story, as SVG and as PNG", async (t) => {
  const page = await openStory(t, DRAWN);
  for (const name of ["Save the SVG", "Save the PNG"]) {
    await chooseForm(page, "Picture");
    await button(page, "Create a PNG").click();
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
    await page.keyboard.press("Escape");
    await openLink(page, "#demo=terms&at=0ms");
    await page.getByRole("button", { name: /^S1 / }).first().waitFor();
    await page.evaluate(
      ([name, bytes]) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0))], name));
        document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
      },
      [file.suggestedFilename(), readFileSync(await file.path(), "base64")],
    );
    await page.getByRole("button", { name: /^Ann leader term 2/ }).waitFor();
  }
});

test("long names differ in the picture, and are whole for a screen reader", async (t) => {
  const text = "raft 1\nservers 3\nname S2 Follower 1\nname S3 Follower 2\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=0ms` });
  for (const name of [/^F\w*…1 .*Follower 1/, /^F\w*…2 .*Follower 2/]) {
    await page.getByRole("button", { name }).waitFor();
  }
});
