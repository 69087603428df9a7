/** A worker in Safari has a stack of 512 kB. A runaway recursion must end at the same depth there. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findBrowser } from '../../tools/browsers.mjs';
import { bundleAsScript } from '../in-chromium.ts';
import { play } from './deep-recursion.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubarium-stack-'));
const script = join(folder, 'play.js');
const jsc = findBrowser('jsc');
let expected: string;

beforeAll(async () => {
  const bundle = await bundleAsScript(resolve('tests/workers/deep-recursion.ts'));
  writeFileSync(script, `${bundle};console.log(loaded.play())`);
  expected = `${play()}\n`;
}, 120_000);
afterAll(() => rmSync(folder, { recursive: true }));

const outputOf = async (program: string, ...options: string[]): Promise<string> =>
  (await promisify(execFile)(program, [...options, script])).stdout;

it('every recursion throws, and a server with 20 layers still responds', () => {
  expect(expected.match(/throws at depth \d+ \w+/g)).toHaveLength(38);
  expect(expected.match(/nesting/g)).toHaveLength(3);
  expect(expected.match(/\{"layers":20\}/g)).toHaveLength(2);
});

it('V8 gives the same history with a stack of 384 kB', async () => {
  expect(await outputOf(process.execPath, '--stack-size=384')).toBe(expected);
}, 120_000);

it.runIf(jsc).each([
  ['its compilers', []],
  ['only its interpreter for WebAssembly', ['--useBBQJIT=false', '--useOMGJIT=false']],
])(
  'JavaScriptCore with %s gives the same history with a stack of 512 kB',
  async (_, options) => {
    expect(await outputOf(jsc!, '--maxPerThreadStackUsage=524288', ...options)).toBe(expected);
  },
  180_000,
);
