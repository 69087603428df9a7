/** Reads and writes the parts of WebAssembly's binary format that QuickJS's build uses. */

// oxfmt-ignore
export const op = {
  unreachable: 0x00, block: 0x02, loop: 0x03, if: 0x04, end: 0x0b, brTable: 0x0e, return: 0x0f,
  call: 0x10, callIndirect: 0x11, drop: 0x1a, localGet: 0x20, globalGet: 0x23, globalSet: 0x24,
  load: 0x28, store: 0x36, memorySize: 0x3f, const: 0x41, const64: 0x42, float: 0x43, double: 0x44,
  isZero: 0x45, lessThan: 0x48, add: 0x6a, subtract: 0x6b, and: 0x71, shiftRight: 0x76,
  prefix: 0xfc, memoryCopy: 0xfc0a, memoryFill: 0xfc0b,
};
export const types = { none: 0x40, i32: 0x7f, i64: 0x7e, function: 0x70 };
export const kinds = { function: 0, memory: 2, global: 3 };

const header = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const sectionNames =
  'custom type import function table memory global export start element code data count'.split(' ');

/** Encodes an integer as signed LEB128. A positive one is also valid as unsigned. */
export const integer = (value) =>
  value >= -64 && value < 64 ? [value & 127] : [(value & 127) | 128, ...integer(value >> 7)];

/** Encodes a list with its length. */
export const vector = (items) => [integer(items.length), items].flat(Infinity);
export const name = (text) => vector([...Buffer.from(text)]);

/** The ranges of known opcodes, each with the number of integers that follow the opcode. */
// oxfmt-ignore
const immediates = [
  [0x02, 0x04, 1], [0x0c, 0x0d, 1], [0x10, 0x10, 1], [0x11, 0x11, 2], [0x20, 0x26, 1], [0x28, 0x3e, 2],
  [0x3f, 0x42, 1], [op.memoryCopy, op.memoryCopy, 2], [op.memoryFill, op.memoryFill, 1],
  [0x00, 0x01, 0], [0x05, 0x05, 0], [0x0b, 0x0b, 0], [0x0f, 0x0f, 0], [0x1a, 0x1b, 0], [0x45, 0xc4, 0],
  [0xfc00, 0xfc07, 0],
  // A list of labels or a float follows too.
  [op.brTable, op.brTable, 1], [op.float, op.double, 0],
];

function integerCountOf(code) {
  const range = immediates.find(([from, to]) => code >= from && code <= to);
  if (range !== undefined) return range[2];
  throw new Error(
    `Unknown opcode 0x${code.toString(16)}. Add it to \`immediates\` in build/node/wasm-format.mjs.`,
  );
}

export class Reader {
  offset = 0;

  /** @param {number[]} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  get isDone() {
    return this.offset >= this.bytes.length;
  }

  /** Moves past some bytes. Returns the offset of the first. */
  skip(length) {
    this.offset += length;
    if (this.offset > this.bytes.length) throw new Error('The WebAssembly data ends too early.');
    return this.offset - length;
  }

  byte() {
    return this.bytes[this.skip(1)];
  }

  /** Reads an unsigned LEB128. */
  integer() {
    const byte = this.byte();
    return byte < 128 ? byte : byte - 128 + 128 * this.integer();
  }

  /** Reads bytes that follow their length. */
  sized() {
    const start = this.skip(this.integer());
    return this.bytes.slice(start, this.offset);
  }

  name() {
    return Buffer.from(this.sized()).toString('latin1');
  }

  vector(readItem) {
    return Array.from({ length: this.integer() }, (_, index) => readItem(this, index));
  }

  /** Returns an instruction's opcode, its last integer and its bytes. */
  instruction() {
    const start = this.offset;
    const first = this.byte();
    const code = first === op.prefix ? first * 256 + this.byte() : first;
    if (code === op.float || code === op.double) this.skip(code === op.float ? 4 : 8);
    let count = integerCountOf(code);
    if (code === op.brTable) count += this.integer();
    let value;
    for (; count > 0; count -= 1) value = this.integer();
    return { code, value, bytes: this.bytes.slice(start, this.offset) };
  }
}

/** A module as its sections, by name. */
export class WasmModule {
  sections = new Map();

  constructor(binary) {
    if (header.some((byte, index) => binary[index] !== byte))
      throw new Error('The file is not a WebAssembly module of version 1.');
    const reader = new Reader([...binary.subarray(header.length)]);
    while (!reader.isDone) {
      const id = reader.byte();
      if (id >= sectionNames.length)
        throw new Error(
          `Unknown section ${id}. Add it to \`sectionNames\` in build/node/wasm-format.mjs.`,
        );
      this.sections.set(sectionNames[id], reader.sized());
    }
  }

  readerOf(section) {
    if (!this.sections.has(section)) throw new Error(`The module has no ${section} section.`);
    return new Reader(this.sections.get(section));
  }

  read(section, readItem) {
    return this.readerOf(section).vector(readItem);
  }

  /** Replaces each item of a section by the bytes that `change` returns for it. */
  map(section, change) {
    this.sections.set(section, vector(this.read(section, change)));
  }

  /** Adds an item to a section. Returns its index there. */
  append(section, ...item) {
    const reader = this.readerOf(section);
    const count = reader.integer();
    const items = [integer(count + 1), reader.bytes.slice(reader.offset), item];
    this.sections.set(section, items.flat(Infinity));
    return count;
  }

  toBinary() {
    const parts = [...this.sections].map(([id, all]) => [sectionNames.indexOf(id), vector(all)]);
    return Uint8Array.from([header, parts].flat(Infinity));
  }
}
