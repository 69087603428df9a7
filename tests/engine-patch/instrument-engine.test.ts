import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { instrumentEngine, readEngineFiles } from '../../build/node/instrument-engine.mjs';
import { kinds, name, op, types, vector, WasmModule } from '../../build/node/wasm-format.mjs';

const files = readEngineFiles();
const digestOf = (content: string | Uint8Array) =>
  createHash('sha256').update(content).digest('hex');

// Steps become simulated time, so another binary can change stored histories.
it('makes the binary of release 1.1.0', () => {
  expect(digestOf(instrumentEngine())).toBe(
    '0f31a8f58561b00fd51ca00d87a321a372f0ad609d50f3d12ea592f32d30e32c',
  );
});

it.each(['binary', 'loader'] as const)('refuses another %s, and says what to do', (file) => {
  const changed = files[file].slice(0, -1);
  expect(() => instrumentEngine({ ...files, [file]: changed })).toThrow(
    new RegExp(`the ${file} of .* SHA-256 ${digestOf(changed)}, not .*npm ci.*"Update QuickJS"`),
  );
});

describe('with updated digests', () => {
  const patch = (binary: Uint8Array, loader: string) =>
    instrumentEngine({ binary, loader }, { binary: digestOf(binary), loader: digestOf(loader) });
  const importOf = (short: string, kind: number) => [name('a'), name(short), kind, 0];
  const global = [types.i32, 1, op.const, 0, op.end];

  it.each([
    ['the import "z" is unknown', 'import', [importOf('z', kinds.function)]],
    ['the import "b" has the unexpected kind 3', 'import', [importOf('b', kinds.global)]],
    ['lacks the imports a, g, h', 'import', [importOf('f', kinds.function)]],
    ['lacks the string "    at %s"', 'data', []],
    ['0 functions use the string', 'code', [vector([0, op.end])]],
    ['Unknown opcode 0x12', 'code', [vector([0, 0x12, 0, op.end])]],
    ['has 2 globals', 'global', [global, global]],
  ])('refuses a binary: %s', (message, section, items) => {
    const module = new WasmModule(files.binary);
    module.sections.set(section, vector(items));
    expect(() => patch(module.toBinary(), files.loader)).toThrow(message);
  });

  it.each([
    ['b.', 'x.', 'the loader has no match for /\\._'],
    ['onRuntimeInitialized', 'onReady', /no match for .*onRuntimeInitialized/],
    ['_malloc=b.', '_malloc=b.other', 'lacks the exports malloc.'],
  ])('refuses a loader in which %s became %s', (from, to, message) => {
    expect(() => patch(files.binary, files.loader.replaceAll(from, to))).toThrow(message);
  });
});
