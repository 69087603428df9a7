/** GNU Wget 1.21, as on Debian and Ubuntu, with its verbose output (src/http.c, src/progress.c). */
import { normalizePath, type Process, sleep } from '../../../host/index.ts';
import { exchange } from '../../../host/net/exchange.ts';
import { type HttpResponse } from '../../../host/net/http.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ParsedArgs } from '../../command.ts';
import { formatDate } from '../date-format.ts';
import { parseHeaderOptions } from './header-options.ts';
import { parseUrl, redirectTarget, type WebAddress } from '../../../lib/web/url.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import { isPlainResponseToTls, requestTo, responseOf } from './http-messages.ts';
import { joinPath } from '../file-helpers.ts';
import { wgetHandshakeErrors, wgetTrust } from './wget-tls.ts';

const reasons: Readonly<Record<string, string>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
  late: 'Connection timed out',
};

const stamp = ({ site }: Process): string => formatDate(site.clock, '%F %T');

/** Downloads a URL. Exits with 4 for a network failure, 5 for a refused certificate and 8 for an error response. */
export function* gnuWget(process: Process, url: string, words: ParsedArgs): Coroutine<number> {
  const log = (text: string) => {
    if (
      !words.has('q') &&
      (!words.has('no-verbose') || /ERROR|failed|unable|does not match/i.test(text))
    )
      process.printError(text);
  };
  let address = parseUrl(url);
  const kept =
    address &&
    words.has('no-clobber') &&
    (words.value('O') ?? downloadPath(process, address, words));
  if (kept && process.files.stat(normalizePath(kept, process.cwd)) !== undefined) {
    log(`File \u2018${kept}\u2019 already there; not retrieving.\n\n`);
    return Number(words.has('O'));
  }
  for (let hops = 0; hops <= 20; hops++) {
    if (address === undefined || !['http', 'https'].includes(address.scheme)) {
      log(`${url}: Unsupported scheme.\n`);
      return 1;
    }
    log(`--${stamp(process)}--  ${address.scheme}://${address.authority}${address.path}\n`);
    let response: Outcome = yield* sendRequest(process, address, words, log);
    for (let left = Number(words.value('t') ?? 1); response === 'timeout' && left > 1; left--) {
      log('Retrying.\n\n');
      yield* sleep(1000);
      response = yield* sendRequest(process, address, words, log);
    }
    if (typeof response !== 'object') return response === 'untrusted' ? 5 : 4;
    const { status, reason, headers } = response;
    log(`HTTP request sent, awaiting response... ${words.has('S') ? '' : `${status} ${reason}`}\n`);
    if (words.has('S')) {
      const lines = Object.entries(headers).map(([name, value]) => `  ${name}: ${value}\n`);
      process.printError(`  HTTP/1.1 ${status} ${reason}\n${lines.join('')}`);
    }
    const location = headers['Location'] ?? headers['location'];
    if (status >= 300 && status < 400 && location !== undefined) {
      log(`Location: ${location} [following]\n`);
      address = redirectTarget(address, location);
      continue;
    }
    if (status < 200 || status > 299) {
      log(`${stamp(process)} ERROR ${status}: ${reason}.\n\n`);
      return 8;
    }
    return save(process, address, words, response, log);
  }
  log('20 redirections exceeded.\n');
  return 8;
}

type Outcome = HttpResponse | 'timeout' | 'untrusted' | undefined;
type Log = (text: string) => void;

