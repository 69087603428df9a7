/** Declarations of flags, fields and feature gates that differ between releases of Kubernetes. */
import { type SettingsDeclaration, settingType, parseSettingList } from '../settings.ts';
import { type Difference, addedInNote, differences } from './differences.ts';
import { minors, minorNumberOf, type Minor } from './releases.ts';

/** The changes of one release. A setting that is declared again replaces its earlier declaration. */
export interface SettingsChange {
  readonly since: Difference | Minor;
  readonly simulated?: string;
  readonly notSimulated?: string;
  /** Names, separated by white space. `storage-*` stands for all names that start so. */
  readonly removed?: string;
}

/** The settings of the oldest release, and the later changes, oldest first. */
export interface VersionedSettings extends SettingsDeclaration {
  readonly changes?: readonly SettingsChange[];
}

function applyChange(before: SettingsDeclaration, change: SettingsChange): SettingsDeclaration {
  const { simulated = '', notSimulated = '', removed = '' } = change;
  const names = [
    ...parseSettingList(`${simulated}\n${notSimulated}`).keys(),
    ...removed.split(/\s+/),
  ];
  const prefixes = names.filter((name) => name.endsWith('*')).map((name) => name.slice(0, -1));
  const rest = (list: string): string =>
    list.replaceAll(/(?<=\S) ([^\s=]+)\S*/g, (word, name: string) =>
      names.includes(name) || prefixes.some((prefix) => name.startsWith(prefix)) ? '' : word,
    );
  return {
    ...before,
    simulated: `${rest(before.simulated)}\n${simulated}`,
    notSimulated: `${rest(before.notSimulated)}\n${notSimulated}`,
  };
}

/** The declaration after each change, since every kubelet of a large cluster asks for it. */
const applied = new WeakMap<SettingsChange, SettingsDeclaration>();

/** Returns the settings that a program has at a release. */
export function settingsAt(settings: VersionedSettings, release: string): SettingsDeclaration {
  let result: SettingsDeclaration = settings;
  for (const change of settings.changes ?? []) {
    const since = differences[change.since as Difference] ?? change.since;
    if (minorNumberOf(release) < minorNumberOf(since)) break;
    result = applied.get(change) ?? applyChange(result, change);
    applied.set(change, result);
  }
  return result;
}

/**
 * Returns Kubarium's note, as a line, if an error is about an unknown flag or feature gate that
 * another release has. Empty for other errors.
 */
export function settingNote(settings: VersionedSettings, release: string, error: string): string {
  const [, name = ''] =
    /(?:unknown flag|not defined|unrecognized feature.gate(?: key)?): -*([\w-]+)/.exec(error) ?? [];
  const isIn = (version: string): boolean =>
    settingType(settingsAt(settings, version), name) !== undefined;
  if (isIn(release)) return '';
  const what = settings.kind === 'flag' ? `--${name}` : name;
  const later = minors.filter((minor) => minorNumberOf(minor) > minorNumberOf(release));
  const added = later.find(isIn);
  if (added) return `kubarium: ${addedInNote(what, added, 'this program', release)}\n`;
  const last = minors.findLastIndex(isIn);
  return last < 0 ? '' : `kubarium: ${what} was removed in Kubernetes ${minors[last + 1]}\n`;
}
