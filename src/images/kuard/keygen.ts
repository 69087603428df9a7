/** kuard's batch workload. It uses CPU for a number of keys, for a time, or for each item of a queue. */
import { reportChange } from '../../host/processes/command-tracer.ts';
import { Inbox, type Process, sleep, take } from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { goRequestError } from '../../host/net/go-errors.ts';
import { httpRequest, isHttpResponse } from '../../host/net/http.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { base64Letters } from '../../lib/formats/base64.ts';
import type { JsonObject } from '../../lib/json.ts';
import {
  buttons,
  type Feature,
  historyLength,
  json,
  log,
  startThread,
  table,
  withBody,
} from './feature.ts';

export interface KeygenConfig extends JsonObject {
  readonly enable: boolean;
  /** With 0, this and the time in seconds are unlimited. */
  readonly numToGen: number;
  readonly timeToRun: number;
  readonly memQServer: string;
  readonly memQQueue: string;
  readonly exitOnComplete: boolean;
  readonly exitCode: number;
}

const defaults: KeygenConfig = {
  enable: false,
  numToGen: 0,
  timeToRun: 0,
  memQServer: '',
  memQQueue: '',
  exitOnComplete: false,
  exitCode: 0,
};

type Logger = (text: string) => void;

/** Uses the CPU time of one key, and returns a random fingerprint. */
function* generateKey(thread: Process): Coroutine<string> {
  const { random } = thread;
  const ms = 1000 + random.below(3000);
  if (thread.cgroup === undefined) yield* sleep(ms);
  else {
    const done = new Inbox<true>();
    thread.cgroup.cpu.run(thread, ms, () => done.push(true));
    yield* take(done);
  }
  return `SHA256:${Array.from({ length: 43 }, () => base64Letters[random.below(64)]).join('')}`;
}

function* workAlone(
  thread: Process,
  { numToGen, timeToRun }: KeygenConfig,
  id: number,
  say: Logger,
): Coroutine {
  const endAt = timeToRun > 0 ? thread.site.now + timeToRun * 1000 : Infinity;
  const total = numToGen > 0 ? numToGen : Infinity;
  say(`(ID ${id}) Workload starting`);
  for (let count = 1; count <= total && thread.site.now < endAt; count++)
    say(
      `(ID ${id} ${count}/${numToGen > 0 ? total : 'Inf'}) Item done: ${yield* generateKey(thread)}`,
    );
  say(`(ID ${id}) Workload exiting`);
}

/** Returns whether the queue had an item, or an error message. */
function* dequeue(thread: Process, url: string): Coroutine<boolean | string> {
  const [, host, port = '80', path = ''] = /^http:\/\/([^:/]+)(?::(\d+))?(\/.*)$/.exec(url) ?? [];
  if (host === undefined || Number(port) > 65_535)
    return `Post ${url}: the address must have the form http://HOST:PORT/PATH`;
  const ip = yield* resolve(thread, host);
  if (ip === undefined) return `Post ${url}: dial tcp: lookup ${host}: no such host`;
  const remote = { ip, port: Number(port) };
  const request = httpRequest('POST', path, { host: `${host}:${port}` });
  const result = yield* exchange(thread, remote, request, {
    note: `POST ${path}`,
    timeoutMs: 30_000,
  });
  if (result.type === 'failure') return `Post ${url}: ${goRequestError(remote, result)}`;
  if (!isHttpResponse(result.payload)) return `Post ${url}: malformed HTTP response`;
  const { status, reason, body } = result.payload;
  if (status >= 300) return `HTTP Error: ${status} ${reason}`;
  return status !== 204 && (body.startsWith('{') || 'the response is not JSON');
}

function* workFromQueue(thread: Process, config: KeygenConfig, say: Logger): Coroutine {
  say('MemQ Worker starting');
  for (;;) {
    const outcome = yield* dequeue(
      thread,
      `${config.memQServer}/queues/${config.memQQueue}/dequeue`,
    );
    if (outcome === false && config.exitOnComplete) return;
    if (outcome === true) say(`Item done: ${yield* generateKey(thread)}`);
    else {
      say(
        `${outcome ? `Error talking to server: ${outcome}` : 'Queue is empty'}. Retrying after 1s.`,
      );
      yield* sleep(1000);
    }
  }
}

export function keygen(process: Process, initial: KeygenConfig): Feature {
  let config = initial;
  let history: readonly { id: number; data: string }[] = [];
  let worker: Process | undefined;
  let runs = 0;
  const say: Logger = (data) => {
    log(process, data);
    history = [...history, { id: (history.at(-1)?.id ?? -1) + 1, data }].slice(-historyLength);
  };
  const work = function* (thread: Process): Coroutine {
    if (config.memQServer !== '' && config.memQQueue !== '')
      yield* workFromQueue(thread, config, say);
    else yield* workAlone(thread, config, runs++, say);
    if (config.exitOnComplete) thread.onExit(() => process.end(config.exitCode & 255));
  };
  const restart = (next: KeygenConfig): void => {
    reportChange();
    worker?.end(0);
    config = next;
    worker = config.enable ? startThread(process, work) : undefined;
  };
  if (initial.enable) restart(initial);
  return {
    title: 'KeyGen Workload',
    base: '/keygen',
    api(route, request) {
      if (route === 'GET') return json({ config, history });
      if (route !== 'PUT') return undefined;
      return withBody(request, defaults, (body) => {
        restart(body);
        return json({ config, history });
      });
    },
    page(fields, render) {
      if (fields.has('enable')) restart({ ...config, enable: fields.get('enable') === '1' });
      return render(
        `<p>The workload is ${worker?.isRunning ? 'running' : 'stopped'}.</p>\n` +
          buttons('enable', { Start: 1, Stop: 0 }) +
          table(history.map(({ data }) => [data])),
      );
    },
  };
}
