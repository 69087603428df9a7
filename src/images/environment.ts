/** Reports the variables and files that a real image's server reads, and the simulated one does not. */
import type { Files, Process } from '../host/index.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import { type GivenSetting, parseSettingList, type SettingsDeclaration } from '../lib/settings.ts';

/** Returns the declared files that exist. `/etc/a/*` stands for the entries of that directory. */
const presentFiles = (files: Files, { notSimulated }: SettingsDeclaration): GivenSetting[] =>
  [...parseSettingList(notSimulated).keys()]
    .flatMap((path) => {
      if (!path.endsWith('/*')) return files.stat(path) === undefined ? [] : [path];
      // A ConfigMap's volume has hidden entries.
      const names = files.list(path.slice(0, -2))?.filter((name) => !name.startsWith('.'));
      return names?.map((name) => path.slice(0, -1) + name) ?? [];
    })
    .map((path) => [path, '']);

/** @param declarations of the kinds `environment variable` and `file`. */
export function reportEnvironment(
  process: Process,
  ...declarations: readonly SettingsDeclaration[]
): void {
  for (const one of declarations) {
    const given =
      one.kind === 'file' ? presentFiles(process.files, one) : Object.entries(process.env);
    reportNotSimulated(process, one, given);
  }
}
