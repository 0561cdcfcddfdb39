// Reads the sections and numbers of a WebAssembly module.

export const CODE = 10;

/** Reads the numbers and texts of a module in their order. */
export class Reader {
  constructor(bytes, at = 0, end = bytes.length) {
    Object.assign(this, { bytes, at, end });
  }
  get more() {
    return this.at < this.end;
  }
  byte() {
    return this.bytes[this.at++];
  }
  /** A number in LEB128, of at most 32 bits. */
  number() {
    let result = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte();
      result |= (byte & 127) << shift;
      if (byte < 128) return result >>> 0;
    }
  }
  /** A signed one. */
  signed() {
    let result = 0;
    for (let shift = 0; ; ) {
      const byte = this.byte();
      if (shift < 32) result |= (byte & 127) << shift;
      shift += 7;
      if (byte < 128) return shift < 32 && byte & 64 ? result | (-1 << shift) : result;
    }
  }
  /** A part of its own, of a length that stands before it. */
  part() {
    const length = this.number();
    this.at += length;
    return new Reader(this.bytes, this.at - length, this.at);
  }
}

/** Returns the sections of a module. */
export function sections(bytes) {
  const reader = new Reader(bytes, 8);
  const found = [];
  while (reader.more) found.push({ id: reader.byte(), part: reader.part() });
  return found;
}
