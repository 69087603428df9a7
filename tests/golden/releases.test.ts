/** Runs `releases/script.sh` on each release whose real control plane was recorded running it. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { minorOf } from '../../src/lib/kubernetes/releases.ts';
import { Player } from '../../src/session/player.ts';
import { knownDifferences } from './releases/known-differences.ts';
import { normalise } from './releases/normalise.ts';
import { descriptions } from '../../src/cli/descriptions.ts';

const folder = path.join(import.meta.dirname, 'releases');
const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8');

const commands = [...read('script.sh').matchAll(/^echo "#### \d+"\n(.*)/gm)].map(
  ([, command = '']) => command,
);
const recorded = readdirSync(folder).flatMap((name) => /^real-(.*)\.txt$/.exec(name)?.[1] ?? []);

function play(minor: string): string[] {
  const player = new Player({
    world: `three-nodes@${minor}`,
    seed: 1,
    epoch: 1_767_600_000_000,
    descriptions,
  });
  for (const name of readdirSync(path.join(folder, 'manifests')))
    player.write(name, read(`manifests/${name}`));
  return commands.map((command) => player.command('console', `${command}; echo "rc=$?"`));
}

describe.each(recorded)('a real %s control plane', (version) => {
  const minor = minorOf(version);
  const real = read(`real-${version}.txt`)
    .split(/^#### \d+\n/m)
    .slice(1);
  let ours: string[] = [];
  beforeAll(() => {
    ours = play(minor);
  }, 120_000);

  test.each([...commands.entries()])('prints the same in case %i: %s', (index) => {
    const texts = { real: normalise(real[index] ?? ''), ours: normalise(ours[index] ?? '') };
    for (const { cases, only = minor, side, from, to, reason } of knownDifferences) {
      if (only !== minor || !cases.includes(index)) continue;
      const edited = texts[side].replace(from, to);
      expect(edited, `no longer differs: ${reason}`).not.toBe(texts[side]);
      texts[side] = edited;
    }
    expect(texts.ours).toBe(texts.real);
  });
});
