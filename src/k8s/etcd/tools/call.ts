/** One invocation of etcdctl or etcdutl: its arguments, flags, requests and output formats. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { type Process } from '../../../host/index.ts';
import { formatMicroTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagSet, scanFlags } from '../../../lib/flags/pflag.ts';
import { callEtcd } from '../client.ts';
import type { EtcdDisk } from '../disk.ts';
import type { EtcdRequestBody, EtcdAnswer } from '../protocol.ts';
import { tlsFilesProblem } from '../tls.ts';
import { type Difference, releaseHas } from '../../../lib/kubernetes/differences.ts';
import { releaseOf } from '../../../host/processes/kubernetes-release.ts';
import { formatTable } from './tables.ts';

export type EtcdctlCommand = (call: EtcdctlCall, disk: EtcdDisk) => Coroutine<void>;

/**
 * Ends the command with `Error: …`. Without a message, the command has already printed the error.
 */
export class EtcdctlError extends Error {}

/** An error in the arguments. It ends the command with exit code 128 instead of 1. */
export class EtcdctlUsageError extends EtcdctlError {}

const booleanFlags =
  'cluster count-only debug from-key h help hex insecure-skip-tls-verify insecure-transport keys-only learner mark-compacted physical prefix print-value-only skip-hash-check'.split(
    ' ',
  );
const valueFlags = (
  'bump-revision cacert cert command-timeout consistency data-dir dial-timeout endpoints initial-advertise-peer-urls ' +
  'initial-cluster initial-cluster-token keepalive-time keepalive-timeout key limit name order peer-urls rev sort-by w wal-dir write-out'
).split(' ');

/** Returns the lines of the help that list the simulated flags. */
export const flagLines = (): string =>
  [...booleanFlags, ...valueFlags]
    .filter((name) => name.length > 1)
    .sort()
    .map((name) => `\t--${name}${valueFlags.includes(name) ? '=VALUE' : ''}\n`)
    .join('');

const flagSet: FlagSet = {
  lookup: (name) =>
    booleanFlags.includes(name) ? { bare: 'true' } : valueFlags.includes(name) ? {} : undefined,
  nameOfShorthand: () => undefined,
};

export class EtcdctlCall {
  readonly process: Process;
  readonly args: string[] = [];
  readonly flags = new Map<string, string>();
  flagError: string | undefined;

  constructor(process: Process) {
    this.process = process;
    // Long flags may also have one dash, and `-wjson` is `-w=json`.
    const typed = process.args.slice(1);
    const end = typed.includes('--') ? typed.indexOf('--') : typed.length;
    const args = typed.map((arg, at) =>
      at < end ? arg.replace(/^-w(?=[a-z])/, '-w=').replace(/^-(?=[a-z][a-z-]*(=|$))/, '--') : arg,
    );
    for (const token of scanFlags(args, flagSet)) {
      if (token.kind === 'argument') this.args.push(token.text);
      else if (token.kind === 'flag') this.flags.set(token.name, token.text);
      else if (token.kind === 'terminator') continue;
      else if (/^(--[a-z-]+(=|$)|-\W$)/.test(token.arg)) this.flagError ??= token.message;
      // An argument such as `-1` is a key or a value.
      else this.args.push(token.arg);
    }
  }

  has(difference: Difference): boolean {
    return releaseHas(releaseOf(this.process), difference);
  }

  /** Throws if a flag is unknown or lacks its value. */
  checkFlags(): void {
    if (this.flagError !== undefined) throw new EtcdctlError(this.flagError);
  }

  /** Whether a boolean flag is set. */
  isSet(name: string): boolean {
    return (this.flags.get(name) ?? 'false') !== 'false';
  }

  /** Returns a flag's value, or else its environment variable, such as ETCDCTL_CACERT. */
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

  /** Prints the result as a table, as JSON or as plain rows, depending on `--write-out`. */
  printResult(
    heads: readonly string[],
    cells: readonly (readonly unknown[])[],
    json: unknown,
  ): void {
    const { process, format } = this;
    const rows = cells.map((row) => row.map(String));
    if (format === 'table') process.print(formatTable(heads, rows, this.has('etcdBoxTables')));
    else if (format === 'json')
      process.print(`${JSON.stringify(json).replace(/"#(\d+)"/g, '$1')}\n`);
    else for (const row of rows) process.print(`${row.join(', ')}\n`);
  }

  /**
   * Marks an id that `printResult` must print as a JSON number, because it is too large for a
   * JavaScript number.
   */
  jsonId(id: string): string {
    return this.isSet('hex') ? id : `#${BigInt(`0x${id}`)}`;
  }

  /** Writes a log line: JSON for etcdctl, human-readable text for etcdutl. */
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

  /** Sends a request to one of the endpoints, with the TLS files from the flags. */
  tryRequest(ask: EtcdRequestBody, endpoints = this.endpoints): Coroutine<EtcdAnswer> {
    const { process } = this;
    const [authority, certificate, key] = ['cacert', 'cert', 'key'].map((name) => this.value(name));
    const tls = { authority, certificate, key, isInsecure: this.isSet('insecure-skip-tls-verify') };
    const problem = tlsFilesProblem(process, tls);
    if (problem !== undefined) throw new EtcdctlUsageError(problem);
    // A snapshot may be large, so it has no timeout: without certificates it hangs.
    const defaultMs = ask.type === 'snapshot' ? Infinity : 5_000;
    const timeoutMs = Math.ceil(parseGoDuration(this.value('command-timeout') ?? '') ?? defaultMs);
    return callEtcd({ process, endpoints, timeoutMs, tls }, ask);
  }

  /** Like `tryRequest`, but throws an EtcdctlError unless the response has the expected type. */
  *request<Type extends EtcdAnswer['type']>(
    ask: EtcdRequestBody,
    expected: Type,
    endpoints = this.endpoints,
  ): Coroutine<EtcdAnswer & { readonly type: Type }> {
    const answer = yield* this.tryRequest(ask, endpoints);
    if (answer.type === expected) return answer as EtcdAnswer & { readonly type: Type };
    throw new EtcdctlError(answer.type === 'error' ? answer.message : `unexpected ${answer.type}`);
  }
}
