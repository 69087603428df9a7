/** The picture `fit` against the scheduler. The tests share one world. */
import { expect, test } from 'vitest';
import type { Pod } from '../../src/api/types.gen.ts';
import { SeededRandom } from '../../src/kernel/random.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { printForm } from './print-form.ts';

const cluster = new DiagramHarness();
const workers = ['worker-1', 'worker-2'];
const allFields = ['labels', 'taints', 'anti-affinity', 'requests', 'memory'];

const podOf = (name: string, spec: object, requests = {}, metadata = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...metadata },
  spec: {
    terminationGracePeriodSeconds: 0,
    containers: [{ name: 'c', image: 'nginx', resources: { requests } }],
    ...spec,
  },
});

function create(...items: object[]): void {
  cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  cluster.advance(3_000);
}

const awayFromWeb = (more: object): object => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        {
          labelSelector: { matchLabels: { app: 'web' } },
          topologyKey: 'kubernetes.io/hostname',
          ...more,
        },
      ],
    },
  },
});

/** Returns the picture's line for each worker. */
async function linesOf(name: string, fields: readonly string[]): Promise<string[]> {
  const request = { of: [`Pod/${name}`], path: 'fit', since: cluster.engine.now };
  const printed = await printForm(cluster, 'placement', {
    ...request,
    fields: [...fields, 'verdicts'],
  });
  return workers.map((node) => new RegExp(`^node ${node}.*`, 'm').exec(printed)?.[0] ?? '');
}

test('a cordon that the Pod tolerates is not the reason', async () => {
  cluster.run('kubectl cordon worker-1 worker-2');
  create(podOf('huge', { tolerations: [{ operator: 'Exists' }] }, { memory: '100Gi' }));
  for (const line of await linesOf('huge', []))
    expect(line).toMatch(/cordoned tolerated ✓.*Insufficient memory ✗/);
  cluster.run('kubectl uncordon worker-1 worker-2', 'kubectl delete pod huge');
});

test('anti-affinity counts the Pods of the namespaces that it selects', async () => {
  cluster.run('kubectl create namespace other');
  const metadata = { namespace: 'other', labels: { app: 'web' } };
  create(...workers.map((nodeName) => podOf(nodeName, { nodeName }, {}, metadata)));
  create(podOf('shy', awayFromWeb({ namespaceSelector: {} })));
  for (const line of await linesOf('shy', ['anti-affinity'])) {
    expect(line).toMatch(/has a Pod with app=web ✗/);
    expect(line).not.toMatch(/✓|InterPodAffinity/);
  }
  cluster.run('kubectl delete pod shy', 'kubectl delete pod worker-2 -n other');
});

const crossOf: Readonly<Record<string, RegExp>> = {
  NodeUnschedulable: /cordoned ✗/,
  TaintToleration: /(not tolerated|cordoned) ✗/,
  NodeAffinity: /(disk=\w+|no disk label) ✗/,
  NodeResourcesFit: /< \w+ ✗/,
  InterPodAffinity: /app=web ✗/,
};

test('random Pods have a cross for each filter that failed, and for no other', async () => {
  const random = new SeededRandom(1, 'pods');
  const pick = <T>(...options: T[]): T => options[random.below(options.length)] as T;
  const seen = new Set<string>();
  for (const change of [
    'label node worker-1 disk=ssd',
    'taint node worker-2 team=data:NoSchedule',
    'cordon worker-1',
  ]) {
    cluster.run(`kubectl ${change}`);
    for (let count = 0; count < 10; count++) {
      const spec = {
        ...pick({}, {}, { nodeSelector: { disk: pick('ssd', 'hdd') } }),
        ...pick({}, awayFromWeb(pick({}, { namespaceSelector: {} }, { namespaces: ['other'] }))),
        tolerations: pick(
          [],
          [],
          [{ key: pick('team', 'node.kubernetes.io/unschedulable'), operator: 'Exists' }],
        ),
      };
      create(podOf('random', spec, { cpu: pick('0', '1', '3'), memory: pick('0', '1Gi', '99Gi') }));
      const { observer } = cluster.engine;
      const pod = observer.cluster.find<Pod>('Pod', 'random', 'default') as Pod;
      const { rejected = [], reports } = observer.decisionOf(pod)?.table ?? {};
      for (const [index, line] of (await linesOf('random', allFields)).entries()) {
        const refusal = rejected.find(({ node }) => node === workers[index]);
        if (refusal === undefined) expect(line).not.toContain('✗');
        if (pod.spec.nodeName) continue;
        const failures = reports?.find(({ node }) => node === workers[index])?.failures ?? [];
        expect(failures[0]).toEqual({ plugin: refusal?.plugin, reasons: refusal?.reasons });
        let rest = line;
        for (const { plugin } of failures) {
          seen.add(plugin);
          expect(line).toMatch(crossOf[plugin] as RegExp);
          rest = rest.replaceAll(new RegExp(crossOf[plugin] as RegExp, 'g'), '');
        }
        expect(rest).not.toContain('✗');
      }
      cluster.run('kubectl delete pod random');
    }
  }
  expect([...seen].toSorted()).toEqual(Object.keys(crossOf).toSorted());
});

test('the chosen node has the highest of the recorded scores', async () => {
  const fresh = new DiagramHarness();
  const busy = podOf('busy', { nodeName: 'worker-1' }, { cpu: '1' });
  for (const pod of [busy, podOf('scored', {}, { cpu: '100m' })]) {
    fresh.apply(JSON.stringify(pod));
    fresh.advance(3_000);
  }
  const request = { of: ['Pod/scored'], path: 'fit', since: 0, fields: ['scores'] };
  const printed = await printForm(fresh, 'placement', request);
  expect(printed).toMatch(/^node worker-1.*score \d+(?!.*highest)/m);
  expect(printed).toMatch(/^node worker-2.*score \d+ highest/m);
});
