/**
 * `kubectl top node` and `kubectl top pod`, which read from metrics-server. Follows kubectl
 * pkg/cmd/top and pkg/metricsutil (metrics_printer.go).
 *
 * Simplified (kubectl top): `--show-swap` always shows no use.
 */
import { amountOf } from '../../../api/kinds/pod/queries.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { quantityMillis } from '../../../api/quantity.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { hollowNodeKey } from '../../../host/fleet/fleet.ts';
import type { Process } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, commandGroup } from '../command.ts';
import type { Context } from '../context.ts';
import { discoveryAccept } from '../../../k8s/client/discovery.ts';
import { readDiscovery } from '../discovery.ts';
import { cmdError } from '../errors.ts';
import { topHelp } from '../help/top.ts';
import { usageError } from '../pairs.ts';
import { tableTabs, TabWriter } from '../../../lib/go/tab-writer.ts';
import { fieldAt } from '../pod-spec.ts';

const root = '/apis/metrics.k8s.io/v1beta1';
/** Upstream's metricsCreationDelay. */
const metricsCreationDelayMs = 120_000;

type Amounts = Readonly<Record<string, string>>;

interface Metrics {
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly usage?: Amounts;
  readonly containers?: readonly { readonly name: string; readonly usage: Amounts }[];
}

interface Line {
  readonly cells: readonly string[];
  readonly cpu: number;
  readonly memory: number;
}

const lineOf = (cells: readonly string[], usages: readonly Amounts[]): Line => ({
  cells,
  cpu: usages.reduce((sum, { cpu = '0' }) => sum + quantityMillis(cpu), 0),
  memory: usages.reduce((sum, { memory = '0' }) => sum + amountOf('memory', memory), 0),
});

const mebibytes = (bytes: number): string => `${Math.floor(bytes / 1_048_576)}Mi`;

interface TopFlags {
  readonly 'sort-by': string;
  readonly selector: string;
  readonly 'field-selector'?: string;
}

function check(args: readonly string[], flags: TopFlags, name: string, selectors: string): void {
  if (args.length > 1) throw usageError(`${name} [NAME | -l label]`, `top ${name}`);
  if (!['', 'cpu', 'memory'].includes(flags['sort-by'])) {
    throw cmdError('--sort-by accepts only cpu or memory');
  }
  if (args.length > 0 && (flags.selector !== '' || (flags['field-selector'] ?? '') !== '')) {
    throw cmdError(`only one of NAME or ${selectors} can be provided`);
  }
}

function noteHollowNodes(process: Process): void {
  const { hollowNodes = 0, realWorkers = [] } = process.machine.fleet ?? {};
  if (hollowNodes === 0) return;
  process.printError(
    'kubarium: hollow nodes and their Pods have no metrics. metrics-server works only on the real ' +
      `workers, ${realWorkers.join(' and ')}: give it the nodeSelector ${hollowNodeKey}: "false".\n`,
  );
}

function* fetchMetrics(
  context: Context,
  path: string,
  name: string | undefined,
  selector: string,
): Coroutine<readonly Metrics[]> {
  noteHollowNodes(context.process);
  // Discovery has no resources for a metrics-server that is installed but does not answer.
  const groups = yield* context.request({ path: '/apis', accept: discoveryAccept });
  if (!readDiscovery(groups).some(({ group }) => group === 'metrics.k8s.io')) {
    throw cmdError('Metrics API not available');
  }
  if (name !== undefined) {
    return [(yield* context.request({ path: `${path}/${name}` })) as unknown as Metrics];
  }
  const query = selector === '' ? {} : { labelSelector: selector };
  const list = yield* context.request({ path, query });
  return (list as unknown as { items?: readonly Metrics[] }).items ?? [];
}

