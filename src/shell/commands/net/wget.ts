/**
 * `wget`, and the output of BusyBox's version of it (networking/wget.c, libbb/xconnect.c).
 *
 * BusyBox's `wget` never verifies a server's certificate, in Kubarium and in reality.
 */
import { type Process, type Program, normalizePath } from '../../../host/index.ts';
import { exchange } from '../../../host/net/exchange.ts';
import { type HttpResponse } from '../../../host/net/http.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, failWith, type ParsedArgs } from '../../command.ts';
import { isGnu } from '../gnu.ts';
import { gnuWget, downloadPath } from './gnu-wget.ts';
import { parseHeaderOptions } from './header-options.ts';
import { parseUrl, type WebAddress } from '../../../lib/web/url.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import { isPlainResponseToTls, requestTo, responseOf } from './http-messages.ts';
import { printDownloadNote } from '../../../host/notes/missing-files.ts';
import { noteLoadLoop } from './load-loop.ts';

const reasons: Readonly<Record<string, string>> = {
  refused: 'Connection refused',
  unreachable: 'Host is unreachable',
  timeout: 'Connection timed out',
};
const maxRedirects = 5;
/** The timeout for the whole transfer, unless -T sets one. */
const defaultTimeoutSeconds = 900;

const twoLetterOptions = new Map([
  ['-nc', '--no-clobber'],
  ['-nd', '--no-directories'],
  ['-nH', '--no-host-directories'],
  ['-np', '--no-parent'],
  ['-nv', '--no-verbose'],
]);

export const wget: Program = command(
  'wget',
  {
    simulated: `c,continue ca-certificate= header= no-check-certificate no-clobber no-verbose N,timestamping O,output-document= P,directory-prefix=
    post-data= q,quiet S,server-response spider,s t,tries=
    T,timeout,connect-timeout,read-timeout= U,user-agent=`,
    noEffect: `4,inet4-only https-only no-cache no-directories no-hsts no-parent
    no-proxy v,verbose Y=`,
    noted: `content-disposition d,debug dns-timeout= limit-rate= progress= retry-connrefused
    show-progress w,wait= waitretry=`,
    counts: 't',
    seconds: 'T',
    normalize: (args) => args.map((word) => twoLetterOptions.get(word) ?? word),
  },
  function* (process, words) {
    if (words.operands.length === 0) {
      process.printError('wget: missing URL\n');
      return 1;
    }
    let status = 0;
    for (const url of words.operands) {
      status = (yield* (isGnu(process) ? gnuWget : download)(process, url, words)) || status;
      printDownloadNote(process, url);
    }
    return status;
  },
);

function* download(process: Process, url: string, words: ParsedArgs): Coroutine<number> {
  noteLoadLoop(process);
  let address = parseUrl(url);
  for (let hops = 0; hops <= maxRedirects; hops++) {
    if (address === undefined || !['http', 'https'].includes(address.scheme)) {
      return failWith(process, `not an http or ftp url: ${url}`);
    }
    const response: HttpResponse | number = yield* sendRequest(process, address, words);
    if (typeof response === 'number') return response;
    const { status, reason, headers } = response;
    const location = headers['Location'] ?? headers['location'];
    if (status >= 300 && status < 400 && location !== undefined) {
      // BusyBox reads any other relative location as a host name.
      address = location.startsWith('/') ? { ...address, path: location } : parseUrl(location);
      continue;
    }
    if (status < 200 || status > 299) {
      return failWith(process, `server returned error: HTTP/1.1 ${status} ${reason}`);
    }
    return save(process, address, words, response);
  }
  return failWith(process, 'too many redirections');
}

function* sendRequest(
  process: Process,
  address: WebAddress,
  words: ParsedArgs,
): Coroutine<HttpResponse | number> {
  const { host, port, path, authority } = address;
  const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) return failWith(process, `bad address '${host}'`);
  if (!words.has('q')) process.printError(`Connecting to ${host} (${ip}:${port})\n`);
  const seconds = words.value('T');
  const data = words.value('post-data');
  const headers = {
    host: authority,
    'user-agent': words.value('U') ?? 'Wget',
    connection: 'close',
    ...parseHeaderOptions(words.values('header')),
  };
  const method = data === undefined ? 'GET' : 'POST';
  const request = requestTo(address, { method, headers, body: data });
  const result = yield* exchange(process, { ip, port }, request, {
    note: `${method} ${path}`,
    timeoutMs: Number(seconds ?? defaultTimeoutSeconds) * 1000,
  });
  if (result.type === 'failure') {
    const { phase, reason } = result;
    if (reason === 'late') return failWith(process, 'download timed out');
    if (phase === 'answer') {
      return failWith(
        process,
        `error getting response: ${reason === 'reset' ? 'Connection reset by peer' : 'Success'}`,
      );
    }
    return failWith(process, `can't connect to remote host (${ip}): ${reasons[reason] ?? reason}`);
  }
  const response = responseOf(result.payload);
  if (response === undefined || isPlainResponseToTls(address, result.payload))
    return failWith(process, 'error getting response');
  if (words.has('S')) {
    const { status, reason, headers: given } = response;
    const lines = Object.entries(given).map(([name, value]) => `  ${name}: ${value}\n`);
    process.printError(`  HTTP/1.1 ${status} ${reason}\n${lines.join('')}  \n`);
  }
  return response;
}

function save(
  process: Process,
  address: WebAddress,
  words: ParsedArgs,
  response: HttpResponse,
): number {
  const isQuiet = words.has('q');
  if (words.has('spider')) {
    if (!isQuiet) process.printError('remote file exists\n');
    return 0;
  }
  const name = words.value('O') ?? downloadPath(process, address, words);
  const isOut = name === '-';
  if (!isQuiet) process.printError(isOut ? 'writing to stdout\n' : `saving to '${name}'\n`);
  if (isOut) process.print(response.body);
  else if (
    !words.has('O') &&
    !words.has('c') &&
    process.files.stat(normalizePath(name, process.cwd)) !== undefined
  ) {
    return failWith(process, `can't open '${name}': File exists`);
  } else if (name !== '/dev/null')
    process.files.write(normalizePath(name, process.cwd), response.body);
  if (isQuiet) return 0;
  const shown = (isOut ? '-' : name).slice(0, 20).padEnd(20);
  const count = String(byteLength(response.body)).padStart(5);
  process.printError(`\r${shown} 100% |${'*'.repeat(32)}| ${count}  0:00:00 ETA\n`);
  process.printError(isOut ? 'written to stdout\n' : `'${name}' saved\n`);
  return 0;
}
