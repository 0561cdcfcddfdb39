// The forms of Share. Each check compares what a recipient gets with the run.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import decodeQR from "qr/decode.js";

import { button, raftlab, raftlabPath, state, until } from "../lib/play.mjs";
import { save as keep, openSaved } from "../lib/saved.mjs";
import { chooseForm, chooseFormat, exportedText, shownPicture } from "../lib/share.mjs";
import { crashTime, down, MOMENT, refusal, save } from "./kinds.mjs";

const LACKS_PROGRAM = /^This link contains the actions of the run, but no program or recording\./;

async function openDialog(page) {
  await button(page, "Share").click();
  const dialog = page.getByRole("dialog", { name: "Share this run" });
  const moment = button(dialog, /^This moment/);
  await dialog.locator("#share-link").waitFor();
  if (await moment.isVisible()) await moment.click();
  return dialog;
}

/** Returns a row for a form, with the dialog open while `check` runs. */
const form = (controls, check, more) => ({
  controls,
  ...more,
  async check(run) {
    const refused = await check(run, await openDialog(run.page));
    await run.page.keyboard.press("Escape");
    return refused;
  },
});

const linkRefusal = (dialog) =>
  refusal(dialog.getByText(LACKS_PROGRAM), dialog.getByText(/^This link opens the same run/));

/** Checks that a fresh page shows the run at its moment. */
async function checkOpens(run, url) {
  const page = await run.openPage({ url });
  const now = await until(page, "the moment", (now) => now.t === MOMENT, 60_000);
  assert.equal(now.digest, run.state.digest);
}

/** Checks that a picture or a diagram shows the crashes of the run, and no others. */
function checkCrashes(run, text, crash) {
  assert.equal(text.match(crash)?.length, down(run).length, text);
}

const embed = (name) =>
  form([new RegExp(`^${name}`)], async (run, dialog) => {
    await chooseForm(run.page, name);
    const code = dialog.getByRole("textbox", { name: "Embed code" });
    const refused = await refusal(dialog.getByText(/^An embed cannot contain a program/), code);
    if (refused) return refused;

    const [link] = /s2\.[\w-]+/.exec(await code.inputValue()) ?? [];
    const lines = /<script type="text\/[\w-]+">([^<]*)</.exec(await code.inputValue())?.[1];
    const file = join(run.folder, "embedded.raft");
    writeFileSync(file, link ? raftlab("text", `#${link}`) : lines);
    assert.equal(JSON.parse(raftlab("run", file, "--until", "600ms", "--state")).digest, run.state.digest);
  });

async function setTime(dialog, name, ms) {
  await dialog.getByRole("textbox", { name }).fill(String(ms));
  await dialog.getByRole("textbox", { name }).press("Enter");
}

/** In the page: returns the number of strongly coloured pixels in each frame of a GIF. Only a leader is filled so. */
async function leaderPixels(bytes) {
  const film = new ImageDecoder({ data: new Uint8Array(bytes), type: "image/gif" });
  await film.tracks.ready;
  const canvas = new OffscreenCanvas(640, 520).getContext("2d", { willReadFrequently: true });

  const counts = [];
  for (let frameIndex = 0; frameIndex < film.tracks.selectedTrack.frameCount; frameIndex += 1) {
    const { image } = await film.decode({ frameIndex });
    canvas.drawImage(image, 0, 0);
    image.close();
    const { data } = canvas.getImageData(0, 0, 640, 520);
    const saturation = (colour) => Math.max(...colour) - Math.min(...colour);
    counts.push(data.filter((_, at) => at % 4 === 0 && saturation(data.subarray(at, at + 3)) > 80).length);
  }
  return counts;
}

/** In the page: returns the pixels of a QR code. */
function codePixels(path) {
  const width = (path.ownerSVGElement.viewBox.baseVal.width * 4) | 0;
  const canvas = new OffscreenCanvas(width, width).getContext("2d");
  canvas.fillStyle = "white";
  canvas.fillRect(0, 0, width, width);
  canvas.setTransform(4, 0, 0, 4, 16, 16);
  canvas.fillStyle = "black";
  canvas.fill(new Path2D(path.getAttribute("d")));
  return { width, height: width, data: [...canvas.getImageData(0, 0, width, width).data] };
}

/** Returns a row for one of the other formats, from the start to the moment. */
const format = (label, check) =>
  form([label], async (run, dialog) => {
    await chooseFormat(run.page, label);
    if (await dialog.getByRole("textbox", { name: "From (ms)" }).isVisible()) await setTime(dialog, "From (ms)", 0);
    await setTime(dialog, "To (ms)", MOMENT / 1_000);
    await check(run, await exportedText(run.page, label));
  });

const crashedServers = (run, svg) =>
  checkCrashes(run, svg.replace(/<(title|desc|metadata|style)\b[\s\S]*?<\/\1>/g, ""), />crashed</g);
const writes = (run) => /write x=1/.test(run.text);

