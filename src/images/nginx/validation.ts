/** Checks directives and their values, with nginx's messages: src/core/ngx_conf_file.c. */
import { isIp, parseCidr } from '../../host/net/address.ts';
import { type DirectiveSpec, isOpaqueBlock, parseDirectiveTable } from './directives-data.ts';
import { cachedByDirectives, type Directive } from './syntax.ts';
import { compilePattern, parameterOf, parseSize, parseTime } from './values.ts';

/** Matches the directives of the modules that the image can load with `load_module`. */
const dynamicModuleDirective = /^(js_|geoip_|image_filter|xslt_|xml_entities|otel_)/;

/** Returns all directives at any depth, except the rows of `map`, `types` and the like. */
export const allDirectives = cachedByDirectives((directives): readonly Directive[] =>
  directives.flatMap((one) =>
    one.block === undefined || isOpaqueBlock(one.name) ? one : [one, ...allDirectives(one.block)],
  ),
);

/** Returns the first error in a configuration, given the table of known directives. */
export function validateConfiguration(
  main: readonly Directive[],
  table: string,
): string | undefined {
  const known = parseDirectiveTable(table);
  const loadsModules = main.some(({ name }) => name === 'load_module');
  const validateBlock = (directives: readonly Directive[], context: string): string | undefined => {
    const seen = new Set<string>();
    for (const directive of directives) {
      const { name, block, location } = directive;
      if (loadsModules && dynamicModuleDirective.test(name)) continue;
      const problem = validateDirective(directive, known.get(name), context, seen);
      if (problem !== undefined) return problem + location;
      if (block === undefined || isOpaqueBlock(name)) continue;
      const inner = validateBlock(block, innerContext(name, context));
      if (inner !== undefined) return inner;
    }
    return undefined;
  };
  const hasEvents = main.some(({ name }) => name === 'events');
  return (
    validateBlock(main, 'm') ??
    (hasEvents ? missingZone(allDirectives(main)) : 'no "events" section in configuration')
  );
}

function innerContext(name: string, outer: string): string {
  if (name === 'if') return outer === 's' ? 'i' : 'j';
  return name === 'limit_except' ? 'x' : name.charAt(0);
}

/** @param seen what the block already has of the directives that it may have only once. */
// oxlint-disable-next-line max-params -- a directive and its surroundings
function validateDirective(
  directive: Directive,
  specs: readonly DirectiveSpec[] | undefined,
  context: string,
  seen: Set<string>,
): string | undefined {
  const { name, args, block } = directive;
  if (specs === undefined) return `unknown directive "${name}"`;
  const here = specs.find(({ contexts }) => contexts.includes(context));
  if (here === undefined) return `"${name}" directive is not allowed here`;
  const { type, argumentCounts: counts } = here;
  if (type === '{' && block === undefined) return `directive "${name}" has no opening "{"`;
  if (type !== '{' && block !== undefined) return `directive "${name}" is not terminated by ";"`;
  const hasCount = counts.endsWith('+')
    ? args.length >= Number(counts.slice(0, -1) || 1)
    : counts.includes(String(args.length));
  if (!hasCount) return `invalid number of arguments in "${name}" directive`;
  if (name === 'location' && !/^[~@]/.test(args[0] ?? '')) {
    const key = `location ${args[0] === '=' ? '=' : ''}${args.at(-1)}`;
    if (seen.has(key)) return `duplicate location "${args.at(-1)}"`;
    seen.add(key);
  }
  if (/[a-z]/.test(type) && seen.has(name)) return `"${name}" directive is duplicate`;
  seen.add(name);
  return typeProblem(directive, type) ?? valueProblem(directive) ?? patternProblem(directive);
}

function typeProblem({ name, args: [value = ''] }: Directive, type: string): string | undefined {
  if (type === 'f' && !/^(on|off)$/i.test(value))
    return `invalid value "${value}" in "${name}" directive, it must be "on" or "off"`;
  if (type === 'n' && !/^\d+$/.test(value)) return `"${name}" directive invalid number`;
  const parse = type === 's' ? parseSize : type === 't' ? parseTime : String;
  return parse(value) === undefined ? `"${name}" directive invalid value` : undefined;
}

