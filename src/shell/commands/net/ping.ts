/**
 * ping, with the output of BusyBox's (networking/ping.c), or of iputils' on Debian, Ubuntu and netshoot.
 * It sends one echo request
 * per second. Ctrl-C prints the statistics and exits.
 */
import {
  isCapable,
  Inbox,
  type Process,
  type Program,
  select,
  sleep,
} from '../../../host/index.ts';
import { Namespace, type ProbeResponse } from '../../../host/net/namespace.ts';
import { readParameter } from '../../../host/net/parameters.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, failWith, notSimulatedError, type ParsedArgs } from '../../command.ts';
import { isGnu } from '../gnu.ts';

/** The largest payload that fits the smallest MTU here, the 1450 bytes of flannel. */
const maxUnfragmentedBytes = 1422;

export const ping: Program = command(
  'ping',
  {
    simulated: 'c= i= q s= t= w= W=',
    noEffect: '4 M= n',
    noted: 'a A D I= O v',
    counts: 'cts',
    seconds: 'wWi',
  },
  function* (process, words) {
    const [host] = words.operands;
    const isBusybox = !hasIputils(process);
    if (host === undefined)
      return failWith(process, 'usage error: Destination address required', 2);
    const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
    if (ip === undefined) {
      return isBusybox
        ? failWith(process, `bad address '${host}'`)
        : failWith(process, `${host}: Name or service not known`, 2);
    }
    const run = new PingRun(process, host, ip, words);
    const { size } = run;
    if (words.value('M') === 'do' && size > maxUnfragmentedBytes)
      throw notSimulatedError('-M do with a packet that may exceed the MTU', 2);
    process.print(
      isBusybox
        ? `PING ${host} (${ip}): ${size} data bytes\n`
        : `PING ${host} (${ip}) ${size}(${size + 28}) bytes of data.\n`,
    );
    // Like iputils, Alpine's BusyBox does not need a raw socket.
    const isRaw =
      isBusybox &&
      process.container !== undefined &&
      process.files.stat('/etc/alpine-release') === undefined;
    // On a machine, ping has the capability NET_RAW from its file.
    const mayPing =
      process.container === undefined ||
      isCapable(process.identity, 'NET_RAW') ||
      (!isRaw && isInPingGroup(process));
    if (!mayPing && isBusybox) return failWith(process, 'permission denied (are you root?)');
    if (!mayPing) return failWith(process, 'socket: Operation not permitted', 2);
    process.daemon = { signal: (signal) => signal === 'SIGINT' && run.stop() };
    return yield* run.run();
  },
);

/** On Alpine, the package iputils replaces BusyBox's ping, and adds tracepath. */
const hasIputils = (process: Process): boolean =>
  isGnu(process) || process.files.stat('/usr/bin/tracepath') !== undefined;

/** Whether the process may open an ICMP socket that is not raw. */
function isInPingGroup(process: Process): boolean {
  const range = readParameter(process, 'net.ipv4.ping_group_range') ?? '1 0';
  const [first = 1, last = 0] = range.split(/\s+/).map(Number);
  const { gid, groups } = process.identity;
  return [gid, ...groups].some((id) => id >= first && id <= last);
}

/** The shortest interval. The real ping allows a shorter one only for root. */
const minIntervalMs = 2;

class PingRun {
  private readonly process: Process;
  private readonly host: string;
  private readonly ip: string;
  private readonly isBusybox: boolean;
  private readonly words: ParsedArgs;
  /** The bytes of data in each request. Packets of any size arrive. */
  readonly size: number;
  private readonly times: number[] = [];
  private readonly answers = new Inbox<void>();
  private readonly startedAt: number;
  private sent = 0;
  private lastSentAt: number;
  private errors = 0;

  constructor(process: Process, host: string, ip: string, words: ParsedArgs) {
    this.process = process;
    this.host = host;
    this.ip = ip;
    this.isBusybox = !hasIputils(process);
    this.words = words;
    this.size = Number(words.value('s') ?? 56);
    this.startedAt = process.site.now;
    this.lastSentAt = this.startedAt;
  }

