/** Parses hey's command line. */
import { normalizePath, type Process } from '../../host/index.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { parseUrfaveFlags, type UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { maxVisitorRate } from '../../lib/traffic/visitors.ts';
import type { ClientRequest } from '../../shell/commands/net/http-messages.ts';
import { parseUrl, type WebAddress } from '../../lib/web/url.ts';
import { hasCorrection, type Corrected } from '../../lib/corrections.ts';
import { formatNote } from '../../lib/notes/format.ts';

interface Load {
  readonly workers: number;
  /** Infinite if the run has a duration. */
  readonly requestsPerWorker: number;
  readonly durationMs: number;
  /** 0 if -q is not given, or exceeds Kubarium's limit. */
  readonly ratePerWorker: number;
}

export interface HeyOptions extends Load {
  readonly url: string;
  readonly address: WebAddress;
  readonly request: ClientRequest;
  /** 0 means none. */
  readonly timeoutMs: number;
  readonly keepsAlive: boolean;
  readonly followsRedirects: boolean;
  readonly isCsv: boolean;
}

export interface UsageProblem {
  readonly message: string;
  readonly code: number;
}

const maxWorkers = 500;
const maxSeconds = 3_600;

const usage = `Usage: hey [options...] <url>

Options:
  -n  How many requests to send (default 200).
  -c  How many workers send at the same time (default 50).
  -q  The most requests a second for each worker.
  -z  Send for this long instead of -n, such as 30s or 2m.
  -t  Seconds to wait for a response (default 20; 0 waits forever).
  -o  With "csv", print a line for each response.
  -m  The HTTP method.
  -H  A header, such as -H "Accept: text/html". May be repeated.
  -A  The Accept header.
  -T  The Content-Type header (default text/html).
  -U  The User-Agent header.
  -a  username:password for basic authentication.
  -d  The body.
  -D  A file with the body.

  -host                 The Host header.
  -cpus                 How many CPUs to use. One is enough for Kubarium's limit.
  -disable-keepalive    Open a new connection for each request.
  -disable-redirects    Do not follow redirects.
  -disable-compression  Do not send Accept-Encoding.

Kubarium sends at most ${maxVisitorRate} requests a second.`;

const spec = {
  flags: `n=int c=int q= z=duration t=int o= m= H= A= T= U= a= d= D= host= cpus=int
    disable-keepalive disable-redirects disable-compression`,
  notSimulated: 'x= h2',
};

const refusal = (message: string): UsageProblem => ({ message, code: 1 });

export function parseOptions(process: Process): HeyOptions | UsageProblem {
  const flags = parseUrfaveFlags(process.args.slice(1), spec);
  if (typeof flags === 'string') return { message: `${flags}\nSee hey -help.`, code: 2 };
  if (flags.has('help')) return { message: usage, code: 0 };
  const [url, extra] = flags.operands;
  if (url === undefined) return refusal(usage);
  if (extra !== undefined)
    return refusal(`kubarium: hey would ignore "${extra}". Put all options before the one URL.`);
  const address = /^https?:\/\//i.test(url) ? parseUrl(url) : undefined;
  if (address === undefined)
    return refusal(`kubarium: hey needs a URL such as http://HOST:PORT/, not "${url}".`);
  const output = flags.value('o') ?? '';
  if (!/^(csv)?$/.test(output)) return refusal('kubarium: the only simulated value of -o is csv.');
  const load = parseLoad(flags, process.machine);
  if (typeof load === 'string') return refusal(load);
  const request = parseRequest(process, flags);
  if (typeof request === 'string') return refusal(request);
  return {
    ...load,
    url,
    address,
    request,
    timeoutMs: Math.min(maxSeconds, Math.max(0, Number(flags.value('t') ?? 20))) * 1000,
    keepsAlive: !flags.has('disable-keepalive'),
    followsRedirects: !flags.has('disable-redirects'),
    isCsv: output === 'csv',
  };
}

function parseLoad(flags: UrfaveArgs, machine: Corrected): Load | string {
  const ms = parseGoDuration(flags.value('z') ?? '0') ?? 0;
  const isTimed = ms > 0;
  const requests = isTimed ? Infinity : Number(flags.value('n') ?? 200);
  const workers = Number(flags.value('c') ?? 50);
  const ratePerWorker = Math.max(0, Number(flags.value('q') ?? 0));
  if (Number.isNaN(ratePerWorker))
    return `invalid value "${flags.value('q')}" for flag -q: parse error`;
  if (requests < 1 || workers < 1) return `${isTimed ? '' : '-n and '}-c cannot be smaller than 1.`;
  if (requests < workers) return '-n cannot be less than -c.';
  if (workers > maxWorkers) return `kubarium: hey has at most ${maxWorkers} workers (-c).`;
  const rate = workers * ratePerWorker;
  const isTooFast = rate > maxVisitorRate;
  if (isTooFast && !hasCorrection(machine, 'heySlowsDown'))
    return `kubarium: ${workers} workers (-c) with -q ${ratePerWorker} would send ${Math.ceil(rate)} requests a second. The limit is ${maxVisitorRate}: try -c 5 -q 4.`;
  const seconds = isTimed
    ? Math.max(ms / 1000, 1 / (ratePerWorker || 1))
    : requests / Math.min(rate || Infinity, maxVisitorRate);
  if (seconds > maxSeconds)
    return `kubarium: hey runs for at most one hour, with at most ${maxVisitorRate} requests a second. Use less, such as -z 5m.`;
  const requestsPerWorker = Math.floor(requests / workers);
  return {
    workers,
    requestsPerWorker,
    ratePerWorker: isTooFast ? 0 : ratePerWorker,
    durationMs: isTimed ? ms : Infinity,
  };
}

function parseRequest(process: Process, flags: UrfaveArgs): ClientRequest | string {
  const headers = new Map([['content-type', flags.value('T') ?? 'text/html']]);
  if (!flags.has('disable-compression')) headers.set('accept-encoding', 'gzip');
  for (const header of flags.values('H')) {
    const [, name, value = ''] = /^([\w-]+):(.+)/.exec(header) ?? [];
    if (name === undefined) return `could not parse the provided input; input = ${header}`;
    if (name.toLowerCase() === 'host')
      return `kubarium: hey would ignore a Host header in -H. Use -host ${value.trim()}`;
    headers.set(name.toLowerCase(), value.trim());
  }
  const file = flags.value('D');
  const body = file ? process.files.read(normalizePath(file, process.cwd)) : flags.value('d');
  if (file && body === undefined) return `open ${file}: no such file or directory`;
  const account = flags.value('a');
  if (account?.includes(':') === false)
    return `could not parse the provided input; input = ${account}`;
  if (account) process.printError(`kubarium: ${formatNote('heyAccount')}\n`);
  const fromFlags = {
    host: flags.value('host'),
    accept: flags.value('A'),
    authorization: account && `Basic ${encodeBase64(account)}`,
    'content-length': body && String(byteLength(body)),
    'user-agent': `${flags.value('U') ?? headers.get('user-agent') ?? ''} hey/0.0.1`.trim(),
  };
  for (const [name, value] of Object.entries(fromFlags)) if (value) headers.set(name, value);
  const method = (flags.value('m') || 'GET').toUpperCase();
  return { method, headers: Object.fromEntries(headers), body };
}
