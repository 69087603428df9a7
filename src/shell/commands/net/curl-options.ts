import { encodeBase64 } from '../../../lib/formats/base64.ts';
import { normalizePath, type Process } from '../../../host/index.ts';
import { parseSecondsToMs } from '../../numbers.ts';
import { CookieJar } from './curl-cookies.ts';
import { readInput } from '../../command.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { findOption, type OptionSpec } from '../../../lib/flags/getopt.ts';
import { noteOption, realOptionsOf } from '../../../host/processes/options.ts';

/** curl's parsed command line. */
export interface CurlOptions {
  readonly urls: readonly string[];
  /** Whether sets and ranges in a URL are expanded. `-g` turns it off. */
  readonly expandsUrls: boolean;
  /** `-G`: the data to append to each URL. */
  readonly query: string | undefined;
  readonly method: string | undefined;
  /** A repeated header has one value on each line. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;

  readonly showsErrors: boolean;
  readonly showsHeaders: boolean;
  readonly isHead: boolean;
  readonly isVerbose: boolean;
  readonly isInsecure: boolean;
  /** `--cacert`, `--cert` and `--key`. */
  readonly authorityFile: string | undefined;
  readonly certificateFile: string | undefined;
  readonly keyFile: string | undefined;
  readonly followsRedirects: boolean;
  readonly failsOnError: boolean;
  readonly connectTimeoutMs: number | undefined;
  readonly maxTimeMs: number | undefined;
  /** The file for the current URL. `outputs` has one for each `-o`, in the order of the URLs. */
  readonly output: string | undefined;
  readonly outputs: readonly string[];
  readonly isRemoteName: boolean;
  readonly writeOut: string | undefined;
  /**
   * `--retry`: the count, the delay (by default it grows), and whether refused connections count.
   */
  readonly retries: number;
  readonly retryDelayMs: number | undefined;
  readonly retriesRefusals: boolean;
  readonly retriesAll: boolean;
  readonly retryMaxMs: number;
  readonly maxRedirects: number;
  readonly showsProgress: boolean;
  readonly failsWithBody: boolean;
  /** `-D`: the file for the response headers. */
  readonly headerFile: string | undefined;
  /** The cookie engine, which `-c` and a file name for `-b` turn on. */
  readonly cookies: CookieJar | undefined;
  readonly decompresses: boolean;
  readonly cookieFile: string | undefined;
  /** `--resolve host:port:address`: addresses by host and port. */
  readonly addresses: ReadonlyMap<string, string>;
}

export const curlSpec: OptionSpec = {
  simulated: `cacert= cert,E= connect-timeout= cookie,b= cookie-jar,c= compressed
    data,d= data-binary= data-raw= data-urlencode=
    dump-header,D= fail,f fail-with-body get,G globoff,g head,I header,H= help,h include,i insecure,k
    json= key= location,L
    max-redirs= max-time,m= no-progress-meter output,o= referer,e= remote-name,O
    remote-name-all request,X= resolve= retry=
    retry-all-errors retry-connrefused retry-delay= retry-max-time= show-error,S silent,s url= user,u=
    user-agent,A= verbose,v version,V write-out,w=`,
  noEffect: `disable,q http1.1 ipv4,4 keepalive-time= no-buffer,N no-keepalive noproxy=
    proto= tcp-nodelay tlsv1,1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3`,
  noted: 'http1.0,0 http2 limit-rate= progress-bar,# tls-max= trace-time',
};

/** Returns the real curl's options. It also accepts `--no-NAME` for its switches. */
const realOptions = (process: Process) =>
  realOptionsOf(process)?.flatMap((one) => [
    one,
    one.startsWith('--no-') ? `--${one.slice(5)}` : one.replace('--', '--no-'),
  ]);

/** Parses curl's arguments. Returns an error message if they are invalid. */
export function* parseCurlOptions(process: Process): Coroutine<CurlOptions | string> {
  const values = new Map<string, string[]>();
  const add = (name: string, value: string) =>
    values.set(name, [...(values.get(name) ?? []), value]);
  const words = process.args.slice(1);
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!/^-./.test(word)) {
      add('url', word);
      continue;
    }
    const written = word.startsWith('--') ? word : word.slice(0, 2);
    const rest = word.slice(written.length);
    const found = findOption(curlSpec, written, () => realOptions(process));
    if ('problem' in found) {
      const isReal = found.problem === 'not simulated';
      return `option ${written}: is ${isReal ? 'not simulated in Kubarium' : found.problem}`;
    }
    if (found.isNoted) noteOption(process, written);
    const option = { name: found.names[0] ?? '', isValued: found.takes === 'value' };
    if (!option.isValued && rest !== '') words.unshift(`-${rest}`);
    const value = option.isValued ? rest || words.shift() : '';
    if (value === undefined) return `option ${written}: requires parameter`;
    if (
      /^(connect-timeout|max-time|max-redirs|retry(-delay|-max-time)?)$/.test(option.name) &&
      parseSecondsToMs(value) === undefined
    )
      return `option --${option.name}: expected a proper numerical parameter`;
    if (!/^(data|json)/.test(option.name)) add(option.name, value);
    else {
      const data = yield* dataOf(process, option.name, value);
      if (data === undefined) return `option ${written}: error encountered when reading a file`;
      add('data', data);
      if (option.name === 'json') add('json', '');
    }
  }
  return optionsOf(process, values);
}

