// Restores a module whose code is sorted into columns: all instructions, all numbers of variables, all offsets, and so on.
// Like stands beside like, so gzip makes the file smaller. `xtask/split/columns.mjs` writes it.
//
// The file is a module with one custom section, so the browser can validate it. From the byte `COLUMNS_AT` on, it has
// numbers of 32 bits: the length of the restored module, and the place of each column. The columns follow.

/**
 * The columns. The first and the last one have the bytes before and after the functions. `PAIRS` has groups of three
 * bytes: among the instructions, the first one stands for the other two.
 */
export const [BEFORE, INSTRUCTION, VARIABLE, OFFSET, CONSTANT, ADDRESS, CALLEE, WIDE, LABEL, DECLARED, PAIRS, AFTER] = Array(12).keys();

export const COLUMNS_AT = 16;

/** `i32.const`, and two free codes that stand for it if its number is an offset or an address. */
export const [I32, I32_OFFSET, I32_ADDRESS] = [0x41, 0xf0, 0xf1];

/** `local.get`, and a free code for reading the first variable that a function names. Mostly, this is its stack frame. */
export const [GET, GET_FIRST] = [0x20, 0xf2];

/** The count of the numbers that follow each instruction with the prefix 0xfc. */
const AFTER_PREFIX = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/**
 * Goes through the code of one function: https://webassembly.github.io/spec/core/binary/instructions.html
 * Each of the three given functions takes the next thing of its kind, and returns it. Only counts need their value.
 * @param {() => number} instruction
 * @param {(column: number) => number} number
 * @param {(column: number) => number} byte
 */
export function walkCode(instruction, number, byte) {
  for (let n = 2 * number(DECLARED); n > 0; n--) number(DECLARED);
  for (let depth = 1; depth > 0; ) {
    const code = instruction();
    if (code >= 0x20 && code <= 0x22) number(VARIABLE);
    else if (code === GET_FIRST || (code >= 0x45 && code <= 0xc4)) continue; // arithmetic
    else if (code >= 0x28 && code <= 0x3e) byte(INSTRUCTION), number(OFFSET); // loads and stores
    else if (code === I32) number(CONSTANT);
    else if (code === I32_OFFSET) number(OFFSET);
    else if (code === I32_ADDRESS) number(ADDRESS);
    else if (code === 0x10) number(CALLEE);
    else if (code === 0x0b) depth--;
    else if (code >= 0x02 && code <= 0x04) number(INSTRUCTION), depth++; // blocks
    else if (code === 0x0c || code === 0x0d) number(LABEL);
    else if (code === 0x0e) for (let n = number(LABEL); n >= 0; n--) number(LABEL);
    else if (code === 0x42) number(WIDE);
    else if (code === 0x43 || code === 0x44) for (let n = 4 * (code - 0x42); n > 0; n--) byte(WIDE); // floats
    else for (let n = code === 0xfc ? AFTER_PREFIX[number(INSTRUCTION)] : numbersAfter(code); n > 0; n--) number(INSTRUCTION);
  }
}

/**
 * Returns the count of the numbers after a rare instruction.
 * @param {number} code
 * @returns {number}
 */
function numbersAfter(code) {
  // Globals, tables, the size of the memory, and `ref.null`.
  if ((code >= 0x23 && code <= 0x26) || code === 0x3f || code === 0x40 || code === 0xd0) return 1;
  // `call_indirect`, and `select` with a type.
  if (code === 0x11 || code === 0x1c) return 2;
  if (code <= 0x05 || code === 0x0f || code === 0x1a || code === 0x1b || code === 0xd1) return 0;
  throw new Error(`the module has an unknown instruction: ${code}`);
}

/**
 * Returns the numbers at the start of a file with columns, and null for any other file.
 * @param {Uint8Array} file a whole buffer
 * @returns {{ length: number, places: number[] } | null}
 */
function headOfColumns(file) {
  if (file[8] !== 0 || !WebAssembly.validate(file)) return null;
  const [length, ...places] = new Int32Array(file.buffer, COLUMNS_AT, AFTER + 2);
  return { length, places };
}

/**
 * Returns the module in a file with columns, and any other file as it is.
 * @param {ArrayBuffer} buffer
 * @returns {Uint8Array}
 */
export function fromColumns(buffer) {
  const file = new Uint8Array(buffer);
  const { length, places } = headOfColumns(file) ?? {};
  if (!places) return file;
  const [module, next] = [new Uint8Array(length), Int32Array.from(places)];
  let at = places[INSTRUCTION] - places[BEFORE];
  module.set(file.subarray(places[BEFORE], places[INSTRUCTION]));

  const nextOfInstructions = withoutPairs(file.subarray(places[INSTRUCTION]), file.subarray(places[PAIRS], places[AFTER]));
  let firstVariable;
  const byte = (column) => (module[at++] = column === INSTRUCTION ? nextOfInstructions() : file[next[column]++]);
  const number = (column) => {
    const first = byte(column);
    if (firstVariable < 0 && column === VARIABLE) firstVariable = first;
    return first > 127 ? (first & 127) | (number(column) << 7) : first;
  };
  const instruction = () => {
    const code = nextOfInstructions();
    module[at++] = code === GET_FIRST ? GET : code === I32_OFFSET || code === I32_ADDRESS ? I32 : code;
    if (code === GET_FIRST) module[at++] = firstVariable;
    return code;
  };
  while (next[DECLARED] < places[DECLARED + 1]) {
    // The size of a function stands before its code, with seven bits in each byte.
    let place = at++;
    firstVariable = -1;
    walkCode(instruction, number, byte);
    let size = at - place - 1;
    for (; size > 127; size >>= 7) {
      module[place++] = size | 128;
      module.copyWithin(place + 1, place, at++);
    }
    module[place] = size;
  }
  module.set(file.subarray(places[AFTER]), at);
  return module;
}

/**
 * Returns a function that takes the next byte of a column with pairs. A half of a pair can be a pair, too.
 * @param {Uint8Array} column
 * @param {Uint8Array} pairs
 * @returns {() => number}
 */
function withoutPairs(column, pairs) {
  const [halvesAt, owed] = [new Uint16Array(256), new Uint8Array(256)];
  for (let n = 0; n < pairs.length; n += 3) halvesAt[pairs[n]] = n + 1;
  let [at, count] = [0, 0];
  return () => {
    let byte = count > 0 ? owed[--count] : column[at++];
    for (; halvesAt[byte] > 0; byte = pairs[halvesAt[byte]]) owed[count++] = pairs[halvesAt[byte] + 1];
    return byte;
  };
}
