/**
 * Parses a Corefile: server blocks with zones and plugins, each plugin with arguments and an
 * optional block. Upstream: coredns core/dnsserver and its Caddyfile parser.
 */
import { settingType } from '../../lib/settings.ts';
import { corednsPlugins } from './settings.ts';

/** A directive: a plugin, or an option within one. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[];
  readonly line: number;
}

export interface ServerBlock {
  /** `.`, `cluster.local`. A block without zones holds an `import`, or is a snippet. */
  readonly zones: readonly string[];
  readonly port: number;
  readonly plugins: readonly Directive[];
}

/** An error in a Corefile. With a line, its message is prefixed by the place. */
export class CorefileError extends Error {
  readonly line: number | undefined;

  constructor(message: string, line?: number) {
    super(message);
    this.line = line;
  }

  describe(path: string): string {
    const { line, message } = this;
    return line === undefined ? message : `${path}:${line} - Error during parsing: ${message}`;
  }
}

export const argumentError = ({ name, args, line }: Directive): CorefileError =>
  new CorefileError(
    `Wrong argument count or unexpected line ending after '${args.at(-1) ?? name}'`,
    line,
  );

interface Token {
  readonly text: string;
  readonly line: number;
}

/** Blocks are nested at most this deep. No plugin has more than two levels. */
const maxDepth = 8;

/** Returns the server blocks, or an error message. `{$NAME}` stands for an environment variable. */
export function parseCorefile(
  text: string,
  path = '/etc/coredns/Corefile',
  env: Readonly<Record<string, string | undefined>> = {},
): readonly ServerBlock[] | string {
  const lines = text.replaceAll(/\{\$(\w+)\}/g, (_, name: string) => env[name] ?? '').split('\n');
  const tokens = lines.flatMap((line, at) => tokenize(line, at + 1)).reverse();
  try {
    const blocks: ServerBlock[] = [];
    while (tokens.length > 0) blocks.push(...serverBlocks(takeDirective(tokens, lines.length, 0)));
    return blocks;
  } catch (error) {
    if (error instanceof CorefileError) return error.describe(path);
    throw error;
  }
}

const tokenize = (text: string, line: number): Token[] =>
  (text.match(/#.*|"(?:\\.|[^"\\])*"|\S+/g) ?? [])
    .filter((word) => !word.startsWith('#'))
    .map((word) => ({
      line,
      text: /^".*"$/.test(word) ? word.slice(1, -1).replaceAll('\\"', '"') : word,
    }));

/** Takes the words of one line, and the block that follows them, from the end of `tokens`. */
function takeDirective(tokens: Token[], lastLine: number, depth: number): Directive {
  const { text: name, line } = tokens.pop() as Token;
  const args: string[] = [];
  const next = () => tokens.at(-1);
  while (next()?.line === line && !/^[{}]$/.test(next()?.text ?? ''))
    args.push((tokens.pop() as Token).text);
  const block: Directive[] = [];
  if (next()?.text !== '{' || depth > maxDepth) {
    if (depth === 0 && name !== 'import') throw new CorefileError("Expected '{'", line);
    return { name, args, block, line };
  }
  for (tokens.pop(); next()?.text !== '}';) {
    if (tokens.length === 0) throw new CorefileError('Unexpected EOF', lastLine);
    block.push(takeDirective(tokens, lastLine, depth + 1));
  }
  tokens.pop();
  return { name, args, block, line };
}

/** Returns one server block for each port that a top-level directive names. */
function serverBlocks(directive: Directive): ServerBlock[] {
  const { name, args, block: plugins } = directive;
  if (name === 'import') return [{ zones: [], port: 0, plugins: [directive] }];
  const unknown = plugins.find((plugin) => settingType(corednsPlugins, plugin.name) === undefined);
  if (unknown !== undefined)
    throw new CorefileError(`Unknown directive '${unknown.name}'`, unknown.line);
  if (name.startsWith('(')) return [{ zones: [], port: 0, plugins: [] }];
  const keys = [name, ...args].map((key) => {
    const [, zone = '.', port = 53] = /^(?:dns:\/\/)?(.*?)(?::(\d+))?,?$/.exec(key) ?? [];
    if (/:\/\/|\/\d+$/.test(zone))
      throw new CorefileError(`Kubarium does not simulate a server block for ${key}`);
    return { zone: zoneName(zone), port: Number(port) };
  });
  return [...new Set(keys.map(({ port }) => port))].map((port) => ({
    zones: keys.filter((key) => key.port === port).map(({ zone }) => zone),
    port,
    plugins,
  }));
}

/** Normalizes a zone name: lower case, without the trailing dot. The root stays `.`. */
export const zoneName = (name: string): string =>
  name === '.' || name === '' ? '.' : name.replace(/\.$/, '').toLowerCase();

/** Returns the longest of the zones that contains a name. */
export function matchZone(zones: readonly string[], name: string): string | undefined {
  let best: string | undefined;
  for (const zone of zones.map(zoneName)) {
    const isIn = zone === '.' || name === zone || name.endsWith(`.${zone}`);
    if (isIn && (best === undefined || best === '.' || zone.length > best.length)) best = zone;
  }
  return best;
}

/** Whether a name is in one of the zones. A directive that names no zones applies to all names. */
export const appliesTo = (zones: readonly string[], name: string): boolean =>
  zones.length === 0 || matchZone(zones, name) !== undefined;

export const optionOf = (plugin: Directive | undefined, name: string): Directive | undefined =>
  plugin?.block.find((option) => option.name === name);

/** Whether a plugin passes a name that it cannot answer on to the next plugin. */
export function fallsThrough(plugin: Directive | undefined, name: string): boolean {
  const option = optionOf(plugin, 'fallthrough');
  return option !== undefined && appliesTo(option.args, name);
}