/**
 * Returns the body for a `--data*` option. `@` names a file; if it is missing, returns undefined.
 */
function* dataOf(process: Process, name: string, value: string): Coroutine<string | undefined> {
  if (name === 'data-urlencode')
    return value.replace(
      /^([^=]*=)?([^]*)$/,
      (_, key: string | undefined, text: string) => (key ?? '') + encodeURIComponent(text),
    );
  if (name === 'data-raw' || !value.startsWith('@')) return value;
  const text =
    value === '@-'
      ? yield* readInput(process)
      : process.files.read(normalizePath(value.slice(1), process.cwd));
  // `--data` strips newlines, which is why YAML must be sent with --data-binary.
  return name === 'data' ? text?.replaceAll(/[\r\n]/g, '') : text;
}

function optionsOf(process: Process, values: ReadonlyMap<string, readonly string[]>): CurlOptions {
  const last = (name: string) => values.get(name)?.at(-1);
  const ms = (name: string) => {
    const seconds = last(name);
    return seconds === undefined ? undefined : Number(seconds) * 1000;
  };
  const data = values.get('data')?.join('&');
  const query = values.has('get') ? data : undefined;
  const body = query === undefined ? data : undefined;
  const headers: Record<string, string> = {
    'user-agent': last('user-agent') ?? 'curl/7.88.1',
    accept: '*/*',
    ...(values.has('compressed') ? { 'accept-encoding': 'deflate, gzip, br, zstd' } : {}),
    ...(body === undefined ? {} : { 'content-type': 'application/x-www-form-urlencoded' }),
    ...(values.has('json')
      ? { accept: 'application/json', 'content-type': 'application/json' }
      : {}),
  };
  const [user, referer, cookieFile] = ['user', 'referer', 'cookie-jar'].map(last);
  const cookies = values.get('cookie') ?? [];
  const cookie = cookies.filter((one) => one.includes('=')).join('; ');
  const cookieFiles = cookies.filter((one) => !one.includes('='));
  const keepsCookies = cookieFile !== undefined || cookieFiles.length > 0;
  if (user !== undefined) headers['authorization'] = `Basic ${encodeBase64(user)}`;
  if (cookie !== '') headers['cookie'] = cookie;
  if (referer !== undefined) headers['referer'] = referer;
  const given = new Set<string>();
  for (const header of values.get('header') ?? []) {
    const [name = '', value = ''] = header.split(/:\s*(.*)/s);
    const key = name.toLowerCase();
    // `Name:` without a value removes one of curl's own headers.
    if (value === '') {
      if (!given.has(key)) delete headers[key];
      continue;
    }
    headers[key] = given.has(key) ? `${headers[key]}\n${value}` : value;
    given.add(key);
  }
  return {
    urls: values.get('url') ?? [],
    expandsUrls: !values.has('globoff'),
    query,
    headers,
    body,
    method: last('request'),
    cookies: keepsCookies ? new CookieJar(process, cookieFiles) : undefined,
    cookieFile,
    decompresses: values.has('compressed'),

    showsErrors: !values.has('silent') || values.has('show-error'),
    showsHeaders: values.has('include') || values.has('head'),
    isHead: values.has('head'),
    isVerbose: values.has('verbose'),
    isInsecure: values.has('insecure'),
    authorityFile: last('cacert'),
    certificateFile: last('cert'),
    keyFile: last('key'),
    followsRedirects: values.has('location'),
    failsOnError: values.has('fail') || values.has('fail-with-body'),
    failsWithBody: values.has('fail-with-body'),
    headerFile: last('dump-header'),
    retries: Number(last('retry') ?? 0),
    retryDelayMs: ms('retry-delay') || undefined,
    retriesRefusals: values.has('retry-connrefused'),
    retriesAll: values.has('retry-all-errors'),
    retryMaxMs: ms('retry-max-time') || Infinity,
    maxRedirects: Number(last('max-redirs') ?? 50),
    showsProgress: !values.has('silent') && !values.has('no-progress-meter'),
    connectTimeoutMs: ms('connect-timeout'),
    maxTimeMs: ms('max-time'),
    output: undefined,
    outputs: values.get('output') ?? [],
    isRemoteName: values.has('remote-name') || values.has('remote-name-all'),
    writeOut: last('write-out'),
    addresses: new Map(
      (values.get('resolve') ?? []).map((one) => {
        const [, name = '', address = ''] = /^\+?([^:]*:\d+):(.*)$/.exec(one) ?? [];
        return [name, address] as const;
      }),
    ),
  };
}