  *run(): Coroutine<number> {
    const { words } = this;
    const { site } = this.process;
    const count = Number(words.value('c') ?? Infinity);
    const interval = Math.max(minIntervalMs, Number(words.value('i') ?? 1) * 1000);
    const wait = Number(words.value('W') ?? 10) * 1000;
    const deadline =
      words.value('w') === undefined ? Infinity : site.now + Number(words.value('w')) * 1000;
    while (this.sent < count && site.now < deadline) {
      this.send();
      const isLast = this.sent >= count;
      if (isLast) break;
      yield* sleep(Math.min(interval, deadline - site.now));
    }
    const until = Math.min(site.now + wait, deadline);
    while (this.times.length + this.errors < this.sent && site.now < until) {
      yield* select([this.answers], until - site.now);
    }
    return this.end();
  }

  /** Handles Ctrl-C: prints the statistics and exits. Always returns true. */
  stop(): true {
    this.process.end(this.end());
    return true;
  }

  private send(): void {
    this.sent += 1;
    this.lastSentAt = this.process.site.now;
    const seq = this.sent;
    const { net } = this.process;
    if (!(net instanceof Namespace)) return;
    const ttl = this.words.value('t');
    net.probe(
      this.process,
      { ip: this.ip, seq, ...(ttl === undefined ? {} : { ttl: Number(ttl) }) },
      (answer) => this.onAnswer(seq, answer),
    );
  }

  private onAnswer(seq: number, { type, from, ttl, ms }: ProbeResponse): void {
    if (type === 'reply') {
      this.times.push(ms);
      if (!this.words.has('q'))
        this.process.print(
          this.isBusybox
            ? `${this.size + 8} bytes from ${from}: seq=${seq - 1} ttl=${ttl} time=${ms.toFixed(3)} ms\n`
            : `${this.size + 8} bytes from ${from}: icmp_seq=${seq} ttl=${ttl} time=${shortMs(ms)} ms\n`,
        );
    } else {
      this.errors += 1;
      if (!this.words.has('q')) this.printError(seq, type, from);
    }
    this.answers.push();
  }

  private printError(seq: number, type: string, from: string): void {
    if (this.isBusybox) {
      if (from === '') this.process.printError('ping: sendto: Network unreachable\n');
      return;
    }
    const what =
      type === 'ttl'
        ? 'Time to live exceeded'
        : `Destination ${type === 'host' ? 'Host' : type === 'port' ? 'Port' : 'Net'} Unreachable`;
    this.process.print(`From ${from} icmp_seq=${seq} ${what}\n`);
  }

  private end(): number {
    const { times, sent } = this;
    const lost = sent === 0 ? 0 : Math.floor(((sent - times.length) * 100) / sent);
    const some = times.length > 0;
    const [min, max] = [Math.min(...times), Math.max(...times)];
    const average = times.reduce((sum, ms) => sum + ms, 0) / times.length;
    const ms = (n: number) => n.toFixed(3);
    this.process.print(`\n--- ${this.host} ping statistics ---\n`);
    if (this.isBusybox) {
      this.process.print(
        `${sent} packets transmitted, ${times.length} packets received, ${lost}% packet loss\n`,
      );
      if (some)
        this.process.print(`round-trip min/avg/max = ${ms(min)}/${ms(average)}/${ms(max)} ms\n`);
    } else {
      const errors = this.errors > 0 ? `+${this.errors} errors, ` : '';
      // Measured up to the last request: the wait for a lost reply does not count.
      const spent = Math.floor(this.lastSentAt - this.startedAt);
      this.process.print(
        `${sent} packets transmitted, ${times.length} received, ${errors}${lost}% packet loss, ` +
          `time ${spent}ms\n`,
      );
      const squares = times.reduce((sum, t) => sum + t * t, 0) / times.length;
      const deviation = Math.sqrt(Math.max(0, squares - average * average));
      if (some)
        this.process.print(
          `rtt min/avg/max/mdev = ${ms(min)}/${ms(average)}/${ms(max)}/${ms(deviation)} ms\n`,
        );
    }
    return some ? 0 : 1;
  }
}

/** iputils keeps three significant digits. */
const shortMs = (ms: number): string =>
  ms >= 100 ? ms.toFixed(0) : ms >= 10 ? ms.toFixed(1) : ms >= 1 ? ms.toFixed(2) : ms.toFixed(3);
