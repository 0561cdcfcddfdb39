// Long logs: the keyboard leads to any entry, and all servers are in view.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, pause, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const LONG = `#text=${encodeURIComponent("raft 1\nservers 3\nset latency 1ms\nset load 2000/s\nat 0ms timeout S1\n")}&at=5s`;
const live = (page, words) =>
  page.waitForFunction((words) => new RegExp(words).test(document.querySelector("[aria-live=polite]").textContent), words.source);

test("Home, End and a number lead to any of ten thousand entries", { timeout: 60_000 }, async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: LONG });
  const now = await until(page, "a long log", ({ servers }) => servers[0].log.length > 5_000, 40_000);
  await pause(page);
  const last = now.servers[0].log.length;
  assert.ok(last > 5_000);
  const logs = page.getByRole("group", { name: "Logs, one row per server" });
  await logs.focus();
  await page.keyboard.press("Home");
  await live(page, /^Entry 1 of term 1/);
  await page.locator(".picture .col").getByText(/^(entry )?1$/).waitFor();
  await page.keyboard.press("ArrowRight");
  await live(page, /^Entry 2 of term 1/);
  await page.keyboard.press("End");
  await live(page, new RegExp(`^Entry ${last} of term 1`));
  const field = page.getByRole("spinbutton", { name: "Go to entry" });
  await field.fill("4321");
  await field.press("Enter");
  await live(page, /^Entry 4321 of term 1/);
  await logs.locator('[data-fact="e4321.1"]').first().waitFor();
  assert.ok((await page.locator(".cell[data-lit]").count()) >= 1, "it is lit");
  await axe(page);
});

test("an entry that changes the cluster says whom it names", async (t) => {
  const page = await openPage(t, { hash: "#demo=joint-consensus&at=1s" });
  await pause(page);
  const logs = page.getByRole("group", { name: "Logs, one row per server" });
  await logs.focus();
  await page.keyboard.press("End");
  for (let n = 0; n < 12; n += 1) {
    const said = await page.locator("[aria-live=polite]").textContent();
    if (/configuration/.test(said)) return assert.match(said, /configuration, on .*\. Members: S\d.* S\d/);
    await page.keyboard.press("ArrowLeft");
    await frames(page);
  }
  throw new Error("no configuration among the entries");
});

test("a heavy load has bars; of its ten thousand entries only the chosen ones are drawn", async (t) => {
  const text = "raft 1\nservers 5\nset latency 1ms\nset replication pipelined\nset load 15000/s\nat 0ms timeout S1\n";
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}&at=1.2s` });
  const end = await until(page, "there", (now) => now.t >= 1_200_000, 30_000);
  assert.ok(Math.max(...end.servers.map(({ log }) => log.length)) >= 10_000);
  await page.locator(".picture .lag").getByText(/^[\d,]+ waiting$/).waitFor();
  await page.getByRole("img", { name: /^S2: ends at \d+, [\d,]+ entr(y|ies) behind$/ }).waitFor();
  assert.equal(await page.locator(".cell").count(), 0);
  await button(page, "Earlier entries").click();
  await page.locator(".cell").first().waitFor();
  assert.ok((await page.locator(".cell").count()) <= 5 * 40, "only what is shown is drawn");
  // Pointing at an entry changes only the elements that show the old or the new entry.
  const changed = await page.evaluate(async () => {
    const elements = new Set();
    const observer = new MutationObserver((changes) => changes.forEach(({ target }) => elements.add(target)));
    const counts = [];
    for (let n = 0; n < 10; n++) {
      const cells = document.querySelectorAll(".cell");
      const cell = cells[n % cells.length].getBoundingClientRect();
      observer.observe(document.querySelector(".matrix"), { subtree: true, attributes: true, childList: true });
      document.elementFromPoint(cell.x + 5, cell.y + 5).dispatchEvent(
        new PointerEvent("pointermove", { bubbles: true, pointerType: "mouse", clientX: cell.x + 5, clientY: cell.y + 5 }),
      );
      await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
      observer.disconnect();
      counts.push(elements.size);
      elements.clear();
    }
    return counts;
  });
  assert.ok(changed.every((count) => count <= 5 * 40), `elements changed: ${changed}`);
  const first = () => page.locator(".picture .col").first().textContent().then(Number);
  const latest = await first();
  await button(page, "Earlier entries").click();
  assert.ok((await first()) < latest);
  await button(page, "Later entries").click();
  assert.equal(await first(), latest);
  await button(page, "Later entries").click();
  await page.locator(".picture .lag").first().waitFor();
});

test("Figure 7: all entries are in view, and a log says where it ends when its entries are not", async (t) => {
  for (const viewport of [{ width: 1280, height: 800 }, { width: 1024, height: 640 }, { width: 390, height: 844 }]) {
    const page = await openPage(t, { hash: "#demo=figure-7&at=0ms", viewport });
    for (const [server, entries] of [["S3", 4], ["S5", 12]]) {
      const row = page.getByRole("group", { name: "Logs, one row per server" }).getByRole("img", { name: new RegExp(`^${server}`) });
      await row.waitFor();
      assert.equal(await row.locator(".cell").count(), entries, `${server} at ${viewport.width}`);
    }
  }
  const text = "raft 1\nservers 3\nstart S1 term 1 log" + " 1".repeat(60) + "\nstart S3 term 1 log 1 1 1 1\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=0ms` });
  await page.getByRole("group", { name: "Logs, one row per server" }).getByText("ends at 4").first().waitFor();
});

test("Figure 7: the logs of all seven servers are in view", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-7&at=120ms" });
  const logs = page.getByRole("group", { name: "Logs, one row per server" });
  const last = logs.getByRole("img", { name: /^S7/ });
  await last.waitFor();
  const [panel, row] = [await page.locator(".picture-box").boundingBox(), await last.boundingBox()];
  assert.ok(row.y + row.height <= panel.y + panel.height, JSON.stringify({ panel, row }));
});
