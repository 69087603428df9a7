/** Finds the addresses in a container's variables, arguments and configuration files, whatever their format. */
import type { AssumedCall } from '../../../lib/assumptions.ts';
import { isIp } from '../../net/address.ts';

export interface ContainerSettings {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** The texts of its configuration files, by path. */
  readonly files: Readonly<Record<string, string>>;
}

/** A word that may be the address of a Service. */
export interface NamedAddress {
  readonly host: string;
  readonly scheme: string | undefined;
  readonly port: number | undefined;
  /** The port in a setting beside it, as in `DB_PORT` for `DB_HOST`. */
  readonly nearbyPort: number | undefined;
  /** Whether it is certainly an address. `redis:7` in another place may be an image. */
  readonly isCertain: boolean;
  /** The words of the setting's name and of the sections around it, such as `spring redis host`. */
  readonly context: string;
  readonly source: AssumedCall['source'];
}

const addressWords =
  'host ?name|host|addr|address|addresse|server|endpoint|url|uri|dsn|broker|upstream';
const addressEnding = new RegExp(
  `((${addressWords})s?|(?<= )(service|svc)|(proxy|cgi|grpc|wsgi) pass|\\b(seeds|nodes|h))$`,
);
const addressStart = /^(host|url|addr)s? (?!.*\b(user|password|name|type|path|port|prefix)$)/;
/** Settings with addresses that the program does not connect to. */
const unusedAddress =
  /\b(cors|origins?|allow(ed)?|whitelist|trusted|redirect|callback|public|advertised?|no proxy|listen|bind|issuer|audience|resolver|image|server name|header|virtual)\b|\b(ext(ernal)? (url|endpoint)|(dd|otel|log) service|(web|app) server)$/;

