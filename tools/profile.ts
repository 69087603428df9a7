/**
 * `npm run profile -- boot|replay|idle` profiles what `kubarium bench` times, and adds up the
 * samples by activity. No single function is large enough to show in an ordinary profile.
 */
import type { Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import { hourCommands, pauseSeconds } from '../src/cli/bench/hour-script.ts';
import { definitionOf } from '../src/cli/bench/worlds.ts';
import { HeadlessEngine } from '../src/session/headless-engine.ts';
import { defaultEpoch } from '../src/world/definition.ts';
import { mainTerminal } from '../src/world/inputs/input-handler.ts';

/**
 * A sample belongs to the innermost function whose file matches, and to the first row that matches it.
 * So general code, such as the parsing of a time, counts for its caller.
 */
const activities: readonly (readonly [name: string, files: RegExp])[] = [
  ['managed fields', /api\/(managed-fields|field-sets|field-walk)|apiserver\/field-history/],
  ['decoding, patching and copying objects', /api\/(decode|freeze|patch\/)|apiserver\/read-body/],
  [
    'validation and admission',
    /api\/validation\/|-validation|validate|apiserver\/(admission|valid)/,
  ],
  ['authentication and authorization', /apiserver\/(authe|autho|rbac|node-autho|tls)/],
  [
    'watches and informers',
    /apiserver\/(cacher|watch)|etcd\/watches|client\/(informer|reflector|store)/,
  ],
  ['discovery', /discovery/],
  ['the rest of the API server', /k8s\/apiserver\//],
  ['etcd', /k8s\/etcd\//],
  ['API clients', /k8s\/client\/(api-|in-flight)/],
  ["Kubernetes' garbage collector", /garbage-collector\//],
  [
    'controllers, scheduler and kube-proxy',
    /k8s\/(controllers|scheduler|kube-proxy|client\/(controller|work|leader))/,
  ],
  ['the kubelet and the container runtime', /k8s\/kubelet\/|host\/runtime\//],
  ['file systems', /host\/(files\/|file)/],
  ['the network', /host\/net\//],
  [
    'kubectl, the shell and other programs',
    /src\/(programs|shell|images|k8s\/(coredns|flannel))\//,
  ],
  ['hashing, and reading the trace', /kernel\/(hash|fnv)|src\/(trace|session\/migration)\//],
  ['the event queue and statecharts', /kernel\/(queue|shard|site|chart|actor)/],
];

const definition = definitionOf('three-nodes');
const hourMs = 3_600_000;

function play(commands: readonly string[], ms: number): void {
  const inputs = commands.map((text, i) => ({
    at: definition.openAt + (i + 1) * pauseSeconds * 1_000,
    input: { type: 'line', terminal: mainTerminal, text } as const,
  }));
  const options = { definition, seed: 1, epoch: defaultEpoch, inputs };
  new HeadlessEngine(options).advance(definition.openAt + ms);
}

const workloads: Readonly<Record<string, () => void>> = {
  boot: () => Array.from({ length: 5 }).forEach(() => play([], 0)),
  replay: () => play(hourCommands(), hourMs),
  idle: () => play([], hourMs),
};

/** Returns the number of samples of each activity. */
function countSamples({ nodes }: Profiler.Profile): Map<string, number> {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const counts = new Map<string, number>();
  const visit = (node: Profiler.ProfileNode | undefined, callers: string): void => {
    if (node === undefined) return;
    const { functionName, url } = node.callFrame;
    const name =
      functionName === '(garbage collector)'
        ? "JavaScript's garbage collector"
        : (activities.find(([, files]) => files.test(url))?.[0] ?? callers);
    counts.set(name, (counts.get(name) ?? 0) + (node.hitCount ?? 0));
    for (const id of node.children ?? []) visit(byId.get(id), name);
  };
  visit(nodes[0], 'other');
  return counts;
}

const workload = workloads[process.argv[2] ?? ''];
if (workload === undefined) {
  console.error(`usage: npm run profile -- ${Object.keys(workloads).join('|')}`);
  process.exit(2);
}
const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.setSamplingInterval', { interval: 250 });
await session.post('Profiler.start');
workload();
const { profile } = await session.post('Profiler.stop');
const counts = [...countSamples(profile)].sort((a, b) => b[1] - a[1]);
const total = counts.reduce((sum, [, count]) => sum + count, 0);
for (const [name, count] of counts)
  console.log(`${((100 * count) / total).toFixed(1).padStart(5)}%  ${name}`);
console.log(`${((profile.endTime - profile.startTime) / 1e6).toFixed(1)} s in all`);
