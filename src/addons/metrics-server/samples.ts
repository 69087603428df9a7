/**
 * Stores the last two scrapes of every node, because a rate needs two. Upstream: metrics-server
 * pkg/storage (node.go, pod.go), pkg/scraper/client/resource/decode.go.
 */
import type { StatsSummary, UsageStats } from '../../k8s/client/stats-summary.ts';

/** One line of a kubelet's metrics: `name{labels} value time`. */
const line = /^([a-z_]+)(?:\{(.*)\})? ([\d.eE+-]+) (\d+)$/;
const label = /([a-z_]+)="([^"]*)"/g;

interface Point {
  readonly at: number;
  /** Cumulative CPU time, in core-seconds. */
  readonly cpu: number;
  readonly memory: number;
}

/** The readings by `namespace/pod/container`. The node's own key is ''. */
type Scrape = ReadonlyMap<string, Point>;

/** CPU usage in nanocores over a window that ends at `at`, and memory in bytes. */
export interface Usage {
  readonly at: number;
  readonly windowMs: number;
  readonly cpuNanos: number;
  readonly memory: number;
}

export class MetricsStorage {
  private readonly last = new Map<string, Scrape>();
  private readonly before = new Map<string, Scrape>();
  private readonly roundsIdleUsage: boolean;

  constructor(roundsIdleUsage = true) {
    this.roundsIdleUsage = roundsIdleUsage;
  }

  /** Whether any node has been scraped twice. */
  get isReady(): boolean {
    return this.before.size > 0;
  }

  store(node: string, text: string): void {
    const known = this.last.get(node);
    if (known !== undefined) this.before.set(node, known);
    this.last.set(node, text.startsWith('{') ? parseSummary(text) : parse(text));
  }

  /** Removes the data of a node that could not be scraped. */
  drop(node: string): void {
    this.last.delete(node);
    this.before.delete(node);
  }

  /** Removes the data of all nodes but these. */
  retainNodes(nodes: ReadonlySet<string>): void {
    for (const readings of [this.last, this.before]) {
      for (const node of readings.keys()) if (!nodes.has(node)) readings.delete(node);
    }
  }

  node(name: string): Usage | undefined {
    return this.usage(name, '');
  }

  container(node: string, key: string): Usage | undefined {
    return this.usage(node, key);
  }

  private usage(node: string, key: string): Usage | undefined {
    const now = this.last.get(node)?.get(key);
    const then = this.before.get(node)?.get(key);
    if (now === undefined || then === undefined || now.at <= then.at || now.cpu < then.cpu) {
      return undefined;
    }
    const windowMs = now.at - then.at;
    const nanos = Math.ceil(((now.cpu - then.cpu) * 1e12) / windowMs);
    // Timestamps have whole ms, and clients round up. That error would double an idle server's 1m.
    const cpuNanos = this.roundsIdleUsage && nanos < 2e6 ? Math.round(nanos / 1e4) * 1e4 : nanos;
    return { at: now.at, windowMs, cpuNanos, memory: now.memory };
  }
}

function parse(text: string): Scrape {
  const page = new Map<string, { at: number; cpu: number; memory: number }>();
  for (const one of text.split('\n')) {
    const [, name = '', labels = '', value, time] = line.exec(one) ?? [];
    if (value === undefined) continue;
    const words: Record<string, string> = {};
    for (const [, key = '', word = ''] of labels.matchAll(label)) words[key] = word;
    const key = name.startsWith('node_')
      ? ''
      : `${words['namespace']}/${words['pod']}/${words['container']}`;
    const point = page.get(key) ?? { at: Number(time), cpu: 0, memory: 0 };
    if (name.endsWith('cpu_usage_seconds_total')) point.cpu = Number(value);
    else if (name.endsWith('memory_working_set_bytes')) point.memory = Number(value);
    page.set(key, point);
  }
  return page;
}

function parseSummary(text: string): Scrape {
  const { node, pods } = JSON.parse(text) as StatsSummary;
  const pointOf = ({ cpu, memory }: UsageStats): Point => ({
    at: Date.parse(cpu.time),
    cpu: cpu.usageCoreNanoSeconds / 1e9,
    memory: memory.workingSetBytes,
  });
  const page = new Map([['', pointOf(node)]]);
  for (const { podRef, containers } of pods)
    for (const one of containers)
      page.set(`${podRef.namespace}/${podRef.name}/${one.name}`, pointOf(one));
  return page;
}
