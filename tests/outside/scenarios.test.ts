/**
 * Runs 118 commands that were recorded on a real cluster. The differences are listed in
 * `scenarios/differences.txt` (REWRITE=1 updates it), each with its reason in `reasons.ts`.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { unifiedDiff } from '../../src/lib/diff/unified-diff.ts';
import { createCluster } from '../../src/library/index.ts';
import type { Cluster } from '../../src/library/kubarium.d.ts';
import { isRewriting } from '../rewriting.ts';
import { comparable, type Transcript, transcriptsOf } from './scenario-text.ts';
import { reasonOf } from './scenarios/reasons.ts';
import { pathOf } from './recordings.ts';

const folder = path.join(import.meta.dirname, 'scenarios');
const recorded = transcriptsOf(readFileSync(pathOf('scenarios.txt'), 'utf8'));

/** Images that the simulated registries lack. The pause image is enough to replace them. */
const absent =
  /(image: "?)(us-docker\S+gb-frontend:v5|registry\.istio\S+|us-central1\S+|quay\.io\/fluentd\S+)("?)/g;

/** Returns a manifest with missing images replaced, and without the probes that would then fail. */
function runnable(text: string): string {
  const isProbed = text.includes('online-boutique-ci');
  const images = text
    .replace(/busybox:\S+@sha256:\w+/g, 'busybox:1.28')
    .replace(absent, '$1registry.k8s.io/pause:3.10$3');
  return isProbed ? images.replaceAll(/^( +)(readiness|liveness)Probe:\n(\1 .*\n)+/gm, '') : images;
}

/** The seconds to wait after commands whose effects take time. */
const settling: readonly (readonly [RegExp, number])[] = [
  [/apply .*job\.yaml/, 60],
  [/^kubectl (autoscale|taint|delete deploy)/, 20],
  [/^kubectl (apply|create|scale|uncordon|run)/, 8],
];

async function play(cluster: Cluster, { command }: Transcript): Promise<Transcript> {
  const line = command
    .replace(/\bw([12])\b/g, 'worker-$1')
    .replace(/--overrides=(\S+)/, "--overrides='$1'");
  const { stdout, stderr, code } = await cluster.run(line);
  await cluster.advance(1_000 * (settling.find(([pattern]) => pattern.test(command))?.[1] ?? 0));
  return { command, code, output: (stdout + stderr).trimEnd() };
}

async function differences(): Promise<Map<string, string>> {
  // The commands were recorded with kubectl 1.33.
  const cluster = await createCluster({ world: 'three-nodes@1.33' });
  for (const name of readdirSync(pathOf('man'))) {
    await cluster.write(name, runnable(readFileSync(pathOf(`man/${name}`), 'utf8')));
  }
  for (const name of ['cert.pem', 'key.pem']) {
    await cluster.write(name, readFileSync(path.join(folder, name), 'utf8'));
  }
  const found = new Map<string, string>();
  for (const [i, theirs] of recorded.entries()) {
    const ours = await play(cluster, theirs);
    const text = (each: Transcript, isRecorded: boolean): string =>
      [`exit ${each.code}`, ...comparable(each.output, each.command, isRecorded), ''].join('\n');
    const diff = unifiedDiff(text(theirs, true), text(ours, false));
    if (diff !== '') found.set(`${i + 1}. ${theirs.command}`, diff);
  }
  return found;
}

describe('the recorded transcripts', async () => {
  const found = await differences();

  it('differ from our output only as listed in differences.txt', () => {
    const text = [...found]
      .map(([name, diff]) => `$ ${name}\n# ${reasonOf(name)}\n${diff}\n`)
      .join('');
    const file = path.join(folder, 'differences.txt');
    if (isRewriting()) writeFileSync(file, text);
    expect(text).toBe(readFileSync(file, 'utf8'));
  });

  it('contain all 118 commands', () => expect(recorded).toHaveLength(118));

  it.each(recorded.map(({ command }, i) => `${i + 1}. ${command}`))(
    '%s: matches, or has a reason for its difference',
    (name) => {
      expect(found.has(name) ? reasonOf(name) : 'equal').not.toBe('');
      expect(found.has(name) || reasonOf(name) === '').toBe(true);
    },
  );
});
