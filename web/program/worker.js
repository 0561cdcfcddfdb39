// Runs a reader's program beside the page: the simulator of the page asks, and the interpreter answers.

import { protocol } from "./files.js";
import { load } from "./interpreter.js";

/** The time between two messages about the progress, and to make a failed run shorter. In milliseconds. */
const TELL = 200;
const SHORTENING = 5_000;

const at = (name) => new URL(name, import.meta.url).href;

/** A file did not load. The message is its name in the page. */
class Missing extends Error {}

/** Loads a file of the page with a function that gets its address. */
const part = (file, read) => read(at(`../../${file}`)).catch(() => Promise.reject(new Missing(file)));

const compile = async (address) => WebAssembly.compile(await (await fetch(address)).arrayBuffer());

async function prepare() {
  const [start, { default: initialise, play, Tests }] = await Promise.all([
    part("program/dist/quickjs.wasm", compile).then((module) => load(module, { "./protocol.mjs": protocol })),
    part("simulator/simulator.js", (address) => import(address)),
  ]);
  await part("simulator/simulator_bg.wasm", (address) => initialise({ module_or_path: address }));
  return { start, play, Tests };
}

let told = 0;
function tell(input) {
  if (performance.now() - told < TELL) return;
  told = performance.now();
  postMessage({ type: "asks", input: input.slice(0, 300) });
}

let prepared;

onmessage = async ({ data: { code, text, until, tests } }) => {
  let cluster;
  try {
    const { start, play, Tests } = await (prepared ??= prepare());
    cluster = start(code, tell);
    if (!tests) return postMessage({ type: "played", recording: play(text, until, cluster) });
    const all = new Tests();
    for (let test = all.next(cluster, SHORTENING); test; test = all.next(cluster, SHORTENING)) {
      const fields = ["stage", "last", "title", "passed", "says", "recording"].map((name) => [name, test[name]]);
      postMessage({ type: "test", ...Object.fromEntries(fields) });
    }
    postMessage({ type: "done" });
  } catch (error) {
    if (error instanceof Missing) return postMessage({ type: "missing", file: error.message });
    postMessage({ type: "failed", what: String(error?.message ?? error) });
  } finally {
    cluster?.end();
  }
};
