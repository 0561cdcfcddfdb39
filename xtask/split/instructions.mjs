// Reads the calls and the numbers in the code of a function. binaryen gives them only as text, which takes a minute.

import { CALLEE, CONSTANT, OFFSET, walkCode, WIDE } from "../../www/loader/columns.mjs";
import { Reader } from "./module.mjs";

/** Returns the functions that a body calls, its constants and offsets of 32 bits, and its constants of 64 bits. */
export function scan(body) {
  const code = new Reader(body);
  const [calls, numbers, wide] = [new Set(), new Set(), new Set()];
  const number = (column) => {
    if (column === CALLEE) calls.add(code.number());
    else if (column === CONSTANT) numbers.add(code.signed());
    else if (column === OFFSET) numbers.add(code.number());
    else if (column === WIDE) wide.add(wideNumber(code));
    else return code.number();
  };
  walkCode(() => code.byte(), number, () => code.byte());
  return { calls, numbers, wide };
}

/** Reads a signed number of 64 bits, and returns its bits. */
function wideNumber(code) {
  let result = 0n;
  for (let shift = 0n; ; shift += 7n) {
    const byte = code.byte();
    result |= BigInt(byte & 127) << shift;
    if (byte < 128) return BigInt.asUintN(64, BigInt.asIntN(Number(shift) + 7, result));
  }
}