function* sendRequest(
  process: Process,
  address: WebAddress,
  words: ParsedArgs,
  log: Log,
): Coroutine<Outcome> {
  const { host, port, path, authority } = address;
  const trust = address.scheme === 'https' ? wgetTrust(process, host, words, log) : undefined;
  const isAddress = /^[\d.]+$/.test(host);
  const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
  if (!isAddress)
    log(`Resolving ${host} (${host})... ${ip ?? 'failed: Name or service not known.'}\n`);
  if (ip === undefined) {
    log(`wget: unable to resolve host address \u2018${host}\u2019\n`);
    return undefined;
  }
  const data = words.value('post-data');
  const headers = {
    host: authority,
    'user-agent': words.value('U') ?? 'Wget/1.21.4',
    accept: '*/*',
    connection: 'Keep-Alive',
    ...parseHeaderOptions(words.values('header')),
  };
  log(`Connecting to ${isAddress ? `${host}:${port}` : `${host} (${host})|${ip}|:${port}`}... `);
  const result = yield* exchange(
    process,
    { ip, port },
    requestTo(
      address,
      { method: data === undefined ? 'GET' : 'POST', headers, body: data },
      trust && { trust },
    ),
    {
      note: `GET ${path}`,
      timeoutMs: Number(words.value('T') ?? 900) * 1000,
      opened: () => log('connected.\n'),
    },
  );
  if (result.type === 'answer' && isPlainResponseToTls(address, result.payload)) {
    log('Unable to establish SSL connection.\n');
    return undefined;
  }
  const response = result.type === 'answer' ? responseOf(result.payload) : undefined;
  const errors = response && wgetHandshakeErrors(response, trust, ip);
  if (errors !== undefined) {
    log(errors);
    return errors.includes('certificate') ? 'untrusted' : undefined;
  }
  if (response !== undefined) return response;
  const isLost = result.type === 'answer' || result.phase === 'answer';
  log(
    isLost
      ? 'HTTP request sent, awaiting response... No data received.\n'
      : `failed: ${reasons[result.reason] ?? result.reason}.\n`,
  );
  return result.type === 'failure' && /late|timeout/.test(result.reason) ? 'timeout' : undefined;
}

// oxlint-disable-next-line max-params -- the request, the response and the logger
function save(
  process: Process,
  address: WebAddress,
  words: ParsedArgs,
  response: HttpResponse,
  log: Log,
): number {
  const { body, headers } = response;
  const bytes = byteLength(body);
  const type = headers['Content-Type']?.split(';')[0] ?? 'application/octet-stream';
  log(`Length: ${bytes} [${type}]\n`);
  if (words.has('spider')) {
    log('Remote file exists.\n\n');
    return 0;
  }
  const path = downloadPath(process, address, words);
  const name =
    words.value('O') ?? (words.has('c') || words.has('N') ? path : freeName(process, path));
  const isOut = name === '-';
  log(`Saving to: \u2018${isOut ? 'STDOUT' : name}\u2019\n\n`);
  if (isOut) process.print(body);
  else if (
    name !== '/dev/null' &&
    process.files.write(normalizePath(name, process.cwd), body) !== undefined
  ) {
    log(`${name}: No such file or directory\n`);
    return 3;
  }
  const shown = (isOut ? '-' : name).slice(0, 19).padEnd(19);
  log(
    process.tty === undefined
      ? `     0K ${'.'.repeat(Math.min(50, Math.floor(bytes / 1024))).padEnd(54)} 100% 5.71M=0s\n`
      : `${shown} 100%[===================>] ${String(bytes).padStart(7)}  --.-KB/s    in 0s      \n`,
  );
  if (words.has('no-verbose') && !words.has('q'))
    process.printError(
      `${stamp(process)} URL:${address.scheme}://${address.authority}${address.path} [${bytes}/${bytes}] -> "${name}" [1]\n`,
    );
  const end = isOut ? 'written to stdout' : `\u2018${name}\u2019 saved`;
  log(`\n${stamp(process)} (5.71 MB/s) - ${end} [${bytes}/${bytes}]\n\n`);
  return 0;
}

/** Returns the default name of a download. Creates the directory of `-P`. */
export function downloadPath(
  { files, cwd }: Process,
  { path }: WebAddress,
  { value }: ParsedArgs,
): string {
  const name = path.replace(/\?.*/, '').split('/').at(-1) || 'index.html';
  const directory = value('P');
  if (directory === undefined) return name;
  files.makeDirectory(normalizePath(directory, cwd));
  return joinPath(directory, name);
}

/** Returns an unused file name. If `name` exists, the download is saved as `name.1`. */
function freeName(process: Process, name: string): string {
  const isTaken = (one: string) =>
    process.files.stat(normalizePath(one, process.cwd)) !== undefined;
  let number = 0;
  while (isTaken(number === 0 ? name : `${name}.${number}`)) number += 1;
  return number === 0 ? name : `${name}.${number}`;
}
