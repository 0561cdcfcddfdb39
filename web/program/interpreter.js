// Runs a reader's program in QuickJS, a JavaScript interpreter in WebAssembly. The program has the language and
// nothing else: no network, no storage, no page, no clock of the browser. It reads and writes lines like a program of
// `raftlab test`, so the same file runs in both.

import { newQuickJSWASMModuleFromVariant, newVariant } from "quickjs-emscripten-core";
import quickjs from "@jitl/quickjs-wasmfile-release-sync";

/**
 * The memory of all servers together. It is the size of the memory of WebAssembly, which nothing can exceed: the limit of
 * QuickJS itself has no effect in this build.
 */
const MIB = 1024 * 1024;
const MEMORY = 256 * MIB;
const PAGE = 65_536;
const FIRST_MEMORY = 16 * MIB;

/** The limits of one server. */
const STACK = MIB / 16;
const LONGEST_ANSWER = MIB;

/** The time for one answer, in milliseconds. */
const ANSWER_TIME = 1_000;

/** The most characters that stand beside a step. */
const MOST_PRINTED = 2_000;

/** The parts of Node.js for a program. Its lines go into `out`, and its output for people into `printed`. */
const SURROUNDINGS = `
  const hears = [];
  let out = "";
  let printed = "";
  const listed = (_, value) => (value instanceof Set ? [...value] : value instanceof Map ? Object.fromEntries(value) : value);
  const shown = (value) => {
    if (typeof value === "string") return value;
    if (value instanceof Error) return String(value);
    try { return JSON.stringify(value, listed) ?? String(value); } catch { return String(value); }
  };
  const print = (...values) => { if (printed.length < ${MOST_PRINTED}) printed += values.map(shown).join(" ") + "\\n"; };
  globalThis.console = { assert: (holds, ...values) => { if (!holds) print("Assertion failed" + (values.length ? ":" : ""), ...values); } };
  for (const name of ["log", "info", "debug", "warn", "error", "trace", "dir", "table", "group", "groupCollapsed"]) console[name] = print;
  for (const name of ["groupEnd", "count", "countReset", "time", "timeLog", "timeEnd", "clear"]) console[name] = () => {};
  const cloned = (value, copies) => {
    if (typeof value === "function" || typeof value === "symbol") throw new TypeError("structuredClone cannot copy a " + typeof value);
    if (typeof value !== "object" || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    const kept = (copy) => (copies.set(value, copy), copy);
    if (value instanceof Date || value instanceof RegExp) return kept(new value.constructor(value));
    if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return kept(value.slice(0));
    if (value instanceof Error) return kept(Object.assign(new Error(value.message), { name: value.name }));
    const copy = kept(value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? new Array(value.length) : {});
    if (value instanceof Map) for (const [key, item] of value) copy.set(cloned(key, copies), cloned(item, copies));
    else if (value instanceof Set) for (const item of value) copy.add(cloned(item, copies));
    else for (const key of Object.keys(value)) copy[key] = cloned(value[key], copies);
    return copy;
  };
  globalThis.structuredClone = (value) => cloned(value, new Map());
  globalThis.queueMicrotask = (task) => { Promise.resolve().then(task); };
  const refused = (name) => () => {
    throw new Error(name + ' would make each run different. Use a timer with a range: setTimer("election", [150, 300])');
  };
  Math.random = refused("Math.random");
  globalThis.setTimeout = refused("setTimeout");
  globalThis.setInterval = refused("setInterval");
  globalThis.process = {
    argv: ["node", "raft.mjs"],
    env: {},
    stdin: { setEncoding() {}, on() {} },
    stdout: { write(text) { out += text; return true; } },
    stderr: { write(text) { print(String(text).replace(/\\n$/, "")); return true; } },
  };
  export function createInterface() {
    return { on(event, hear) { if (event === "line") hears.push(hear); return this; } };
  }
  export default { createInterface };
  globalThis.answerTo = (line) => {
    out = printed = "";
    for (const hear of hears) hear(line);
    return answered();
  };
  /** Returns the lines of the program, the character 1, and its output for people. */
  globalThis.answered = () => out.slice(0, ${LONGEST_ANSWER + 1}) + "\\u0001" + printed.slice(0, ${MOST_PRINTED});
`;

/** A program that cannot go on. `kind` is the same in each repetition. */
class Fault extends Error {
  constructor(kind, text) {
    super(text);
    this.kind = kind;
  }
}

/**
 * Compiles the interpreter. `files` are the texts of the modules that a program can import. Returns a function that starts a
 * cluster with a program; `tell` gets each input.
 */
