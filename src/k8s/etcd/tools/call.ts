/** One run of etcdctl or etcdutl: its words and flags, its server, its ways to print. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { type Process } from '../../../host/index.ts';
import { formatMicroTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagSet, scanFlags } from '../../../lib/pflag.ts';
import { callEtcd } from '../client.ts';
import type { EtcdDisk } from '../disk.ts';
import type { EtcdRequestBody, EtcdAnswer } from '../protocol.ts';
import { tlsFilesProblem } from '../tls.ts';
import { formatTable } from './tables.ts';

export type Command = (call: Call, disk: EtcdDisk) => Coroutine<void>;

/** Ends the command with `Error: …`; without a message, all has been said. */
export class Refusal extends Error {}

/** The same, of words that make no sense: another exit code. */
export class Misuse extends Refusal {}

const switches = () =>
  'cluster count-only debug from-key h help hex insecure-skip-tls-verify insecure-transport keys-only learner mark-compacted physical prefix print-value-only skip-hash-check'.split(
    ' ',
  );
const valued = () =>
  (
    'bump-revision cacert cert command-timeout consistency data-dir dial-timeout endpoints initial-advertise-peer-urls ' +
    'initial-cluster initial-cluster-token keepalive-time keepalive-timeout key limit name order peer-urls rev sort-by w wal-dir write-out'
  ).split(' ');

const flagSet: FlagSet = {
  lookup: (name) =>
    switches().includes(name) ? { bare: 'true' } : valued().includes(name) ? {} : undefined,
  nameOfShorthand: () => undefined,
};

export class Call {
  readonly process: Process;
  readonly words: string[] = [];
  readonly flags = new Map<string, string>();
  private flagError: string | undefined;

  constructor(process: Process) {
    this.process = process;
    // Long flags may also have one dash, and `-wjson` is `-w=json`.
    const typed = process.args.slice(1);
    const end = typed.includes('--') ? typed.indexOf('--') : typed.length;
    const args = typed.map((arg, at) =>
      at < end ? arg.replace(/^-w(?=[a-z])/, '-w=').replace(/^-(?=[a-z][a-z-]*(=|$))/, '--') : arg,
    );
    for (const token of scanFlags(args, flagSet)) {
      if (token.kind === 'argument') this.words.push(token.text);
      else if (token.kind === 'flag') this.flags.set(token.name, token.text);
      else if (token.kind === 'terminator') continue;
      else if (/^--[a-z-]+(=|$)/.test(token.arg)) this.flagError ??= token.message;
      // An argument such as `-1` is a key or a value.
      else this.words.push(token.arg);
    }
  }

  /** Throws if a flag is unknown or lacks its value. */
  checkFlags(): void {
    if (this.flagError !== undefined) throw new Refusal(this.flagError);
  }

  /** Whether a switch is on. */
  is(name: string): boolean {
    return (this.flags.get(name) ?? 'false') !== 'false';
  }

  /** A flag, or what the environment says: ETCDCTL_CACERT. */
  value(name: string): string | undefined {
    return (
      this.flags.get(name) ?? this.process.env[`ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`]
    );
  }

  get endpoints(): readonly string[] {
    return (this.value('endpoints') ?? '127.0.0.1:2379').split(',');
  }

  get format(): string {
    return this.value('write-out') ?? this.value('w') ?? 'simple';
  }

  /** Prints rows, or the same as JSON, as `--write-out` says. */
  show(heads: readonly string[], cells: readonly (readonly unknown[])[], json: unknown): void {
    const { process, format } = this;
    const rows = cells.map((row) => row.map(String));
    if (format === 'table') process.print(formatTable(heads, rows));
    else if (format === 'json')
      process.print(`${JSON.stringify(json).replace(/"#(\d+)"/g, '$1')}\n`);
    else for (const row of rows) process.print(`${row.join(', ')}\n`);
  }

  /** An id for `show`: JSON has it as a number, which is too long for one of JavaScript's. */
  jsonId(id: string): string {
    return this.is('hex') ? id : `#${BigInt(`0x${id}`)}`;
  }

  /** etcdctl logs JSON, etcdutl lines for people. */
  log(caller: string, msg: string, more: Readonly<Record<string, unknown>> = {}): void {
    const { site, args } = this.process;
    const ts = formatMicroTime(site.clock);
    if (args[0]?.endsWith('etcdctl')) {
      const { logger, ...rest } = more;
      const head = { level: 'info', ts, ...(logger === undefined ? {} : { logger }), caller, msg };
      this.process.printError(`${JSON.stringify({ ...head, ...rest })}\n`);
      return;
    }
    const pairs = Object.entries(more).map(
      ([name, value]) => `"${name}": ${JSON.stringify(value)}`,
    );
    const facts = pairs.length === 0 ? '' : `\t{${pairs.join(', ')}}`;
    this.process.printError(`${ts.slice(0, 19)}Z\tinfo\t${caller}\t${msg}${facts}\n`);
  }

  /** Asks one of the servers, with the certificates that it wants to see. */
  attempt(ask: EtcdRequestBody, endpoints = this.endpoints): Coroutine<EtcdAnswer> {
    const { process } = this;
    const [authority, certificate, key] = ['cacert', 'cert', 'key'].map((name) => this.value(name));
    const tls = { authority, certificate, key, isInsecure: this.is('insecure-skip-tls-verify') };
    const problem = tlsFilesProblem(process, tls);
    if (problem !== undefined) throw new Misuse(problem);
    // A snapshot may be large, so it has no deadline: without certificates it hangs.
    const usualMs = ask.type === 'snapshot' ? Infinity : 5_000;
    const timeoutMs = Math.ceil(parseGoDuration(this.value('command-timeout') ?? '') ?? usualMs);
    return callEtcd({ process, endpoints, timeoutMs, tls }, ask);
  }

  /** As `attempt`; any other answer than the expected one ends the command. */
  *ask<Type extends EtcdAnswer['type']>(
    ask: EtcdRequestBody,
    expected: Type,
    endpoints = this.endpoints,
  ): Coroutine<EtcdAnswer & { readonly type: Type }> {
    const answer = yield* this.attempt(ask, endpoints);
    if (answer.type === expected) return answer as EtcdAnswer & { readonly type: Type };
    throw new Refusal(answer.type === 'error' ? answer.message : `unexpected ${answer.type}`);
  }
}