/** Sorts by name, or by descending CPU or memory. */
function sorted<T extends Line>(lines: readonly T[], by: string): readonly T[] {
  if (by === 'cpu') return lines.toSorted((a, b) => b.cpu - a.cpu);
  if (by === 'memory') return lines.toSorted((a, b) => b.memory - a.memory);
  return lines.toSorted((a, b) => (a.cells.join('\0') < b.cells.join('\0') ? -1 : 1));
}

const topNode = command(topHelp.children.node, function* (context, { args }, flags) {
  check(args, flags, 'node', '--selector');
  const [name] = args;
  const metrics = yield* fetchMetrics(context, `${root}/nodes`, name, flags.selector);
  if (metrics.length === 0) throw cmdError('metrics not available yet');
  const query = flags.selector === '' ? {} : { labelSelector: flags.selector };
  const response = yield* context.request(
    name === undefined ? { path: '/api/v1/nodes', query } : { path: `/api/v1/nodes/${name}` },
  );
  const nodes = (response['items'] ?? [response]) as readonly JsonObject[];
  const available = new Map(
    nodes.map((node) => {
      const { metadata, status } = node as unknown as {
        metadata: { name: string };
        status: { allocatable: Amounts; capacity: Amounts };
      };
      return [metadata.name, flags['show-capacity'] ? status.capacity : status.allocatable];
    }),
  );
  const writer = new TabWriter(tableTabs);
  const showsSwap = flags['show-swap'];
  const swapHeader = showsSwap ? 'SWAP(bytes)\tSWAP(%)\t' : '';
  const swapCells = (node: string) => (showsSwap ? nodeSwapCells(nodes, node) : '');
  if (!flags['no-headers'])
    writer.write(`NAME\tCPU(cores)\tCPU(%)\tMEMORY(bytes)\tMEMORY(%)\t${swapHeader}\n`);
  const lines = metrics.map(({ metadata, usage }) => lineOf([metadata.name], [usage ?? {}]));
  for (const {
    cells: [node = ''],
    cpu,
    memory,
  } of sorted(lines, flags['sort-by'])) {
    const whole = available.get(node);
    const share = (used: number, resource: string): string =>
      whole?.[resource] === undefined
        ? ''
        : `${Math.trunc((used / amountOf(resource, whole[resource])) * 100)}%\t`;
    writer.write(
      `${node}\t${cpu}m\t${share(cpu, 'cpu')}${mebibytes(memory)}\t${share(memory, 'memory')}${swapCells(node)}\n`,
    );
    available.delete(node);
  }
  for (const node of available.keys()) {
    writer.write(`${node}\t${'<unknown>\t'.repeat(showsSwap ? 6 : 4)}\n`);
  }
  context.print(writer.flush());
});

/** Returns the cells of `--show-swap`. They are unknown for a node that reports no swap space. */
function nodeSwapCells(nodes: readonly JsonObject[], name: string): string {
  const node = nodes.find((one) => fieldAt(one, ['metadata', 'name']) === name) ?? {};
  const capacity = fieldAt(node, ['status', 'nodeInfo', 'swap', 'capacity']);
  return capacity === undefined ? '<unknown>\t<unknown>\t' : '0Mi\t0%\t';
}

const topPod = command(topHelp.children.pod, function* (context, { args }, flags) {
  check(args, flags, 'pod', 'selector');
  const [name] = args;
  const isAllNamespaces = flags['all-namespaces'];
  const scope = isAllNamespaces ? '' : `/namespaces/${context.namespace}`;
  let metrics = yield* fetchMetrics(context, `${root}${scope}/pods`, name, flags.selector);
  const query = {
    ...(flags.selector === '' ? {} : { labelSelector: flags.selector }),
    ...(flags['field-selector'] === '' ? {} : { fieldSelector: flags['field-selector'] }),
  };
  const path = `/api/v1${scope}/pods`;
  if (metrics.length > 0 && flags['field-selector'] !== '') {
    const pods = itemsOf(yield* context.request({ path, query }));
    metrics = metrics.filter(({ metadata }) =>
      pods.some(
        (pod) =>
          pod.metadata.name === metadata.name && pod.metadata.namespace === metadata.namespace,
      ),
    );
  }
  if (metrics.length === 0) {
    verifyEmptyMetrics(context, itemsOf(yield* context.request({ path, query })));
    context.printError(
      isAllNamespaces
        ? 'No resources found\n'
        : `No resources found in ${context.namespace} namespace.\n`,
    );
    return;
  }
  context.print(podTable(metrics, flags));
});