/** Whether a text is an IPv4 address, or a range of them. IPv6 is accepted and never matches. */
export const isAddressRange = (text: string): boolean =>
  isIp(text) || parseCidr(text) !== undefined || /^[\da-f]*:[\da-f:.]*(\/\d+)?$/i.test(text);

function valueProblem({ name, args }: Directive): string | undefined {
  const [first = ''] = args;
  switch (name) {
    case 'allow':
    case 'deny':
      return /^(all|unix:)$/.test(first) || isAddressRange(first)
        ? undefined
        : `invalid parameter "${first}"`;
    case 'proxy_pass':
      return /^https?:\/\/|\$/i.test(first) ? undefined : 'invalid URL prefix';
    case 'return':
      return /^(\d{1,3}$|https?:\/\/|\$scheme)/.test(first)
        ? undefined
        : `invalid return code "${first}"`;
    case 'limit_req_zone':
      return /^[1-9]\d*(r\/[sm])?$/.test(parameterOf(args, 'rate') ?? '1')
        ? undefined
        : `invalid rate "rate=${parameterOf(args, 'rate')}"`;
    case 'listen':
      return listenProblem(args);
    default:
      return undefined;
  }
}

const listenParameter =
  /^(default(_server)?|bind|ssl|http2|quic|deferred|reuseport|proxy_protocol|(fastopen|backlog|rcvbuf|sndbuf|ipv6only|so_keepalive)=.*)$/;

function listenProblem([address = '', ...parameters]: readonly string[]): string | undefined {
  if (/^(\[|unix:)/.test(address)) return undefined;
  const { host, port } = parseListenAddress(address);
  if (!(Number.isInteger(port) && port >= 1 && port <= 65_535))
    return `invalid port in "${address}" of the "listen" directive`;
  if (!isIp(host)) return `host not found in "${address}" of the "listen" directive`;
  const invalid = parameters.find((word) => !listenParameter.test(word));
  return invalid === undefined ? undefined : `invalid parameter "${invalid}"`;
}

/** Parses `80`, `127.0.0.1:80`, `*:80` or `localhost`. */
export function parseListenAddress(text: string): { host: string; port: number } {
  const [host = '', port = '80'] = /^\d+$/.test(text) ? ['*', text] : text.split(':');
  return {
    host: host === '*' ? '0.0.0.0' : host === 'localhost' ? '127.0.0.1' : host,
    port: Number(port),
  };
}

function patternProblem({ name, args: [first = '', second] }: Directive): string | undefined {
  const pattern =
    name === 'rewrite' ? first : name === 'location' && first.startsWith('~') ? second : undefined;
  try {
    if (pattern !== undefined) compilePattern(pattern);
    return undefined;
  } catch (error) {
    const reason = pcreErrors.find(([ours]) => String(error).includes(ours))?.[1];
    return reason === undefined
      ? `Kubarium does not simulate the regular expression "${pattern}"`
      : `pcre2_compile() failed: ${reason} in "${pattern}"`;
  }
}

/** PCRE's messages for the errors of JavaScript's engine. */
const pcreErrors = [
  ['Unterminated group', 'missing closing parenthesis'],
  ["Unmatched ')'", 'unmatched closing parenthesis'],
  ['Unterminated character class', 'missing terminating ] for character class'],
  ['Nothing to repeat', 'quantifier does not follow a repeatable item'],
] as const;

function missingZone(all: readonly Directive[]): string | undefined {
  const zonesOf = (directive: string) =>
    all.flatMap(({ name, args }) =>
      name === directive ? (parameterOf(args, 'zone')?.split(':')[0] ?? '') : [],
    );
  const defined = zonesOf('limit_req_zone');
  const missing = zonesOf('limit_req').find((zone) => !defined.includes(zone));
  return missing === undefined ? undefined : `zero size shared memory zone "${missing}"`;
}
