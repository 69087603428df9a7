/**
 * ApacheBench (`ab`), which tutorials use to put load on a Service.
 *
 * Simplified (Container images): `ab` sends at most 100 requests a second, whatever the value
 * of `-c`. It prints no statistics of the connection times.
 */
import { Inbox, type Process, type Program, sleep, take } from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { httpRequest, isHttpResponse } from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import { TaskGroup } from '../../host/processes/task-group.ts';
import { byteLength } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { startedWith } from '../../lib/corrections.ts';
import { catchStartError, StartError } from '../entry-point.ts';
import { ownLetters, parseOptions, type ParsedOptions, refuseOption } from '../options.ts';
import { benchmarkFlags } from './settings.ts';

const requestIntervalMs = 10;
const usage = 'Usage: ab [options] [http[s]://]hostname[:port]/path';

export const apacheBench: Program = {
  name: 'ab',
  main: (process) => catchStartError(process, run(process)),
};

function* run(process: Process): Coroutine<number> {
  const options = parseOptions(process.args.slice(1), {
    flags: benchmarkFlags,
    letters: ownLetters('ncstHVqkbBpuTvwixyzCAPXdSlgerhmZfEI'),
  });
  if (options.notSimulated !== undefined) return refuseOption(process, options.notSimulated);
  const banner = 'This is ApacheBench, Version 2.3\n\n';
  if (options.has('V')) {
    process.print(banner);
    return 0;
  }
  const fail = (text: string) => new StartError(`ab: ${text}\n${usage}`, 22);
  if (options.invalid !== undefined) throw fail(`illegal option -- ${options.invalid.slice(1)}`);
  if (options.operands.length !== 1) throw fail('wrong number of arguments');
  const [url = ''] = options.operands;
  if (url.startsWith('https://')) return refuseOption(process, 'HTTPS');
  const [, host, port, path = ''] = /^(?:http:\/\/)?([^:/]+)(?::(\d+))?(\/.*)$/.exec(url) ?? [];
  if (host === undefined) throw fail('invalid URL');
  const requests = Number(options.value('n') ?? (options.has('t') ? 50_000 : 1));
  const concurrency = Number(options.value('c') ?? 1);
  if (!(requests > 0)) throw new StartError('Invalid number of requests');
  if (!(concurrency > 0 && concurrency <= 20_000))
    throw fail('Invalid Concurrency [Range 0..20000]');
  if (concurrency > requests)
    throw fail('Cannot use concurrency level greater than total number of requests');
  process.print(`${banner}Benchmarking ${host} (be patient)\n`);
  const clients = startedWith(process.machine, 'resourceModel') ? concurrency : 1;
  const report = yield* benchmark(process, options, { host, port, path, requests, clients });
  process.print('\n');
  for (const [label, value] of report) process.print(`${`${label}:`.padEnd(24)}${value}\n`);
  return 0;
}

interface Target {
  readonly host: string;
  readonly port: string | undefined;
  readonly path: string;
  readonly requests: number;
  /** The most requests that are open at once. */
  readonly clients: number;
}

/** Runs several copies of a client, until all have finished or one has failed. */
function* runClients(process: Process, count: number, client: () => Coroutine): Coroutine {
  if (count === 1) return yield* client();
  const tasks = new TaskGroup(process);
  const outcomes = new Inbox<StartError | 'done'>();
  function* runOne(): Coroutine {
    try {
      yield* client();
      outcomes.push('done');
    } catch (problem) {
      if (!(problem instanceof StartError)) throw problem;
      outcomes.push(problem);
    }
  }
  for (let i = 0; i < count; i++) tasks.start(runOne());
  for (let i = 0; i < count; i++) {
    const outcome = yield* take(outcomes);
    if (outcome instanceof StartError) throw outcome;
  }
}

/** Sends the requests, and returns the lines of the report. */
function* benchmark(
  process: Process,
  options: ParsedOptions,
  target: Target,
): Coroutine<[string, string | number][]> {
  const { site } = process;
  const { host, path, requests } = target;
  const port = Number(target.port ?? 80);
  const ip = yield* resolve(process, host);
  if (ip === undefined)
    throw new StartError(
      `apr_sockaddr_info_get() for ${host}: Name or service not known (670002)`,
      50,
    );
  const headers: Record<string, string> = {
    host: port === 80 ? host : `${host}:${port}`,
    'user-agent': 'ApacheBench/2.3',
    accept: '*/*',
  };
  for (const [name, line] of options.given) {
    const [header = '', value = ''] = line.split(/:\s*(.*)/);
    if (name === 'H') headers[header.toLowerCase()] = value;
  }
  const request = httpRequest('GET', path, headers);
  const timeoutMs = 1000 * Number(options.value('s') ?? 30);
  const startedAt = site.now;
  const endAt = startedAt + 1000 * Number(options.value('t') ?? Infinity);
  const lengths: number[] = [];
  let [server, errors] = ['', 0];
  const send = function* (): Coroutine {
    const result = yield* exchange(process, { ip, port }, request, {
      note: `GET ${path}`,
      timeoutMs,
    });
    if (result.type !== 'answer' || !isHttpResponse(result.payload)) {
      const reason = result.type === 'failure' ? result.reason : 'closed';
      if (reason === 'refused')
        throw new StartError('apr_socket_recv: Connection refused (111)', 111);
      if (reason === 'unreachable')
        throw new StartError('apr_socket_recv: No route to host (113)', 113);
      if (reason === 'timeout' || reason === 'late')
        throw new StartError('apr_pollset_poll: The timeout specified has expired (70007)', 119);
      throw new StartError('apr_socket_recv: Connection reset by peer (104)', 104);
    }
    server = result.payload.headers['Server'] ?? '';
    if (result.payload.status >= 300) errors += 1;
    lengths.push(byteLength(result.payload.body));
    if (
      requests > 150 &&
      !options.has('q') &&
      lengths.length % Math.max(100, Math.floor(requests / 10)) === 0
    )
      process.printError(`Completed ${lengths.length} requests\n`);
  };
  let [started, nextAt] = [0, startedAt];
  yield* runClients(process, target.clients, function* () {
    while (started < requests && Math.max(site.now, nextAt) < endAt) {
      const at = Math.max(site.now, nextAt);
      started += 1;
      nextAt = at + requestIntervalMs;
      if (at > site.now) yield* sleep(at - site.now);
      yield* send();
      yield* sleep(requestIntervalMs);
    }
  });
  const seconds = (site.now - startedAt) / 1000;
  const report: [string, string | number][] = [
    ['Server Software', server],
    ['Server Hostname', host],
    ['Server Port', port],
    ['Document Path', path],
    ['Document Length', `${lengths[0] ?? 0} bytes`],
    ['Concurrency Level', target.clients],
    ['Time taken for tests', `${seconds.toFixed(3)} seconds`],
    ['Complete requests', lengths.length],
    // A response counts as failed if its length differs from the first one's.
    ['Failed requests', lengths.filter((length) => length !== lengths[0]).length],
  ];
  if (errors > 0) report.push(['Non-2xx responses', errors]);
  return [
    ...report,
    ['Requests per second', `${(lengths.length / seconds).toFixed(2)} [#/sec] (mean)`],
  ];
}