interface PodLike {
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly creationTimestamp: string;
  };
}

const itemsOf = (list: JsonObject): readonly PodLike[] =>
  (list as unknown as { items?: readonly PodLike[] }).items ?? [];

/** Throws if there are Pods but no metrics for them. */
function verifyEmptyMetrics(context: Context, pods: readonly PodLike[]): void {
  if (pods.length === 0) return;
  for (const { metadata } of pods) {
    const ageMs = context.nowMs - (parseTime(metadata.creationTimestamp) ?? 0);
    if (ageMs <= metricsCreationDelayMs) continue;
    throw cmdError(
      `Metrics not available for pod ${metadata.namespace}/${metadata.name}, ` +
        `age: ${goDuration(ageMs)}`,
    );
  }
  throw cmdError('metrics not available yet');
}

/** `2m3.5s`, as Go prints durations. */
function goDuration(ms: number): string {
  const hours = Math.floor(ms / 3_600_000);
  const minutes = Math.floor(ms / 60_000) % 60;
  const seconds = (ms % 60_000) / 1000;
  return `${hours > 0 ? `${hours}h` : ''}${hours > 0 || minutes > 0 ? `${minutes}m` : ''}${seconds}s`;
}

interface PodTableFlags {
  readonly 'all-namespaces': boolean;
  readonly containers: boolean;
  readonly 'no-headers': boolean;
  readonly 'sort-by': string;
  readonly 'show-swap': boolean;
  readonly sum: boolean;
}

function podTable(metrics: readonly Metrics[], flags: PodTableFlags): string {
  const { 'all-namespaces': isAllNamespaces, containers: isDetailed } = flags;
  const writer = new TabWriter(tableTabs);
  const columns = [
    ...(isAllNamespaces ? ['NAMESPACE'] : []),
    ...(isDetailed ? ['POD'] : []),
    'NAME',
    'CPU(cores)',
    'MEMORY(bytes)',
    ...(flags['show-swap'] ? ['SWAP(bytes)'] : []),
  ];
  const swap = flags['show-swap'] ? '0Mi\t' : '';
  if (!flags['no-headers']) writer.write(`${columns.join('\t')}\t\n`);
  const pods = metrics.map(({ metadata, containers = [] }) => {
    const first = isAllNamespaces ? [metadata.namespace ?? '', metadata.name] : [metadata.name];
    const usages = containers.map(({ usage }) => usage);
    const parts = containers.map(({ name, usage }) => lineOf([...first, name], [usage]));
    return { ...lineOf(first, usages), parts };
  });
  // Pods are sorted by their totals, and containers only within their Pod.
  const by = flags['sort-by'];
  const whole = sorted(pods, by).flatMap((pod) => (isDetailed ? sorted(pod.parts, by) : [pod]));
  for (const { cells, cpu, memory } of whole) {
    writer.write(`${cells.join('\t')}\t${cpu}m\t${mebibytes(memory)}\t${swap}\n`);
  }
  if (flags.sum) {
    const blank = '\t'.repeat(columns.length - 2);
    const [cpu, memory] = [sumOf(whole, 'cpu'), sumOf(whole, 'memory')];
    writer.write(`${blank}________\t________\t\n${blank}${cpu}m\t${mebibytes(memory)}\t${swap}\n`);
  }
  return writer.flush();
}

const sumOf = (lines: readonly Line[], field: 'cpu' | 'memory'): number =>
  lines.reduce((sum, line) => sum + line[field], 0);

export const top = commandGroup(topHelp, [topNode, topPod]);
