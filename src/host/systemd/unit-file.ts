/**
 * Unit files and their drop-ins, as systemd.unit(5), systemd.service(5) and systemd.exec(5)
 * describe them.
 *
 * Simplified (Linux): systemd has only service units, and only the settings that a node's units
 * use.
 */
import type { Files } from '../files/files.ts';

/** The unit search path. Earlier folders take precedence. */
const unitFolders = [
  '/etc/systemd/system',
  '/run/systemd/system',
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
];
const wantsFolder = '/etc/systemd/system/multi-user.target.wants';

/** Where packages put their units. */
export const packagedUnits = '/usr/lib/systemd/system';

/** The files that a unit was read from. */
export interface UnitSource {
  /** The unit file's path, or '' if the unit has no file. */
  readonly path: string;
  readonly dropIns: readonly string[];
  /** A fingerprint of the files' paths and modification times. */
  readonly version: string;
  /** Whether the unit is linked to /dev/null. */
  readonly isMasked: boolean;
}

/** Section and name of a setting (`Service.ExecStart`) → its values, in order. */
export type UnitSettings = ReadonlyMap<string, readonly string[]>;

/** Locates a unit's files. Returns undefined if there is no such unit. */
export function findUnit(files: Files, fullName: string): UnitSource | undefined {
  const path = unitFolders
    .map((folder) => `${folder}/${fullName}`)
    .find((at) => files.entry(at) !== undefined);
  if (path === undefined) return undefined;
  const dropIns = new Map<string, string>();
  for (const folder of unitFolders) {
    for (const name of files.list(`${folder}/${fullName}.d`) ?? []) {
      if (name.endsWith('.conf') && !dropIns.has(name)) {
        dropIns.set(name, `${folder}/${fullName}.d/${name}`);
      }
    }
  }
  const ordered = [...dropIns.keys()].sort().map((name) => dropIns.get(name) ?? '');
  const version = [path, ...ordered].map((at) => `${at} ${files.writtenAt(at)}`).join('\n');
  const isMasked = files.follow(path) === '/dev/null';
  return { path, dropIns: ordered, version, isMasked };
}

/** Returns the service that a packaged link names, such as nfs-server for nfs-kernel-server. */
export function resolveAlias(files: Files, name: string): string {
  const entry = files.entry(`${packagedUnits}/${name}.service`);
  return (entry?.type === 'link' && /^([^/]+)\.service$/.exec(entry.target)?.[1]) || name;
}

/** Reads the settings of a unit file and then of its drop-ins. */
export function readSettings(files: Files, { path, dropIns }: UnitSource): UnitSettings {
  const settings = new Map<string, readonly string[]>();
  for (const at of [path, ...dropIns]) {
    let section = '';
    for (const line of (files.read(at) ?? '').replace(/\\\n/g, ' ').split('\n')) {
      const text = line.trim();
      if (text === '' || /^[#;]/.test(text)) continue;
      if (text.startsWith('[')) {
        section = text.slice(1, -1);
        continue;
      }
      const equals = text.indexOf('=');
      const key = `${section}.${text.slice(0, equals).trim()}`;
      const value = text.slice(equals + 1).trim();
      // An empty value resets the list.
      settings.set(key, value === '' ? [] : [...(settings.get(key) ?? []), value]);
    }
  }
  return settings;
}

/** Splits a line into words, respecting quotes. */
export function unitWords(line: string): string[] {
  const words = line.matchAll(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\])+/gs);
  return [...words].map(([word]) =>
    word.replace(/"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs, (_, double, single, escaped) =>
      String(double?.replace(/\\(.)/gs, '$1') ?? single ?? escaped),
    ),
  );
}

/** Parses the `NAME=value` words of an `Environment=` setting or an environment file. */
export function readVariables(words: readonly string[]): Map<string, string> {
  const variables = new Map<string, string>();
  for (const word of words) {
    const equals = word.indexOf('=');
    if (equals > 0) variables.set(word.slice(0, equals), word.slice(equals + 1));
  }
  return variables;
}

/** Parses an environment file: one variable on each line, optionally quoted. */
export const readEnvironmentFile = (text: string): Map<string, string> =>
  readVariables(
    text
      .replace(/\\\n/g, '')
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => !/^[#;]/.test(line))
      .map((line) => {
        const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(line) ?? [];
        const quoted = /^(["'])(.*)\1$/s.exec(value)?.[2];
        return `${name}=${quoted ?? value}`;
      }),
  );

/** Expands variables. A word `$NAME` is split into words; `${NAME}` is replaced within a word. */
export function expandWords(
  words: readonly string[],
  variables: ReadonlyMap<string, string>,
): { readonly words: string[]; readonly unset: string[] } {
  const unset = new Set<string>();
  const valueOf = (name: string): string => {
    const value = variables.get(name);
    if (value === undefined) unset.add(name);
    return value ?? '';
  };
  const expanded = words.flatMap((word) => {
    const alone = /^\$([A-Za-z_]\w*)$/.exec(word)?.[1];
    if (alone !== undefined) return unitWords(valueOf(alone));
    return [word.replace(/\$\$|\$\{([A-Za-z_]\w*)\}/g, (_, name) => (name ? valueOf(name) : '$'))];
  });
  return { words: expanded, unset: [...unset].sort() };
}

/** Whether a unit starts at boot. */
export const isUnitEnabled = (files: Files, fullName: string): boolean =>
  files.entry(`${wantsFolder}/${fullName}`) !== undefined;

/** Returns the full names of the units that start at boot. */
export const enabledUnits = (files: Files): readonly string[] =>
  (files.list(wantsFolder) ?? []).filter((name) => name.endsWith('.service'));

/** Enables or disables a unit. Returns the link that was created or removed. */
export function setUnitEnabled(files: Files, fullName: string, isEnabled: boolean): string {
  const link = `${wantsFolder}/${fullName}`;
  files.makeDirectory(wantsFolder);
  if (isEnabled) files.link(link, findUnit(files, fullName)?.path ?? '');
  else files.remove(link);
  return link;
}

/** Parses a time span such as `5min 20s`, `100ms` or `10` to ms. */
export function timeSpan(text: string | undefined, byDefault: number): number {
  if (text === undefined) return byDefault;
  if (text === 'infinity') return Infinity;
  const units: Readonly<Record<string, number>> = { ms: 1, s: 1_000, min: 60_000, h: 3_600_000 };
  let sum = 0;
  for (const [, amount, unit = ''] of text.matchAll(/([\d.]+)\s*([a-z]*)/g)) {
    sum += Number(amount) * (units[unit.replace(/^(sec|seconds?)$/, 's')] ?? 1_000);
  }
  return sum;
}

/** Names of all services that have a file. */
export const unitFiles = (files: Files): readonly string[] =>
  [...new Set(unitFolders.flatMap((folder) => files.list(folder) ?? []))]
    .filter((name) => name.endsWith('.service'))
    .sort();