export const SHARE = {
  link: form(["Share", "Copy", /^This moment/, /^The story/], async (run, dialog) => {
    const refused = await linkRefusal(dialog);
    assert.equal(await dialog.getByRole("group", { name: "What the recipient gets" }).isVisible(), !refused);
    if (!refused) await checkOpens(run, await dialog.locator("#share-link").inputValue());
    return refused;
  }),

  "qr-code": form(["QR code"], async (run, dialog) => {
    await button(dialog, "QR code").click();
    const refused = await linkRefusal(dialog);
    if (refused) return refused;

    const { data, ...size } = await dialog.locator(".qr path").evaluate(codePixels);
    await checkOpens(run, decodeQR({ ...size, data: new Uint8Array(data) }));
  }),

  "html-file": form(
    ["Save as one HTML file"],
    async (run, dialog) => {
      const refused = await linkRefusal(dialog);
      if (refused) return refused;

      const { hash } = new URL(await dialog.locator("#share-link").inputValue());
      const file = readFileSync(await save(run.page, button(dialog, "Save as one HTML file")), "utf8");
      assert.ok(file.includes(/s2\.[\w-]+/.exec(hash)[0]));
    },
    { needsRelease: true },
  ),

  "saved-work": {
    controls: ["Save in this browser"],
    changesRun: true,
    async check(run) {
      const { page } = run;
      await button(await openDialog(page), "Save in this browser").click();
      await keep(page, "kept");
      const sandbox = new URL("#tools", page.url());
      await page.goto("about:blank");
      await page.goto(sandbox.href);
      await button(page, "Share").waitFor();
      await openSaved(page);
      await page.locator(".saved-runs .kept-open", { hasText: "kept" }).click();
      await until(page, "the saved run", (now) => now.servers.length === 3);
      await run.goToMoment();
      const missing = page.getByText("The program is missing.").first();
      if (await missing.isVisible()) return missing.innerText();

      assert.equal((await state(page)).digest, run.state.digest);
    },
  },

  iframe: embed("Iframe"),
  component: embed("Component"),

  "as-picture": form([/^Picture/], async (run, dialog) => {
    await chooseForm(run.page, "Picture");
    const moment = dialog.getByRole("combobox", { name: /^(Moment|Shows)/ });
    await moment.selectOption({ label: await moment.getByRole("option", { name: /600/ }).first().textContent() });
    crashedServers(run, await shownPicture(run.page));
  }),

  slides: form([/^Slides/], async (run, dialog) => {
    await chooseForm(run.page, "Slides");
    const count = Number(/of (\d+)/.exec(await dialog.getByText(/^Slide 1 of/).textContent())[1]);
    for (let slide = 1; slide < count; slide += 1) await button(dialog, "Next slide").click();
    await dialog.getByText(`Slide ${count} of ${count}`).waitFor();
    const last = dialog.locator(".forms").getByRole("img").first();
    crashedServers(run, await last.evaluate((image) => (image.src ? decodeURIComponent(image.src) : image.outerHTML)));
  }),

  "as-text": form([], async (run, dialog) => {
    assert.equal(await dialog.getByRole("textbox", { name: "The same as text" }).inputValue(), run.text);
  }),

  "svg-space-time": format("space-time diagram, as SVG", (run, svg) => checkCrashes(run, svg, /S\d crashes/g)),
  "svg-logs": format("logs at the end, as SVG", (run, svg) => assert.equal(svg.includes("x=1"), writes(run))),
  "svg-ring": format("servers at the end, as SVG", crashedServers),
  "svg-rows": format("servers with their logs at the end, as SVG", crashedServers),
  "svg-history": format("client requests and responses, as SVG", (run, svg) =>
    assert.equal(svg.includes("x=1"), writes(run)),
  ),
  "svg-metrics": format("metrics until the end, as SVG", (run, svg) =>
    assert.equal(svg.includes(">entries committed<"), !run.hasProgram),
  ),
  "svg-moving": format("animated servers, as SVG", (_run, svg) =>
    assert.ok(svg.includes(">leader<") && svg.includes(">crashed<")),
  ),
  "svg-moving-rows": format("animated servers with their logs, as SVG", (run, svg) =>
    assert.equal(svg.includes("x=1"), writes(run)),
  ),
  mermaid: format("sequence diagram for Mermaid", (run, text) => checkCrashes(run, text, /crashes/g)),
  plantuml: format("sequence diagram for PlantUML", (run, text) => checkCrashes(run, text, /crashes/g)),
  shiviz: format("log with vector clocks for ShiViz", (run, text) => checkCrashes(run, text, /crashes/g)),
  transcript: format("transcript as text", (run, text) => checkCrashes(run, text, /crashes/g)),
  json: format("events and state, as JSON", (run, text) =>
    assert.deepEqual(JSON.parse(text).state.servers, run.state.servers),
  ),
  report: format("report with pictures at each stop and mark, as a web page", (run, html) => {
    for (const id of down(run)) assert.ok(html.includes(`${id}, crashed`), id);
  }),

  "as-trace": format("trace from the start, one change per line", (run, input) => {
    const { stdout } = spawnSync(raftlabPath(), ["trace", "-", "--json"], { input, encoding: "utf8" });
    const isUnsafe = JSON.parse(stdout).findings.some(({ rule }) => rule === "one-vote");
    assert.equal(isUnsafe, run.isUnsafe);
  }),

  gif: {
    controls: ["animated servers, as GIF"],
    async check({ page }) {
      const crash = Math.floor(await crashTime(page));
      const dialog = await openDialog(page);
      await chooseFormat(page, "animated servers, as GIF");
      await setTime(dialog, "From (ms)", crash - 4);
      await setTime(dialog, "To (ms)", crash + 4);
      await button(dialog, "Create the GIF").click();
      const link = dialog.getByRole("link", { name: "Save as a file" });
      await link.waitFor({ timeout: 120_000 });

      const pixels = await page.evaluate(leaderPixels, [...readFileSync(await save(page, link))]);
      assert.ok(pixels.at(-1) < pixels[0] * 0.7, `the leader is gone after its crash: ${pixels}`);
      await page.keyboard.press("Escape");
    },
  },
};
