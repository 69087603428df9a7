/**
 * `hey`: sends HTTP requests from several workers, and prints a summary.
 *
 * Simplified (Network tools; note heyRate): `hey` sends at most 100 requests a second, for at most an hour. It refuses
 * what the real one silently ignores: options after the URL, and a Host header in `-H`.
 */
import { Inbox, type Process, type Program, select, take } from '../../host/index.ts';
import { TaskGroup } from '../../host/processes/task-group.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { maxVisitorRate } from '../../lib/traffic/visitors.ts';
import { HeyClient } from './client.ts';
import { type HeyOptions, parseOptions } from './options.ts';
import { HeyReport } from './report.ts';
import { formatNote } from '../../lib/notes/format.ts';

export const hey: Program = {
  name: 'hey',
  *main(process) {
    const options = parseOptions(process);
    if ('code' in options) {
      process.printError(`${options.message}\n`);
      return options.code;
    }
    yield* new LoadTest(process, options).run();
    return 0;
  },
};

class LoadTest {
  private readonly process: Process;
  private readonly options: HeyOptions;
  private readonly client: HeyClient;
  private readonly report = new HeyReport();
  /** Closed by Ctrl-C. */
  private readonly interrupted = new Inbox<never>();
  private readonly finished = new Inbox<true>();
  /** The time for which Kubarium's limit has made the average worker wait. */
  private limitedMs = 0;

  constructor(process: Process, options: HeyOptions) {
    this.process = process;
    this.options = options;
    this.client = new HeyClient(process, options);
  }

  *run(): Coroutine {
    const { process, options, report } = this;
    const startedAt = process.site.now;
    // The first Ctrl-C waits for the open requests, and prints the summary.
    process.trap = (signal) => {
      if (signal === 'SIGINT' && !this.interrupted.isClosed) this.interrupted.close();
      else if (signal === 'SIGTERM') process.end(143, signal);
      else return false;
      return true;
    };
    const tasks = new TaskGroup(process);
    for (let worker = 0; worker < options.workers; worker++) tasks.start(this.work());
    for (let worker = 0; worker < options.workers; worker++) yield* take(this.finished);
    // All workers start at once, so a short run would otherwise exceed the limit.
    if (options.ratePerWorker === 0 && report.requests > 1)
      yield* this.waitUntil(startedAt + (report.requests * 1000) / maxVisitorRate, options.workers);
    process.print(options.isCsv ? report.csv() : report.summary(process.site.now - startedAt));
    // A throttled server answers its first request quickly, and that one wait changes no result.
    if (this.limitedMs > (process.site.now - startedAt) / 50)
      process.printError(`kubarium: ${formatNote('heyRate', { rate: String(maxVisitorRate) })}\n`);
  }

  private *work(): Coroutine {
    const { site } = this.process;
    const { workers, requestsPerWorker, durationMs, ratePerWorker } = this.options;
    const hasRate = ratePerWorker > 0;
    const intervalMs = 1000 / (hasRate ? ratePerWorker : maxVisitorRate / workers);
    const endsAt = site.now + durationMs;
    let dueAt = site.now + (hasRate ? intervalMs : 0);
    for (let sent = 0; sent < requestsPerWorker && site.now < endsAt; sent++) {
      yield* this.waitUntil(dueAt);
      if (this.interrupted.isClosed || (!hasRate && site.now + 0.01 >= endsAt)) break;
      dueAt = site.now + intervalMs;
      this.report.add(yield* this.client.fetch());
    }
    this.finished.push(true);
  }

  private *waitUntil(at: number, workers = 1): Coroutine {
    const ms = at - this.process.site.now;
    if (ms <= 0) return;
    if (this.options.ratePerWorker === 0) this.limitedMs += (ms * workers) / this.options.workers;
    yield* select([this.interrupted], ms);
  }
}
