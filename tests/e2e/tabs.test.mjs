// Two tabs share one storage: nothing that a reader wrote in one of them is lost through the other.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button } from "./lib/play.mjs";

const openPage = pages({ before, after }, { fresh: true });

const RUN = `#text=${encodeURIComponent("raft 1\nservers 3\n")}`;

/** Lets a tab miss events while `misses` is set, and have no room while `isFull` is set. */
function faults() {
  for (const name of ["storage", "focus", "visibilitychange"]) {
    addEventListener(name, (event) => window.misses && event.stopImmediatePropagation());
  }
  const { setItem } = Storage.prototype;
  Storage.prototype.setItem = function (name, text) {
    if (window.isFull && text.length > (this.getItem(name) ?? "").length) throw new DOMException("full", "QuotaExceededError");
    setItem.call(this, name, text);
  };
}

const ready = (page) => page.locator("html[data-boot=ready]").waitFor({ state: "attached" });

/** Opens two tabs of one browser, whose storage has these values. */
async function twoTabs(t, hash, values = {}, stored = []) {
  const prepare = async (page) => {
    await page.context().addInitScript(faults);
    await page.addInitScript((values) => {
      for (const [name, text] of Object.entries(values)) localStorage[`raft-playground.${name}`] ??= text;
    }, values);
  };
  const first = await openPage(t, { stored, hash, prepare, reducedMotion: "reduce", viewport: { width: 1000, height: 640 } });
  const second = await first.context().newPage();
  const errors = [];
  second.on("pageerror", (error) => errors.push(error));
  t.after(() => assert.deepEqual(errors, []));
  await second.goto(openPage.server.url(hash));
  await Promise.all([first, second].map(ready));
  return [first, second];
}

/** A frozen tab gets no events. */
const freeze = (page) => page.evaluate(() => (window.misses = true));

/** Brings a tab back from the back/forward cache. */
const thaw = (page) =>
  page.evaluate(() => {
    window.misses = false;
    dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
  });

const fill = (page, isFull) => page.evaluate((isFull) => (window.isFull = isFull), isFull);

/** Waits until the storage has a text in a value, as this tab sees it: the tabs can be two processes. */
const stores = (page, name, text) =>
  page.waitForFunction(([name, text]) => localStorage[`raft-playground.${name}`]?.includes(text), [name, text]);

/** The row that offers another version. */
const version = (page, line) => page.locator(".versions .with").filter({ hasText: line });

async function append(field, text) {
  await field.press("ControlOrMeta+End");
  await field.page().keyboard.insertText(text);
}

// ---- The program ----

const editor = (page) => page.getByRole("textbox", { name: "Your Raft in JavaScript" });
const showsCode = (page, code) => editor(page).getByText(code, { exact: true }).waitFor();

async function openCode(page, code) {
  await page.getByRole("tab", { name: "Code" }).click();
  await showsCode(page, code);
}

test("program: an old tab follows the other one, says so, and can go back", async (t) => {
  const [old, other] = await twoTabs(t, RUN, { program: "// first" }, ["panel"]);
  for (const page of [old, other]) await openCode(page, "// first");
  await append(editor(other), " second");
  await showsCode(old, "// first second");
  await old.getByText("Another tab has changed the code.").waitFor();
  await axe(old);
  await append(editor(old), "!");
  await showsCode(other, "// first second!");

  // A tab follows when it comes back from the cache, and when its panel opens again.
  await freeze(old);
  await append(editor(other), " third");
  await stores(old, "program", "third");
  await thaw(old);
  await showsCode(old, "// first second! third");
  await old.getByRole("tab", { name: "Text" }).click();
  await append(editor(other), " fourth");
  await openCode(old, "// first second! third fourth");
  await button(old, "Restore the earlier code").click();
  await showsCode(old, "// first second!");
  await version(old, "fourth").waitFor();
  await version(other, "// first second!").waitFor();
  await showsCode(other, "// first second! third fourth");
});

