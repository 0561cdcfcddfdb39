// Sorts the code of a module into columns. www/loader/columns.mjs describes the file, and restores the module.

import { AFTER, BEFORE, COLUMNS_AT, fromColumns, GET, GET_FIRST, I32, I32_ADDRESS, I32_OFFSET, INSTRUCTION, PAIRS, VARIABLE, walkCode } from "../../www/loader/columns.mjs";
import { CODE, Reader, sections } from "./module.mjs";

const I32_ADD = 0x6a;

/** More pairs make the compressed file no smaller. */
const MOST_PAIRS = 80;

/** The addresses of the module's data, which follows its stack. Other numbers in this range only cost a few bytes. */
const [FIRST_ADDRESS, LAST_ADDRESS] = [2 ** 20, 2 ** 22];

/**
 * Returns the file with the columns of a module. It fails unless the loader gets the same bytes back.
 * @param {Uint8Array} module
 * @returns {Uint8Array}
 */
export function inColumns(module) {
  // A chunk can have only data.
  if (!sections(module).some(({ id }) => id === CODE)) return module;
  const file = fileOf(module.length, columnsOf(module));
  if (Buffer.compare(fromColumns(file.buffer), module) !== 0) throw new Error("the columns do not give their module back");
  return file;
}

/**
 * @param {Uint8Array} module
 * @returns {ArrayLike<number>[]}
 */
function columnsOf(module) {
  const columns = Array.from({ length: AFTER }, () => []);
  const code = sections(module).find(({ id }) => id === CODE).part;
  code.number();
  [columns[BEFORE], columns[AFTER]] = [module.subarray(0, code.at), module.subarray(code.end)];
  let firstVariable;
  const taking = (read) => (column) => {
    const [from, value] = [code.at, read()];
    if (column === VARIABLE) firstVariable ??= value;
    for (let at = from; at < code.at; at++) columns[column].push(module[at]);
    return value;
  };
  const instruction = () => {
    const byte = code.byte();
    const getsFirst = byte === GET && firstVariable < 128 && module[code.at] === firstVariable;
    if (getsFirst) code.byte();
    columns[INSTRUCTION].push(getsFirst ? GET_FIRST : byte === I32 ? kindOfConstant(new Reader(module, code.at)) : byte);
    return columns[INSTRUCTION].at(-1);
  };
  while (code.more) {
    // The size of a function follows from its code.
    code.number();
    firstVariable = undefined;
    walkCode(instruction, taking(() => code.number()), taking(() => code.byte()));
  }
  [columns[INSTRUCTION], columns[PAIRS]] = withPairs(Uint8Array.from(columns[INSTRUCTION]));
  return columns;
}

/**
 * Replaces the most frequent pair of bytes by an unused byte, again and again. Returns the shorter column and its pairs.
 * @param {Uint8Array} column
 * @returns {[Uint8Array, number[]]}
 */
function withPairs(column) {
  const pairs = [];
  for (const free of [...Array(256).keys()].filter((byte) => !column.includes(byte)).slice(0, MOST_PAIRS)) {
    const counts = new Int32Array(2 ** 16);
    for (let at = 1; at < column.length; at++) counts[(column[at - 1] << 8) | column[at]]++;
    const most = counts.reduce((best, count, pair) => (count > counts[best] ? pair : best), 0);
    if (counts[most] < 2) break;
    const [left, right] = [most >> 8, most & 255];
    let length = 0;
    for (let at = 0; at < column.length; at++) {
      const isPair = column[at] === left && column[at + 1] === right;
      column[length++] = isPair ? free : column[at];
      if (isPair) at++;
    }
    column = column.subarray(0, length);
    pairs.push(free, left, right);
  }
  return [column, pairs];
}

/**
 * Returns the code that stands for `i32.const` before the next number of a reader.
 * @param {Reader} code
 * @returns {number}
 */
function kindOfConstant(code) {
  const value = code.signed();
  if (value >= FIRST_ADDRESS && value <= LAST_ADDRESS) return I32_ADDRESS;
  return code.byte() === I32_ADD ? I32_OFFSET : I32;
}

/**
 * @param {number} length the length of the module
 * @param {ArrayLike<number>[]} columns
 * @returns {Uint8Array}
 */
function fileOf(length, columns) {
  const places = [COLUMNS_AT + 4 * (1 + columns.length)];
  for (const column of columns) places.push(places.at(-1) + column.length);
  const file = new Uint8Array(places.pop());
  // The eight bytes that start each module, and a custom section without a name, whose size takes four bytes.
  const size = file.length - 13;
  file.set([...columns[BEFORE].slice(0, 8), 0, size | 128, (size >> 7) | 128, (size >> 14) | 128, size >> 21]);
  new Int32Array(file.buffer, COLUMNS_AT, 1 + columns.length).set([length, ...places]);
  columns.forEach((column, n) => file.set(column, places[n]));
  return file;
}
