/** Prints the pool's state, and each step of a running change. */
import type { NodeReport } from '../../api/autoscaler-report.ts';
import { humanDuration } from '../../api/duration.ts';
import {
  drainLimitMinutes,
  type NodePool,
  type PoolMachine,
  nodePools,
  poolName,
  totalSizeOf,
} from '../../api/node-pool.ts';
import { Inbox, type Process, select } from '../../host/index.ts';
import { type ApiClient, Informer } from '../../k8s/client/index.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { TabWriter, tableTabs } from '../../lib/go/tab-writer.ts';
import { countNodes, describeAutoscaling, describeSizes } from './changes.ts';

function formatTable(rows: readonly (readonly (string | number)[])[], columns: number): string {
  const table = new TabWriter(tableTabs);
  for (const row of rows) table.write(`${row.slice(0, columns).join('\t')}\n`);
  return `\n${table.flush().replaceAll(/ +$/gm, '')}`;
}

/** Returns nothing if the lines about the whole pool already say why each node stays. */
function formatVerdicts(nodes: readonly NodeReport[]): string {
  if (nodes.every(({ verdict }) => /^(AtMinimum|AutoscalingOff|Replacing)$/.test(verdict)))
    return '';
  const rows = nodes.map(({ name, utilization, verdict, pod = '' }) => [
    name,
    `${utilization}%`,
    verdict,
    pod,
  ]);
  const columns = nodes.some(({ pod }) => pod !== undefined) ? 4 : 3;
  return `\nThe autoscaler's verdicts:${formatTable([['NAME', 'REQUESTED', 'VERDICT', 'POD'], ...rows], columns)}`;
}

export function formatStatus({ spec, status }: NodePool, nowMs: number): string {
  const machines = status?.machines ?? [];
  const hasMessages = machines.some(({ message }) => message !== undefined);
  const rows = machines.map((machine) => {
    const { name, zone, revision, stoppedSince, message = '' } = machine;
    const { phase, since } =
      machine.phase === 'Running' && stoppedSince !== undefined
        ? { phase: 'Stopped', since: stoppedSince }
        : machine;
    const age = humanDuration(nowMs - (parseTime(since) ?? nowMs));
    return [name, zone, revision, phase, age, message];
  });
  const head = ['NAME', 'ZONE', 'REVISION', 'PHASE', 'FOR', 'MESSAGE'];
  const table = machines.length === 0 ? '' : formatTable([head, ...rows], hasMessages ? 6 : 5);
  const ready = status?.ready ?? 0;
  const extra = status?.phase === 'Replacing' ? ready - totalSizeOf(spec) : 0;
  return `Pool:         ${poolName}, revision ${spec.revision}
Size:         ${describeSizes(spec.sizes)}
Autoscaling:  ${describeAutoscaling(spec.autoscaling)}
Status:       ${status?.phase ?? 'Unknown'}, ${countNodes(ready)} Ready${extra > 0 ? ` (${extra} extra until an old one is deleted)` : ''}
${table}${formatVerdicts(status?.autoscaler?.nodes ?? [])}`;
}

/** How long an ordinary wait, such as for a Pod to terminate, lasts before it is printed. */
const patienceMs = 20_000;

function describePhase({ phase, zone, replaces }: PoolMachine): string {
  return {
    Creating: `creating a machine in ${zone}${replaces ? `, to replace ${replaces}` : ''}`,
    Running: 'Ready',
    Draining: 'cordoning and draining',
    Deleting: 'deleting the machine',
  }[phase];
}

class ProgressPrinter {
  private readonly process: Process;
  private machines: readonly PoolMachine[];
  /** The time at which each present message appeared, by its line. Infinity once it is printed. */
  private messages = new Map<string, number>();
  private hasNamedLimit = false;

  constructor(process: Process, { status }: NodePool) {
    this.process = process;
    this.machines = status?.machines?.filter(({ phase }) => phase === 'Running') ?? [];
  }

  update(machines: readonly PoolMachine[]): void {
    const { process } = this;
    for (const { name } of this.machines)
      if (!machines.some((machine) => machine.name === name)) process.print(`${name}: deleted\n`);
    // A new node is Ready before the drain that waits for it.
    for (const machine of machines.toSorted(
      (a, b) => +(b.phase === 'Running') - +(a.phase === 'Running'),
    )) {
      if (this.machines.find(({ name }) => name === machine.name)?.phase !== machine.phase)
        process.print(`${machine.name}: ${describePhase(machine)}\n`);
    }
    this.machines = machines;
    this.printMessages();
  }

  private printMessages(): void {
    const { process } = this;
    const { now } = process.site;
    const present = new Map<string, number>();
    for (const { name, phase, message, since: began } of this.machines) {
      if (message === undefined) continue;
      const line = `${name}: ${message}\n`;
      const since = this.messages.get(line) ?? now;
      const isDue = now >= since + (message.startsWith('waiting') ? patienceMs : 0);
      present.set(line, isDue ? Infinity : since);
      if (isDue) process.print(line);
      const isSlow = process.site.clock - (parseTime(began) ?? 0) >= 3 * patienceMs;
      if (isSlow && phase === 'Draining' && !this.hasNamedLimit) {
        process.print(
          `${name}: the drain waits for up to ${drainLimitMinutes} minutes. Ctrl+C gives you the prompt back\n`,
        );
        this.hasNamedLimit = true;
      }
    }
    this.messages = present;
  }
}

/** Prints each step until the pool is as its spec says. Returns the pool, or undefined after Ctrl+C. */
export function* followProgress(
  client: ApiClient,
  start: NodePool,
): Coroutine<NodePool | undefined> {
  const { process } = client;
  const updates = new Inbox<NodePool | 'interrupt'>();
  const informer = new Informer<NodePool>(client, nodePools);
  informer.on({ added: (pool) => updates.push(pool), updated: (pool) => updates.push(pool) });
  informer.start();
  process.trap = (signal) => signal === 'SIGINT' && (updates.push('interrupt'), true);
  const printer = new ProgressPrinter(process, start);
  for (let pool = start; ;) {
    const { metadata, status } = pool;
    if (status !== undefined) printer.update(status.machines ?? []);
    if (status?.phase === 'Stable' && status.observedGeneration === metadata.generation)
      return pool;
    const next = (yield* select([updates], 5_000))?.value as NodePool | 'interrupt' | undefined;
    if (next === 'interrupt') return undefined;
    pool = next ?? pool;
  }
}
