// A reader's own program in the page: its editor, and the worker that runs it. The page loads this script when
// somebody opens the editor.

/** A worker without news for so long hangs, in milliseconds. */
const SILENT = 15_000;

/** The exports of the bundles, once they are here. */
const bundles = {};

/** A browser remembers a failed import by its address, so the next attempt has this number in its query. */
let failures = 0;

/** Loads a bundle. If it does not load, the result is the news for the page. */
async function load(name) {
  try {
    bundles[name] ??= await import(new URL(`dist/${name}.js${failures ? `?again=${failures}` : ""}`, import.meta.url).href);
    return null;
  } catch (error) {
    failures += 1;
    // A build without Node.js has stand-ins, which throw the command that installs it.
    return error?.name === "NodeMissing" ? { command: error.message } : { file: `program/dist/${name}.js` };
  }
}

const loadBoth = async () => (await Promise.all(["editor", "files"].map(load))).find(Boolean);

/** The number of panels so far. A panel can close while the editor loads, and only the last one gets it. */
let panels = 0;

/**
 * Shows the editor in `host`, with this code or with the template. `changed` gets the text at once, and each change.
 * `failed` gets the reason why there is no editor.
 */
async function edit(host, code, label, changed, failed) {
  const panel = ++panels;
  const why = await loadBoth();
  if (panel !== panels) return;
  if (why) return failed(why);
  const { editor: { show }, files: { template } } = bundles;
  show(host, code ?? template, label, (text) => {
    // The answer to a change, such as a syntax error, stands above the results.
    document.querySelector(".program-results")?.scrollTo(0, 0);
    changed(text);
  });
}

/** Replaces the code in the editor, which can undo this. Without a code, the template comes back. */
async function replace(code) {
  if (!(await loadBoth())) bundles.editor.replace(code ?? bundles.files.template);
}

/** The code as one file, which `raftlab test` accepts. */
function whole(code, told) {
  told(bundles.files.whole(code));
}

/** Scrolls the results to the failure that was found first. Later ones are in earlier stages. */
function showFailure() {
  [...document.querySelectorAll(".program-stages > [data-result=failed]")].at(-1)?.scrollIntoView({ block: "nearest" });
}

/** The worker of each kind of order: a long test does not delay the run on the page. */
const workers = {};

/** Gives an order to a worker: to `play` a run or to `test`. All news go to `tell`. Returns what ends it. */
function run(order, tell) {
  const kind = order.tests ? "tests" : "play";
  if (workers[kind]?.busy) end(kind);
  try {
    workers[kind] ??= new Worker(new URL("dist/worker.js", import.meta.url), { type: "module" });
  } catch {
    return tell({ type: "failed", what: "The browser refuses the worker that runs the program." });
  }
  const worker = workers[kind];
  worker.busy = true;
  let asked = "";
  let silent;
  const failed = (what) => {
    end(kind);
    tell({ type: "failed", what });
  };
  const wait = () => {
    clearTimeout(silent);
    silent = setTimeout(() => {
      failed(`The program did not answer within ${SILENT / 1_000} s.${asked && `\n    one of its last inputs: ${asked}`}`);
    }, SILENT);
  };
  // The next order gets a new worker, which loads all its files again.
  const lacks = (file) => {
    end(kind);
    tell({ type: "missing", file });
  };
  worker.onmessage = ({ data }) => {
    if (data.type === "missing") return lacks(data.file);
    wait();
    if (data.type === "asks") return (asked = data.input);
    if (data.type !== "test") {
      clearTimeout(silent);
      worker.busy = false;
    }
    tell(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    clearTimeout(silent);
    if (event.message) failed(event.message);
    else lacks("program/dist/worker.js");
  };
  worker.stop = () => clearTimeout(silent);
  // The first news comes with the first input: until then, the worker may still load.
  worker.postMessage(order);
  return () => workers[kind] === worker && worker.busy && end(kind);
}

function end(kind) {
  workers[kind]?.stop();
  workers[kind]?.terminate();
  delete workers[kind];
}

globalThis.raftProgram = (what, ...given) => ({ edit, replace, whole, showFailure, run })[what](...given);
