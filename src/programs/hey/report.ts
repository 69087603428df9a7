/** Collects hey's results, and formats them as its summary or as CSV. */

/** A request that got a response. */
export interface Sample {
  /** The time from the start of the run to the start of the request. */
  readonly offsetMs: number;
  readonly totalMs: number;
  readonly dnsMs: number;
  /** Includes `dnsMs`. */
  readonly dialMs: number;
  readonly status: number;
  readonly bytes: number;
}

/** A message is written and read in no time. */
const phases: Readonly<Record<string, (sample: Sample) => number>> = {
  'DNS+dialup': ({ dialMs }) => dialMs,
  'DNS-lookup': ({ dnsMs }) => dnsMs,
  'req write': () => 0,
  'resp wait': ({ totalMs, dialMs }) => Math.max(0, totalMs - dialMs),
  'resp read': () => 0,
};

const seconds = (ms = 0): string => (ms / 1000).toFixed(4).padStart(4);
const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);
const mean = (values: readonly number[]): number => sum(values) / values.length;

export class HeyReport {
  private readonly samples: Sample[] = [];
  private readonly errors = new Map<string, number>();

  get requests(): number {
    return this.samples.length + sum([...this.errors.values()]);
  }

  /** @param result a sample, or the error of a request that got no response. */
  add(result: Sample | string): void {
    if (typeof result === 'string') this.errors.set(result, (this.errors.get(result) ?? 0) + 1);
    else this.samples.push(result);
  }

  csv(): string {
    const rows = this.samples.map((sample) => {
      const times = [sample.totalMs, ...Object.values(phases).map((of) => of(sample))];
      return `${times.map(seconds).join(',')},${sample.status},${seconds(sample.offsetMs)}\n`;
    });
    return `response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset\n${rows.join('')}`;
  }

  summary(runMs: number): string {
    const latencies = this.sorted(({ totalMs }) => totalMs);
    const details = Object.entries(phases).map(([name, of]) => {
      const times = this.sorted(of);
      return `${name}:\t${[mean(times), times[0], times.at(-1)].map(seconds).join(' secs, ')} secs`;
    });
    const statuses = this.sorted(({ status }) => status);
    const counts = [...new Set(statuses)].map(
      (status) => `[${status}]\t${statuses.filter((each) => each === status).length} responses`,
    );
    const errors = [...this.errors.keys()]
      .toSorted()
      .map((error) => `[${this.errors.get(error)}]\t${error}`);
    return [
      '\n',
      section('Summary', this.totals(runMs, latencies)),
      section('Response time histogram', histogram(latencies)),
      '\n',
      section('Latency distribution', percentiles(latencies)),
      section('Details (average, fastest, slowest)', details),
      section('Status code distribution', counts),
      errors.length === 0 ? '\n\n' : section('Error distribution', errors),
    ].join('');
  }

  private totals(runMs: number, latencies: readonly number[]): string[] {
    const size = sum(this.samples.map(({ bytes }) => bytes));
    const sizes = [
      `Total data:\t${size} bytes`,
      `Size/request:\t${Math.floor(size / latencies.length)} bytes`,
    ];
    return [
      `Total:\t${seconds(runMs)} secs`,
      `Slowest:\t${seconds(latencies.at(-1))} secs`,
      `Fastest:\t${seconds(latencies[0])} secs`,
      `Average:\t${seconds(mean(latencies))} secs`,
      `Requests/sec:\t${((this.requests * 1000) / Math.max(0.1, runMs)).toFixed(4)}`,
      '',
      ...(size > 0 ? sizes : []),
    ];
  }

  private sorted(of: (sample: Sample) => number): number[] {
    return this.samples.map(of).toSorted((a, b) => a - b);
  }
}

const section = (title: string, lines: readonly string[]): string =>
  `${title}:\n${lines.map((line) => `  ${line}\n`).join('')}\n`;

/** Returns eleven bars. Each counts the latencies above the previous mark and up to its own. */
function histogram(sorted: readonly number[]): string[] {
  const [fastest] = sorted;
  if (fastest === undefined) return [];
  const step = ((sorted.at(-1) ?? 0) - fastest) / 10;
  const barOf = (ms: number): number => Math.min(10, Math.ceil((ms - fastest) / (step || 1)));
  const counts = Array.from(
    { length: 11 },
    (_, bar) => sorted.filter((ms) => barOf(ms) === bar).length,
  );
  return counts.map((count, bar) => {
    const mark = ((fastest + step * bar) / 1000).toFixed(3);
    return `${mark} [${count}]\t|${'■'.repeat(Math.round((count * 40) / Math.max(...counts)))}`;
  });
}

/** As in hey, a percentile for which there are too few responses is printed as 0%. */
function percentiles(sorted: readonly number[]): string[] {
  if (sorted.length === 0) return [];
  let index = -1;
  return [10, 25, 50, 75, 90, 95, 99].map((percent) => {
    index = Math.max(index + 1, Math.ceil((percent * sorted.length) / 100));
    return `${index < sorted.length ? percent : 0}% in ${seconds(sorted[index])} secs`;
  });
}
