/**
 * Reads Apache's configuration files.
 *
 * Simplified (Container images): httpd serves the files of one `DocumentRoot`. Its access log always
 * has the common format, and it knows only the media types of a few extensions.
 */
import { listenAddress, splitHostPort } from '../../host/net/bind.ts';
import { type Endpoint, normalizePath, parentOf, type Process } from '../../host/index.ts';
import { type GivenSetting, describeNotSimulated, settingType } from '../../lib/settings.ts';
import { StartError } from '../entry-point.ts';
import { apacheDirectives } from './settings.ts';

export interface Directive {
  /** In lower case. A section's name starts with `<`. */
  readonly name: string;
  readonly args: readonly string[];
  /** `line 3 of /path`. */
  readonly place: string;
  /** The path of the `<Directory>` section that holds it. */
  readonly directory: string | undefined;
}

const maxIncludeDepth = 16;

export class ApacheConfiguration {
  readonly directives: Directive[] = [];
  private readonly process: Process;
  private readonly root: string;
  /** The open sections. `isSkipped` marks one whose directives do not apply. */
  private readonly sections: { written: string; isSkipped: boolean; directory?: string }[] = [];

  constructor(process: Process, root: string) {
    this.process = process;
    this.root = root;
  }

  /** Returns the first argument of the last such directive. */
  value(name: string): string | undefined {
    return this.all(name).at(-1)?.args[0];
  }

  all(name: string): Directive[] {
    return this.directives.filter((one) => one.name === name);
  }

  /** Resolves a path against `ServerRoot`. */
  path(path: string): string {
    return normalizePath(path, this.value('serverroot') ?? this.root);
  }

  hasModule(name: string): boolean {
    const id = name.replace(/^mod_(\w+)\.c$/, '$1_module');
    return this.all('loadmodule').some(({ args }) => args[0] === id);
  }

  get settings(): GivenSetting[] {
    return this.directives.map(({ name, args }) => [name, args.join('-').toLowerCase()]);
  }

  /** The addresses of the `Listen` directives. */
  get endpoints(): Endpoint[] {
    const endpoints: Endpoint[] = [];
    for (const { args, place } of this.all('listen')) {
      const [host, portText] = splitHostPort(args[0] ?? '');
      const [ip, port] = [listenAddress(this.process, host), Number(portText)];
      if (!(port > 0 && port < 65_536)) throw syntaxError(place, 'Port must be specified');
      if (ip === undefined) throw syntaxError(place, 'Listen setup failed');
      if (endpoints.some((other) => other.ip === ip && other.port === port))
        throw syntaxError(place, 'Cannot define multiple Listeners on the same IP:port');
      endpoints.push({ ip, port });
    }
    return endpoints;
  }

  readFile(path: string, includedAt?: string, depth = 0): void {
    const text = this.process.files.read(path);
    const prefix = `httpd: ${includedAt === undefined ? '' : `Syntax error on ${includedAt}: `}`;
    if (depth > maxIncludeDepth) throw new StartError(`${prefix}Exceeded maximum include depth`);
    if (text === undefined)
      throw new StartError(
        `${prefix}Could not open configuration file ${path}: No such file or directory`,
      );
    const open = this.sections.length;
    this.readText(text, path, depth);
    const unclosed = this.sections[open]?.written;
    if (unclosed !== undefined)
      throw new StartError(`httpd: Syntax error in ${path}: ${unclosed}> was not closed.`);
  }

  readText(text: string, source: string, depth = 0): void {
    for (const [index, raw] of text.replaceAll('\\\n', ' ').split('\n').entries()) {
      const line = raw
        .trim()
        .replaceAll(/\$\{(\w+)\}/g, (all, name: string) => this.process.env[name] ?? all);
      if (line === '' || line.startsWith('#')) continue;
      const words =
        (line.startsWith('<') ? line.replace(/>$/, '') : line).match(/"(?:\\.|[^"\\])*"|\S+/g) ??
        [];
      const [written = '', ...args] = words.map((word) => word.replace(/^"(.*)"$/, '$1'));
      if (written.startsWith('</')) this.sections.pop();
      else this.add(written, args, `line ${index + 1} of ${source}`, depth);
    }
  }

  private add(written: string, args: readonly string[], place: string, depth: number): void {
    const name = written.toLowerCase();
    const [first = ''] = args;
    const isSkipped = this.sections.some((section) => section.isSkipped);
    const directory = this.sections.findLast((one) => one.directory !== undefined)?.directory;
    if (name.startsWith('<')) {
      const isActive =
        name === '<ifmodule'
          ? this.hasModule(first.replace('!', '')) !== first.startsWith('!')
          : describeNotSimulated(apacheDirectives, [[name, '']]).length === 0;
      const own = name === '<directory' ? { directory: normalizePath(first) } : {};
      this.sections.push({ written, isSkipped: !isActive, ...own });
    }
    if (isSkipped) return;
    if (settingType(apacheDirectives, name) === undefined) {
      throw syntaxError(
        place,
        `Invalid command '${written}', perhaps misspelled or defined by a module not included in the server configuration`,
      );
    }
    this.directives.push({ name, args, place, directory });
    if (name === 'include' || name === 'includeoptional') {
      const paths = this.expand(this.path(first));
      for (const path of paths.length === 0 && name === 'include' ? [this.path(first)] : paths)
        this.readFile(path, place, depth + 1);
    }
  }

  /** Returns the files that match a path with at most one `*` in its last part. */
  private expand(pattern: string): string[] {
    const folder = parentOf(pattern);
    const [start = '', end] = pattern.split('*');
    return (this.process.files.list(folder) ?? [])
      .filter((name) => !name.startsWith('.'))
      .map((name) => `${folder}/${name}`)
      .filter((path) =>
        end === undefined ? path === start : path.startsWith(start) && path.endsWith(end),
      );
  }
}

export const syntaxError = (place: string, text: string): StartError =>
  new StartError(`AH00526: Syntax error on ${place}:\n${text}`);
