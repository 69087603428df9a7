/**
 * Our kubectl must print the same as the real one on the same cluster. By default it is compared
 * with a recording. `PARITY=live` runs the real kubectl (the case's version, or `PARITY_KUBECTL`),
 * `REWRITE=1` updates the recording, `PARITY_STATE` runs one case (`fresh`, `1.34/fresh`) or release
 * (`1.34`), and `PARITY_REPORT=FILE` appends every difference to a file.
 */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { type ParityCase, states } from './cases.ts';
import { type Comparison, compareLive, compareRecorded, writeRecord } from './compare.ts';
import { knownDifferences, knownDifferencesOf134, notedCommands } from './known-differences.ts';
import { isRewriting } from '../rewriting.ts';
import { shardOf } from '../shards.ts';
import { findKubectl } from './worlds.ts';
import { casesOf134 } from './release-cases.ts';

const { env } = process;
const versionOf = (state: ParityCase): string => env['PARITY_KUBECTL'] ?? state.kubectl ?? '1.33';
const isRecording = isRewriting();
const isLive = isRecording || env['PARITY'] === 'live';
const timeout = isLive ? 1_200_000 : 300_000;
const recordOf = ({ name }: ParityCase) => path.join(import.meta.dirname, 'golden', `${name}.txt`);

/** Returns the recording of `fresh` for the case `1.34/fresh`, and '' if there is none. */
function baseRecordOf(state: ParityCase): string {
  const base = states.find(({ name }) => state.name.endsWith(`/${name}`));
  return base === undefined ? '' : readFileSync(recordOf(base), 'utf8');
}

async function compare(state: ParityCase): Promise<readonly Comparison[]> {
  const base = baseRecordOf(state);
  if (!isLive) return compareRecorded(state, readFileSync(recordOf(state), 'utf8'), base);
  const version = versionOf(state);
  const binary = findKubectl(version);
  if (binary === undefined) throw new Error(`there is no kubectl.${version} beside kubectl`);
  const compared = await compareLive(state, binary);
  if (isRecording) {
    mkdirSync(path.dirname(recordOf(state)), { recursive: true });
    writeFileSync(recordOf(state), writeRecord(version, compared, base));
  }
  return compared;
}

const isKnown = ({ kubectl }: ParityCase, line: string): boolean =>
  knownDifferences.has(line) || (kubectl === '1.34' && knownDifferencesOf134.has(line));

function report(state: ParityCase, compared: readonly Comparison[]): void {
  const different = compared.filter(({ real, ours }) => real !== ours);
  console.log(`parity ${state.name}: ${compared.length - different.length}/${compared.length}`);
  const file = env['PARITY_REPORT'];
  if (file === undefined) return;
  const blocks = different.map(
    ({ line, real, ours }) =>
      `$ ${line}\n--- expected (real kubectl)\n${real}+++ got (console)\n${ours}\n`,
  );
  appendFileSync(file, `==== ${state.name}\n${blocks.join('\n')}`);
}

/** Defines the tests of one shard. */
export function testParity(testFile: string): void {
  const only = env['PARITY_STATE'];
  for (const state of shardOf(testFile, [...states, ...casesOf134])) {
    const skip = only !== undefined && !`${state.name}/`.startsWith(`${only}/`);
    test(`kubectl ${versionOf(state)}: ${state.name}`, { skip, timeout }, async () => {
      const compared = await compare(state);
      report(state, compared);
      for (const { line, real, ours } of compared) {
        if (real !== ours && isKnown(state, line)) continue;
        const own = notedCommands.has(line) ? ours.replace(/^kubarium: .*\n/m, '') : ours;
        expect(`$ ${line}\n${own}`).toBe(`$ ${line}\n${real}`);
      }
    });
  }
}