export async function load(module, files) {
  const wasmMemory = new WebAssembly.Memory({ initial: FIRST_MEMORY / PAGE, maximum: MEMORY / PAGE });
  const engine = await newQuickJSWASMModuleFromVariant(newVariant(quickjs, { wasmModule: module, wasmMemory }));
  return (code, tell) => new Cluster({ engine, files, code, tell });
}

/** The servers of one run. Each has an interpreter with its own memory. */
class Cluster {
  #servers = new Map();

  constructor(parts) {
    Object.assign(this, parts);
  }

  /** Gives a line to the program of a server, and returns its answer. The first line starts a new program. */
  step(server, line, starts) {
    this.tell(line);
    if (starts) this.stop(server);
    let program = this.#servers.get(server);
    if (!program) {
      program = new Program(this);
      this.#servers.set(server, program);
    }
    return program.step(line);
  }

  stop(server) {
    this.#servers.get(server)?.end();
    this.#servers.delete(server);
  }

  end() {
    for (const server of [...this.#servers.keys()]) this.stop(server);
  }
}

class Program {
  #until = 0;

  constructor({ engine, files, code }) {
    this.runtime = engine.newRuntime();
    this.runtime.setMaxStackSize(STACK);
    this.runtime.setInterruptHandler(() => performance.now() > this.#until);
    const texts = { ...files, readline: SURROUNDINGS, "node:readline": SURROUNDINGS };
    this.runtime.setModuleLoader(
      (name) => texts[name] ?? { error: new Error(`there is no module "${name}" here`) },
      (_, name) => (name === "readline" ? "node:readline" : name),
    );
    this.context = this.runtime.newContext();
    this.code = code;
  }

  step(line) {
    this.#until = performance.now() + ANSWER_TIME;
    if (this.code !== null) {
      // The surroundings come first, also for a program that imports nothing.
      this.#run('import "node:readline";', "start");
      this.#run(this.code, "raft.mjs");
      this.code = null;
    }
    const given = this.context.newString(line);
    let told;
    try {
      told = this.#call("answerTo", given);
    } catch (fault) {
      // The output before an error often shows its reason.
      const printed = fault.kind === "ended" && this.#call("answered").split("\u0001")[1];
      if (printed) fault.message += `\n    printed: ${printed.trimEnd()}`;
      throw fault;
    } finally {
      given.dispose();
    }
    if (this.runtime.hasPendingJob()) {
      this.#finishJobs();
      told = this.#call("answered");
    }
    const [answer, printed] = told.split("\u0001");
    return this.#line(answer, printed);
  }

  /** Returns the only line of an answer, with what the program printed as its note. */
  #line(answer, printed) {
    if (answer.length > LONGEST_ANSWER) throw new Fault("too much output", `The answer has more than ${LONGEST_ANSWER} characters.`);
    const [line, ...more] = answer.split("\n").filter((text) => text.trim() !== "");
    if (line === undefined) {
      throw new Fault("no answer", "The program wrote no line. It must write exactly one line for each input.");
    }
    if (more.length > 0) {
      throw new Fault("second answer", `The program wrote a second line for one input: ${more[0].slice(0, 300)}`);
    }
    if (!printed) return line;
    try {
      const told = JSON.parse(line);
      return JSON.stringify({ ...told, note: [told.note, printed.trimEnd()].filter(Boolean).join("\n") });
    } catch {
      return line;
    }
  }

  #run(code, name) {
    this.#check(this.context.evalCode(code, name, { type: "module" }));
    this.#finishJobs();
  }

  #call(name, ...given) {
    const { context } = this;
    const called = context.getProp(context.global, name);
    try {
      return this.#check(context.callFunction(called, context.undefined, ...given));
    } finally {
      called.dispose();
    }
  }

  #finishJobs() {
    const done = this.runtime.executePendingJobs();
    if (done.error) this.#check(done);
    else done.dispose?.();
  }

  /** Returns the value of a call, or throws the fault of the program. */
  #check(result) {
    const handle = result.error ?? result.value;
    const error = result.error ? this.context.dump(handle) : this.context.getString(handle);
    handle.dispose();
    if (!result.error) return error;
    const text = typeof error === "object" && error ? `${error.name}: ${error.message}` : String(error);
    if (/interrupted/.test(text)) {
      throw new Fault("no answer", `The program did not answer within ${ANSWER_TIME / 1_000} s. Does it have an endless loop?`);
    }
    if (/out of memory/.test(text)) {
      throw new Fault("too much memory", `The program needs too much memory: the servers have ${MEMORY / MIB} MiB together.`);
    }
    const place = String(error?.stack ?? "").split("\n").filter((line) => line.includes("raft.mjs")).slice(0, 4);
    throw new Fault("ended", [`The program ended with an error: ${text}`, ...place.map((line) => line.trim())].join("\n    "));
  }

  end() {
    this.context.dispose();
    this.runtime.dispose();
  }
}
