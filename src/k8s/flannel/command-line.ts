/** Parses flanneld's flags as Go's package `flag` does, and then its FLANNELD_* variables. */
import type { Process } from '../../host/index.ts';
import { parseBool } from '../../lib/go/strconv.ts';
import { settingType } from '../../lib/settings.ts';
import { flannelFlags } from './flags.ts';

/** The values of each flag. Only `--iface` and `--iface-regex` use more than the last one. */
export type FlannelFlags = ReadonlyMap<string, readonly string[]>;

/** Returns the flags, or an error message. */
export function parseFlannelFlags({
  args,
  env,
}: Pick<Process, 'args' | 'env'>): FlannelFlags | string {
  const flags = new Map<string, string[]>();
  const rest = args.slice(1);
  // The flags end at the first other word.
  while (/^--?[^-]/.test(rest[0] ?? '')) {
    const [name = '', given] = (rest.shift() as string).replace(/^--?/, '').split(/=(.*)/s);
    const type = settingType(flannelFlags, name);
    if (type === undefined) return `flag provided but not defined: -${name}`;
    const text = given ?? (type === 'bool' ? 'true' : rest.shift());
    if (text === undefined) return `flag needs an argument: -${name}`;
    const value = normalize(type, text);
    if (value === undefined) {
      return type === 'bool'
        ? `invalid boolean value "${text}" for -${name}: parse error`
        : `invalid value "${text}" for flag -${name}: parse error`;
    }
    flags.set(name, [...(flags.get(name) ?? []), value]);
  }
  for (const [variable, text = ''] of Object.entries(env)) {
    if (!variable.startsWith('FLANNELD_') || text === '') continue;
    const name = variable.slice('FLANNELD_'.length).toLowerCase().replaceAll('_', '-');
    const type = settingType(flannelFlags, name);
    const value = type === undefined ? undefined : normalize(type, text);
    if (value !== undefined && !flags.has(name)) flags.set(name, [value]);
  }
  return flags;
}

function normalize(type: string, text: string): string | undefined {
  if (type === 'bool') return parseBool(text)?.toString();
  return type !== 'int' || /^-?\d+$/.test(text) ? text : undefined;
}