const token = /[^\s"'`,;=(){}[\]<>|\\]+/g;
const hostAndPort = /^([a-z\d][a-z\d.-]*)(?::(\d{1,5}))?(?:[/?#]|$)/;
const maxAddresses = 500;

/** Returns the lower-case words of a name such as `dbHost`, `DB_HOST` or `--db-host`. */
export const wordsOf = (name: string): string =>
  name
    .slice(0, 200)
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll(/[^A-Za-z]+/g, ' ')
    .trim()
    .toLowerCase();

/** A word of a text, and the name of the setting whose value it may be. */
interface Value {
  readonly text: string;
  readonly key: string;
  readonly sections: string;
  /** Whether a comma joins it to the value before. */
  readonly isListed: boolean;
}

/** Returns the words of a line. A word's key is the word before it, or before its list. */
function* valuesIn(line: string, firstKey: string, sections: string): Generator<Value> {
  let [key, previous, end] = [firstKey, firstKey, 0];
  for (const { 0: text, index } of line.matchAll(token)) {
    if (text === ':' || text === '-') continue;
    const isListed = /^["']? ?, ?["']?$/.test(line.slice(end, index));
    end = index + text.length;
    if (!isListed) key = previous;
    previous = text;
    const isKey = !text.includes('/') && /^["']? ?[:=]/.test(line.slice(end, end + 3));
    if (!isKey) yield { text, key, sections, isListed };
  }
}

/** Returns the words of a text without its comments. Indentation and `[headings]` give the sections. */
function* valuesOf(text: string, name = ''): Generator<Value> {
  const parents = [{ indent: -2, key: name }];
  let isInComment = false;
  for (const whole of text.split('\n')) {
    const isComment: boolean = isInComment || /^\s*(<!--|\/\*)/.test(whole);
    isInComment = isComment && !/-->|\*\//.test(whole);
    const [line = ''] = whole.split(/(?:^|\s)(?:#|\/\/|<!--)|^\s*[;!]/, 1);
    if (isComment || line.trim() === '') continue;
    const heading = /^\[([\w. -]+)\]\s*$/.exec(line)?.[1];
    const indent = heading === undefined ? line.search(/[^\s-]/) : -1;
    while (parents.length > 1 && (parents.at(-1)?.indent ?? 0) >= indent) parents.pop();
    const sections = parents.slice(-4).map(({ key }) => key);
    yield* valuesIn(line, sections.at(-1) ?? '', sections.join(' '));
    if (heading !== undefined || /[:{[]$/.test(line.trimEnd()))
      parents.push({ indent, key: /[\w.][\w.-]*/.exec(line)?.[0] ?? sections.at(-1) ?? '' });
  }
}

/** Returns the words that a host's setting and its port's have in common. */
const stemOf = ({ key, sections }: Value, ending: RegExp): string =>
  wordsOf(sections.endsWith(key) ? sections : `${sections} ${key}`)
    .replace(ending, '')
    .trim();

function portsIn(values: readonly Value[]): ReadonlyMap<string, number> {
  const ports = values.filter(({ text, key }) => /^\d{1,5}$/.test(text) && /port:?$/i.test(key));
  return new Map(ports.map((value) => [stemOf(value, /port$/), Number(value.text)]));
}

function addressesIn(
  values: readonly Value[],
  ports: ReadonlyMap<string, number>,
  sourceOf: (value: Value) => AssumedCall['source'],
): NamedAddress[] {
  const found: NamedAddress[] = [];
  let scheme: string | undefined;
  for (const value of values) {
    const text = value.text.toLowerCase();
    const at = text.indexOf('://');
    if (at >= 0) scheme = text.slice(text.lastIndexOf(':', at - 1) + 1, at);
    else if (!value.isListed) scheme = undefined;
    // Only gRPC's `dns:///cart` has a host after three slashes.
    const rest = at < 0 ? text : text.slice(at + (text.startsWith('dns:///') ? 4 : 3));
    const [, name, port] = hostAndPort.exec(rest.slice(rest.lastIndexOf('@') + 1)) ?? [];
    if (name === undefined || Number(port) > 65_535 || /^\d+$/.test(name)) continue;
    const key = wordsOf(value.key);
    const isCertain =
      scheme !== undefined ||
      addressEnding.test(key) ||
      addressStart.test(key) ||
      /\.svc(\.|$)/.test(name);
    const context = wordsOf(`${value.sections} ${value.key}`);
    if ((!isCertain && port === undefined) || unusedAddress.test(context)) continue;
    found.push({
      host: name,
      scheme,
      port: port === undefined ? undefined : Number(port),
      nearbyPort: ports.get(stemOf(value, addressEnding)),
      isCertain,
      context,
      source: sourceOf(value),
    });
  }
  return found;
}

/** Leaves out the names of nginx's `upstream` blocks, which stand for the servers in them. */
function withoutUpstreamNames(values: readonly Value[]): readonly Value[] {
  const names = new Set(values.flatMap(({ key, text }) => (key === 'upstream' ? text : [])));
  if (!values.some(({ key }) => key.endsWith('_pass'))) return values;
  return values.filter(
    ({ key, text }) => key === 'server' || !names.has(text.replace(/^\w+:\/\/|\/.*/g, '')),
  );
}

/** Whether the kubelet has set a variable, as it does for every Service of the namespace. */
const isServiceVariable = (name: string, value: string): boolean =>
  /_SERVICE_HOST$|_PORT(_\d+_[A-Z]+(_ADDR)?)?$/.test(name) &&
  isIp(value.replace(/^\w+:\/\/|:\d+$/g, ''));

/** Returns the possible addresses: first those in variables, then in arguments, then in files. */
export function findAddresses({ env, args, files }: ContainerSettings): readonly NamedAddress[] {
  const variables = Object.entries(env)
    .filter(([name, value]) => name !== 'HOSTNAME' && !isServiceVariable(name, value))
    .map(([name, value]) => ({ name, values: [...valuesOf(value, name)] }));
  const envPorts = portsIn(variables.flatMap(({ values }) => values));
  const words = [...valuesOf(args.join(' '))];
  // Any other word may be the value of a Secret.
  const flagOf = ({ key }: Value): string => (/^--?[a-z][\w.-]*$/i.test(key) ? key : 'args');
  return [
    ...variables.flatMap(({ name, values }) =>
      addressesIn(values, envPorts, () => ({ in: 'env', name })),
    ),
    ...addressesIn(words, portsIn(words), (value) => ({ in: 'args', name: flagOf(value) })),
    ...Object.entries(files).flatMap(([name, text]) => {
      // A file of one word is a key of a Secret or a ConfigMap, such as `db-host`.
      const key = /\s/.test(text.trim()) ? '' : name.slice(name.lastIndexOf('/') + 1);
      const values = withoutUpstreamNames([...valuesOf(text, key)]);
      return addressesIn(values, portsIn(values), () => ({ in: 'file', name }));
    }),
  ].slice(0, maxAddresses);
}
