import { expect, it } from 'vitest';
import { readEngineFiles } from '../../build/node/instrument-engine.mjs';
import {
  integer,
  kinds,
  name,
  op,
  Reader,
  types,
  vector,
  WasmModule,
} from '../../build/node/wasm-format.mjs';

const bytesOf = (hex: string) => [...Buffer.from(hex.replaceAll(' ', ''), 'hex')];
const moduleOf = (hex: string) => new WasmModule(Uint8Array.from(bytesOf(hex)));
const header = '0061736d 01000000';

it.each([
  [0, '00'],
  [63, '3f'],
  [64, 'c000'],
  [-64, '40'],
  [-65, 'bf7f'],
  [16_384, '808001'],
])('encodes %i as %s', (value, hex) => expect(integer(value)).toEqual(bytesOf(hex)));

it.each([
  ['7f', 127],
  ['c000', 64],
  ['ffffffff0f', 2 ** 32 - 1],
])('reads %s as %i', (hex, value) => expect(new Reader(bytesOf(hex)).integer()).toBe(value));

it.each([
  ['i32.add', '6a', op.add, undefined],
  ['loop', '03 40', op.loop, types.none],
  ['br_table', '0e 02 00 01 05', op.brTable, 5],
  ['call_indirect', '11 8001 00', op.callIndirect, 0],
  ['i32.load', '28 02 8001', op.load, 128],
  ['i32.const', '41 808001', op.const, 16_384],
  ['f32.const', '43 0000803f', op.float, undefined],
  ['f64.const', '44 000000000000f03f', op.double, undefined],
  ['i32.trunc_sat_f64_s', 'fc02', 0xfc02, undefined],
  ['memory.copy', 'fc0a 00 00', op.memoryCopy, 0],
  ['memory.fill', 'fc0b 00', op.memoryFill, 0],
])('reads %s up to the next instruction', (_, hex, code, value) => {
  expect(new Reader(bytesOf(`${hex} 0b`)).instruction()).toEqual({
    code,
    value,
    bytes: bytesOf(hex),
  });
});

it.each(['12', '1c', '1f', 'c5', 'd0', 'fc08', 'fc0c', 'fd', 'fe'])(
  'refuses the opcode %s',
  (hex) => {
    expect(() => new Reader(bytesOf(`${hex} 00 00`)).instruction()).toThrow(
      `Unknown opcode 0x${hex}. Add it to`,
    );
  },
);

it.each(['', '41 80', '44 0000'])('refuses the incomplete instruction "%s"', (hex) => {
  expect(() => new Reader(bytesOf(hex)).instruction()).toThrow('ends too early');
});

it.each([
  ['', 'not a WebAssembly module'],
  ['0061736d 02000000', 'of version 1'],
  [`${header} 0d 01 00`, 'Unknown section 13'],
  [`${header} 01 05 00`, 'ends too early'],
  [header, 'no code section'],
])('refuses the module "%s": %s', (hex, message) => {
  expect(() => moduleOf(hex).readerOf('code')).toThrow(message);
});

it('writes added and replaced items so that they run', () => {
  const module = moduleOf(`${header} 010100 030100 070100 0a0100`);
  module.append('type', 0x60, vector([]), vector([types.i32]));
  for (const value of [7, -1000]) {
    const index = module.append('function', 0);
    module.append('code', vector([0, op.const, ...integer(value), op.end]));
    module.append('export', name(`f${index}`), kinds.function, index);
  }
  module.map('export', (one) => [name(one.name().toUpperCase()), one.byte(), one.byte()]);
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(module.toBinary()));
  expect([exports.F0(), exports.F1()]).toEqual([7, -1000]);
});

it("writes QuickJS's sections as a valid module", () => {
  expect(WebAssembly.validate(new WasmModule(readEngineFiles().binary).toBinary())).toBe(true);
});