test("program: if both tabs have changed it, both versions stay, also with a full storage", async (t) => {
  const [old, other] = await twoTabs(t, RUN, { program: "// first" }, ["panel"]);
  for (const page of [old, other]) await openCode(page, "// first");
  await freeze(old);
  await append(editor(other), " long work");
  await stores(old, "program", "long work");
  await append(editor(old), "x");
  await stores(other, "program", "firstx");
  await other.reload();
  await openCode(other, "// firstx");
  await button(version(other, "// first long work"), "Restore it").click();
  await showsCode(other, "// first long work");
  await version(other, "// firstx").waitFor();
  await axe(other);

  await stores(old, "program", "long work");
  await thaw(old);
  await fill(old, true);
  await append(editor(old), " without room");
  await old.getByText(/^The storage of this browser is full/).waitFor();
  await button(version(other, "// firstx"), "Discard it").click();
  await append(editor(other), " goes on");
  await version(old, "goes on").waitFor();
  await showsCode(old, "// firstx without room");
  await fill(old, false);
  await append(editor(old), "!");
  await version(other, "// firstx without room!").waitFor();
  await old.getByText(/^The storage of this browser is full/).waitFor({ state: "detached" });
});

// ---- The draft of a scenario ----

const draft = (page) => page.getByRole("textbox", { name: "Text of this run" });
const openText = (page) => page.getByRole("tab", { name: "Text" }).click();

test("draft: the texts of two tabs and of an earlier visit stay until they are discarded", async (t) => {
  const earlier = "raft 1\nservers 3\n# earlier\nat 5ms cra";
  const [old, other] = await twoTabs(t, RUN, { draft: earlier }, ["panel"]);
  for (const page of [old, other]) await openText(page);
  await freeze(old);
  await append(draft(other), "# long work");
  await stores(old, "draft", "long work");
  await append(draft(old), "# x");
  await append(draft(old), "y");
  await stores(other, "draft", "# xy");
  await old.close();
  await other.reload();
  await openText(other);
  await other.getByText("Older versions: 2").click();
  await axe(other);
  await button(version(other, "# earlier"), "Restore it").click();
  assert.equal(await draft(other).inputValue(), earlier);
  await other.getByText("Older versions: 1").waitFor();
  await button(version(other, "# xy"), "Discard it").click();
  await button(version(other, "# long work"), "Restore it").click();
  assert.equal(await draft(other).inputValue(), "raft 1\nservers 3\n# long work");
  await version(other, "# earlier").waitFor();
  assert.equal(await other.locator(".versions .with").count(), 1);
});

// ---- Exams ----

const sheet = (answers) => `#sheet=mixed.easy.4.1.${answers}.0000abcd`;
const STORED_SHEET = "sheet.mixed.easy.4.1-0000abcd";

const choice = (page, question, letter) =>
  page.locator(".exam fieldset").nth(question).getByRole("radio", { name: new RegExp(`^${letter}\\. `) });

test("exam answers: a sheet has the answers of both tabs, and an old link replaces none", async (t) => {
  const [old, other] = await twoTabs(t, sheet("0000"), { [STORED_SHEET]: sheet("A000") });
  await old.getByText("1 of 4 answered").waitFor();
  const oldLink = await old.locator("#sheet-link").inputValue();
  await freeze(old);
  await choice(other, 0, "B").check();
  await choice(other, 1, "B").check();
  await stores(old, STORED_SHEET, ".BB");
  await choice(old, 2, "A").check();
  for (const page of [old, other]) {
    await page.getByText("3 of 4 answered").waitFor();
    await page.getByText("Another tab has changed answers.").waitFor();
    assert.ok(await choice(page, 0, "B").isChecked());
    assert.match(await page.locator("#sheet-link").inputValue(), /\.BBA/);
  }

  await old.goto(oldLink);
  await old.getByText("1 of 4 answered").waitFor();
  await choice(old, 3, "A").check();
  await stores(other, STORED_SHEET, ".BBAA");
  await button(old, "Use the answers of this browser").click();
  await old.getByText("4 of 4 answered").waitFor();
  assert.ok(await choice(old, 0, "B").isChecked());
});

test("exam of an instructor: each tab keeps its seed, and offers the other one", async (t) => {
  const [old, other] = await twoTabs(t, "#exam=mixed.easy.1.7");
  const seed = (page) => page.getByRole("textbox", { name: "Seed", exact: true });
  await freeze(old);
  await seed(other).fill("4711");
  await seed(other).press("Tab");
  await stores(old, "exam", "4711");
  await seed(old).fill("8");
  await seed(old).press("Tab");
  await version(other, "#exam=mixed.easy.1.8").waitFor();
  assert.equal(await seed(other).inputValue(), "4711");
  await button(version(old, "#exam=mixed.easy.1.4711"), "Restore it").click();
  await version(old, "#exam=mixed.easy.1.8").waitFor();
  assert.equal(await seed(old).inputValue(), "4711");
});
