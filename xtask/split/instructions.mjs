// Reads the calls and the numbers in the code of a function. binaryen gives them only as text, which takes a minute.
// The format: https://webassembly.github.io/spec/core/binary/instructions.html

import { Reader } from "./module.mjs";

const [BRANCH_TABLE, CALL, CALL_INDIRECT, TYPED_SELECT] = [0x0e, 0x10, 0x11, 0x1c];
const [FIRST_LOAD, LAST_STORE] = [0x28, 0x3e];
const [I32, I64, F32, F64] = [0x41, 0x42, 0x43, 0x44];
const PREFIX = 0xfc;

/** Blocks, branches, variables, tables, the size of the memory, and `ref.null`. */
const WITH_ONE_NUMBER = new Set([0x02, 0x03, 0x04, 0x0c, 0x0d, 0x20, 0x21, 0x22, 0x23, 0x24, 0x25, 0x26, 0x3f, 0x40, 0xd0]);

/** The instructions without a number, besides those of arithmetic. */
const PLAIN = new Set([0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b, 0xd1]);
const [FIRST_ARITHMETIC, LAST_ARITHMETIC] = [0x45, 0xc4];

/** The count of the numbers that follow each instruction with the prefix. */
const AFTER_PREFIX = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** Returns the functions that a body calls, its constants and offsets of 32 bits, and its constants of 64 bits. */
export function scan(body) {
  const code = new Reader(body);
  const [calls, numbers, wide] = [new Set(), new Set(), new Set()];
  const skip = (count) => {
    for (let n = 0; n < count; n++) code.number();
  };
  // The local variables: a count and a type each.
  skip(2 * code.number());
  while (code.more) {
    const instruction = code.byte();
    if (instruction === CALL) calls.add(code.number());
    else if (instruction === I32) numbers.add(code.signed());
    else if (instruction === I64) wide.add(wideNumber(code));
    else if (instruction >= FIRST_LOAD && instruction <= LAST_STORE) {
      skip(1);
      numbers.add(code.number());
    } else if (instruction === F32 || instruction === F64) code.take(instruction === F32 ? 4 : 8);
    else if (instruction === BRANCH_TABLE) skip(code.number() + 1);
    else if (instruction === TYPED_SELECT) skip(code.number());
    else if (instruction === CALL_INDIRECT) skip(2);
    else if (instruction === PREFIX) skip(AFTER_PREFIX[code.number()]);
    else if (WITH_ONE_NUMBER.has(instruction)) skip(1);
    else if (!PLAIN.has(instruction) && (instruction < FIRST_ARITHMETIC || instruction > LAST_ARITHMETIC)) {
      throw new Error(`what the tools write has changed: the instruction 0x${instruction.toString(16)} is new`);
    }
  }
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
