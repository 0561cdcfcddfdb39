// A module that notes which of its functions run.

import { binaryen, open } from "./binaryen.mjs";

/** A global of each function says that it was entered. */
const MARK = "entered-";

/** The module with marks in it. */
export function marked(bytes) {
  const module = open(bytes);
  for (const { name, results, body } of module.own()) {
    const mark = MARK + name;
    module.addGlobal(mark, binaryen.i32, true, module.i32.const(0));
    module.addGlobalExport(mark, mark);
    const noted = module.global.set(mark, module.i32.const(1));
    binaryen.Function.setBody(module.getFunction(name), module.block(null, [noted, body], results));
  }
  return module.emitBinary();
}

/** Prepares a page, before it is loaded, for `enteredIn`. The marks of a page that is left stay for the next one. */
export const exposeMarks = (page) =>
  page.addInitScript((mark) => {
    const original = WebAssembly.instantiateStreaming;
    WebAssembly.instantiateStreaming = async (...given) => {
      const result = await original.apply(WebAssembly, given);
      const marks = Object.entries(result.instance.exports).filter(([name]) => name.startsWith(mark));
      const own = () => marks.filter(([, { value }]) => value).map(([name]) => Number(name.slice(mark.length)));
      window.entered = () => [...JSON.parse(sessionStorage.entered ?? "[]"), ...own()];
      // The page adds its listeners later, and this one must be the last.
      const keep = () => (sessionStorage.entered = JSON.stringify(window.entered()));
      addEventListener("beforeunload", () => ["pagehide", "visibilitychange"].forEach((type) => addEventListener(type, keep)));
      return result;
    };
  }, MARK);

/** Returns the numbers of the functions that a page has entered. */
export const enteredIn = (page) => page.evaluate(() => window.entered());
