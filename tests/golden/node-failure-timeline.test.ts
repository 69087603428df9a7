/**
 * Compares a node failure, second by second, with `node-failure-timeline.txt`. That file was
 * recorded from a real 1.25 control plane, with a fake kubelet that removed evicted Pods.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { createCluster } from '../../src/library/index.ts';
import type { Cluster } from '../../src/library/kubarium.d.ts';

const recorded = readFileSync(path.join(import.meta.dirname, 'node-failure-timeline.txt'), 'utf8');

/** The node monitor grace period is 40 s up to 1.31 and 50 s since 1.32. */
const longerGrace = 10;
/** Tolerance in seconds: heartbeats come every 10 s, and the controller checks every 5 s. */
const slack = 10;

/** Seconds between the node's death and each line of the recording: `+43s NotReady taints=…`. */
const theirs = [...recorded.matchAll(/^\+(\d+)s (\w+) taints=(.*?) *ready=(\S+?)\/(\w+)/gm)].map(
  ([, at, status, taints, ready]) => ({ at: Number(at), status, taints, ready }),
);

interface Observation {
  readonly at: number;
  readonly text: string;
}

/** Returns the node's taints, Ready condition and Pod count at each second when they change. */
async function watch(cluster: Cluster, seconds: number): Promise<Observation[]> {
  const observations: Observation[] = [];
  const start = await cluster.now();
  for (let at = 0; at <= seconds; at += 1) {
    await cluster.advance(start + at * 1_000 - (await cluster.now()));
    const text = await readNodeState(cluster);
    if (text !== observations.at(-1)?.text) observations.push({ at, text });
  }
  return observations;
}

async function readNodeState(cluster: Cluster): Promise<string> {
  const ask = async (line: string): Promise<string> => (await cluster.run(line)).stdout.trim();
  const node = await ask(
    `kubectl get node worker-2 -o jsonpath='{.spec.taints[*].key}:{.spec.taints[*].effect} ` +
      `{.status.conditions[?(@.type=="Ready")].status}/{.status.conditions[?(@.type=="Ready")].reason}'`,
  );
  return `${node} ${await ask('kubectl get pods -n nr --no-headers | wc -l')}`;
}

describe('a failed node', async () => {
  const cluster = await createCluster();
  await cluster.run(
    'kubectl create ns nr; kubectl create deployment web -n nr --image=nginx --replicas=4',
  );
  await cluster.advance(40_000);
  await cluster.fault({ do: 'power-off', machine: 'worker-2' });
  const observations = await watch(cluster, 375);
  const times = observations.map(({ at }) => at);

  it('changes status and taints in the recorded order', () => {
    expect(observations.map(({ text }) => text)).toEqual([
      ': True/KubeletReady 4',
      // 1.25 adds the same two taints, five seconds apart.
      expect.stringMatching(
        /^node\.kubernetes\.io\/unreachable:NoSchedule Unknown\/NodeStatusUnknown 4$/,
      ),
      expect.stringMatching(
        /^node\.kubernetes\.io\/unreachable node\.kubernetes\.io\/unreachable:(NoSchedule NoExecute|NoExecute NoSchedule) Unknown\/NodeStatusUnknown 4$/,
      ),
      expect.stringMatching(/ Unknown\/NodeStatusUnknown 6$/),
    ]);
    expect(theirs.map(({ status }) => status)).toEqual([
      'Ready',
      'NotReady',
      'NotReady',
      'NotReady',
    ]);
  });

  it.each([
    [1, 'NotReady and NoSchedule'],
    [2, 'NoExecute'],
    [3, 'the Pods are evicted'],
  ])('reaches step %i (%s) at the recorded time', (step) => {
    const expected = (theirs[step]?.at ?? 0) + longerGrace;
    expect(Math.abs((times[step] ?? Infinity) - expected)).toBeLessThanOrEqual(slack);
  });

  it('waits five minutes between NoExecute and the eviction', () => {
    const [, , noExecute = 0, evicted = 0] = times;
    expect(evicted - noExecute).toBeGreaterThanOrEqual(299);
    expect(evicted - noExecute).toBeLessThanOrEqual(302);
  });

  it('produces the recorded events', async () => {
    const { stdout } = await cluster.run(
      'kubectl get events -n nr --no-headers -o custom-columns=T:.type,R:.reason,K:.involvedObject.kind,M:.message',
    );
    const events = new Set(stdout.split('\n').map(normaliseLine));
    const lines = recorded
      .slice(
        recorded.indexOf('EVENTS'),
        recorded.indexOf('LAST SEEN   TYPE     REASON           OBJECT     MESSAGE'),
      )
      .split('\n')
      .slice(2)
      .filter((line) => line !== '');
    const expected = lines.map((line) => {
      const [, type, reason, object = '', ...message] = line.split(/ {2,}/);
      const kind = { pod: 'Pod', replicaset: 'ReplicaSet', deployment: 'Deployment' }[
        object.slice(0, object.indexOf('/'))
      ];
      const text = message.join(' ').replace(/(Scaled up replica set \S+) to 4/, '$1 from 0 to 4');
      return normaliseLine(`${type} ${reason} ${kind} ${text}`);
    });
    for (const line of expected) expect([...events]).toContain(line);
  });

  it('keeps its Pods Terminating, because no kubelet can stop them', async () => {
    const { stdout } = await cluster.run('kubectl get pods -n nr -o wide --no-headers');
    const rows = stdout
      .trim()
      .split('\n')
      .map((row) => row.split(/ {2,}/));
    expect(rows.map(([, , status, , , , node]) => `${status} on ${node}`).sort()).toEqual([
      'Running on worker-1',
      'Running on worker-1',
      'Running on worker-1',
      'Running on worker-1',
      'Terminating on worker-2',
      'Terminating on worker-2',
    ]);
  });

  it('has the recorded `kubectl describe` output', async () => {
    const { stdout } = await cluster.run('kubectl describe node worker-2');
    const part = (text: string): string[] =>
      text
        .slice(text.indexOf('Taints:'), text.indexOf('Addresses:'))
        .split('\n')
        .map(normaliseLine)
        // The recorded cluster had no network plugin.
        .filter((line) => !line.includes('NetworkUnavailable'));
    expect(part(stdout)).toEqual(part(recorded.slice(recorded.lastIndexOf('Taints: '))));
  });
});

/** Removes random names and times from a line. */
const normaliseLine = (line: string): string =>
  line
    .replace(/\bw([12])\b/g, 'worker-$1')
    .replace(/worker-[12]/g, 'worker')
    .replace(/web-[a-z0-9]+(-[a-z0-9]{5})?/g, 'web')
    .replace(/\w{3}, \d\d \w{3} \d{4} [\d:]{8} \+0000/g, 'DATE')
    .replace(/\s+/g, ' ')
    .replace(/ ?-[- ]*$/, '')
    .trim();
