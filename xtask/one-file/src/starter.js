// Starts the page from the files inside it. They are compressed, each in a script of a type that browsers do not run.

const unpacked = new Map();

/** Reads bytes from a text in which two characters are 13 bits: see `packing.rs`. */
function bytesOf(text) {
  const bytes = new Uint8Array((text.length * 13) / 16);
  const value = (at) => text.charCodeAt(at) - (text.charCodeAt(at) < 60 ? 35 : 36);
  let [length, bits, count] = [0, 0, 0];
  for (let at = 0; at < text.length; at += 2) {
    // An odd last character has the last 6 bits, or fewer.
    const single = at + 1 === text.length;
    bits |= (value(at) + (single ? 0 : value(at + 1) * 91)) << count;
    for (count += single ? 6 : 13; count >= 8; count -= 8) {
      bytes[length++] = bits;
      bits >>= 8;
    }
  }
  return bytes.subarray(0, length);
}

/** Joins the rows of a table: its texts come first, and then its translations. */
function rows(table) {
  const lines = table.split("\n");
  const half = lines.length / 2;
  return lines.slice(0, half).map((text, row) => `${text}\n${lines[row + half]}`).join("\n");
}

async function unpack(element) {
  const { file, type } = element.dataset;
  const bytes = bytesOf(element.textContent);
  const content = new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  const parts = [file.startsWith("lang/") ? rows(await content.text()) : await content.arrayBuffer()];
  const whole = new Blob(parts);
  // An element with several files lists them as `NAME:LENGTH`.
  let start = 0;
  for (const [name, length = whole.size] of file.split(" ").map((entry) => entry.split(":"))) {
    unpacked.set(name, URL.createObjectURL(whole.slice(start, start + Number(length), type)));
    start += Number(length);
  }
  element.remove();
}

/** Keeps this file as it is before the page starts, so that the page can save it with another run. */
function keepSource() {
  const copy = document.documentElement.cloneNode(true);
  // `raftlab` adds scripts to the head, which have a recording or the key to a program.
  for (const script of copy.querySelectorAll("head > script")) script.remove();
  unpacked.set("raft-playground.html", URL.createObjectURL(new Blob(["<!doctype html>", copy.outerHTML])));
}

/** Opens the run of this file, unless the address has another one. */
function openRun() {
  const { content } = document.querySelector("meta[name=raft-run]");
  if (!content.startsWith("#") || location.hash) return;
  const address = location.href.split("#")[0] + content;
  try {
    // A sandboxed frame must not navigate to a file, not even to its own.
    history.replaceState(null, "", address);
  } catch {
    location.replace(address);
  }
}

const at = (name) => {
  const address = unpacked.get(name);
  if (!address) throw new Error(`this file is incomplete: ${name} is missing`);
  return address;
};

/** The page fetches texts by their names. */
const load = globalThis.fetch;
globalThis.fetch = (resource, options) => load(unpacked.get(resource) ?? resource, options);

const run = (address, dataset = {}) =>
  new Promise((onload, onerror) => {
    const script = document.createElement("script");
    Object.assign(script.dataset, dataset);
    document.head.append(Object.assign(script, { type: "module", src: address, onload, onerror }));
  });

try {
  // `boot.js` checks the browser, but an older one cannot even unpack that script.
  if (!globalThis.DecompressionStream) throw new Error("this browser is too old. The page needs Chrome or Edge 111, Firefox 121, or Safari 16.4, or a later version.");
  keepSource();
  openRun();
  await Promise.all([...document.querySelectorAll("script[data-file]")].map(unpack));
  globalThis.raftSearchParts = { glue: at("simulator/simulator.js"), module: at("simulator/simulator_bg.wasm") };
  await Promise.all([run(at("film.js")), run(at("search/search.js"))]);
  if (unpacked.has("licences.txt")) document.documentElement.dataset.licences = at("licences.txt");
  await run(at("boot.js"), { js: at("page.js"), wasm: at("playground_bg.wasm"), later: at("later.css"), levels: at("levels.css") });
} catch (error) {
  const text = document.querySelector("[role=status]");
  text.textContent = `The playground did not start: ${error?.message ?? "the browser refuses a part of this file"}`;
}
