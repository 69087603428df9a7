/** npm's settings, from its flags, the environment and `.npmrc`. */
import { normalizePath, type Process } from '../../../host/index.ts';
import { formatNote } from '../../../lib/notes/format.ts';

const aliases: ReadonlyMap<string, string> = new Map(
  Object.entries({
    D: 'save-dev',
    E: 'save-exact',
    O: 'save-optional',
    P: 'save-prod',
    S: 'save',
    f: 'force',
    g: 'global',
    h: 'help',
    q: 'quiet',
    s: 'silent',
    v: 'version',
    y: 'yes',
    prod: 'production',
  }),
);

const withValue = /^(cache|depth|include|loglevel|omit|only|prefix|registry)$/;
const switches = /^(if-present|ignore-scripts|optional|package-lock(-only)?)$/;
/** The settings for what never happens here: audits, advertisements, progress bars and conflicts. */
const needless =
  /^(audit|color|frozen-lockfile|fund|legacy-peer-deps|prefer-o(ff|n)line|progress|unsafe-perm|update-notifier|verbose)$/;

const isKnown = (name: string): boolean =>
  [withValue, switches, needless].some((names) => names.test(name)) ||
  [...aliases.values()].includes(name);

export const userConfigPath = ({ env }: Process): string =>
  normalizePath(`${env['HOME'] ?? '/root'}/.npmrc`);

export class Settings {
  /** The words that are not flags, and all words after `--`. */
  readonly operands: string[] = [];
  /** The flags that are not simulated. */
  readonly otherFlags: string[] = [];
  private readonly values = new Map<string, string[]>();

  constructor(process: Process) {
    for (const path of new Set([userConfigPath(process), normalizePath('.npmrc', process.cwd)]))
      this.readFile(process, path);
    for (const [name, value] of Object.entries(process.env))
      if (/^npm_config_/i.test(name))
        this.add(name.slice('npm_config_'.length).toLowerCase().replaceAll('_', '-'), value);
    const words = process.args.slice(1);
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      if (word === '--') this.operands.push(...words.splice(0));
      else if (word.startsWith('-')) this.readFlag(word, words);
      else this.operands.push(word);
    }
  }

  all(name: string): readonly string[] {
    return this.values.get(name) ?? [];
  }

  get(name: string): string | undefined {
    return this.all(name).at(-1);
  }

  isOn(name: string, byDefault = false): boolean {
    return (this.get(name) ?? String(byDefault)) !== 'false';
  }

  get isSilent(): boolean {
    return this.isOn('silent') || this.get('loglevel') === 'silent';
  }

  get registry(): string {
    return this.get('registry') ?? 'https://registry.npmjs.org/';
  }

  private add(name: string, value: string): void {
    const values = this.values.get(name) ?? [];
    values.push(value);
    this.values.set(name, values);
  }

  private readFile(process: Process, path: string): void {
    for (const line of process.files.read(path)?.split('\n') ?? []) {
      const [setting = '', value = 'true'] = line.split(/=(.*)/s).map((part) => part.trim());
      if (/^([#;]|$)/.test(setting)) continue;
      this.add(setting, value.replace(/^"(.*)"$/, '$1'));
      if (!isKnown(setting))
        process.printError(
          `${formatNote('noEffect', { kind: 'setting', setting, program: 'npm' })}\n`,
        );
    }
  }

  private readFlag(word: string, rest: string[]): void {
    const [, negation, given = '', attached] = /^-+(no-)?([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    const name = aliases.get(given) ?? given;
    const takesValue = negation === undefined && withValue.test(name);
    this.add(name, attached ?? (takesValue ? (rest.shift() ?? '') : String(!negation)));
    if (!isKnown(name)) this.otherFlags.push(word);
  }
}
