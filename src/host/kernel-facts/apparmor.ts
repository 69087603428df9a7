/** The AppArmor profiles loaded in the kernel. */
import type { Files } from '../files/files.ts';
import type { Machine } from '../machine.ts';
import { deniesWrite } from './apparmor-rules.ts';
import { hasCorrection } from '../../lib/corrections.ts';

export const appArmorRoot = '/sys/kernel/security/apparmor';
const policyFolder = `${appArmorRoot}/policy`;
const parametersFolder = '/sys/module/apparmor/parameters';
/** The profile that containerd loads for containers that name no other. */
export const runtimeProfile = 'cri-containerd.apparmor.d';

/** Parses the profiles in a file, by name. */
export function profilesIn(text: string): Map<string, string> {
  const found = new Map<string, string>();
  for (const part of text.replaceAll(/#.*/g, '').split(/^(?=[ \t]*profile\s)/m)) {
    const name = /^\s*profile\s+([\w.-]+)[^{]*\{.*\}\s*$/s.exec(part)?.[1];
    if (name !== undefined) found.set(name, part);
  }
  return found;
}

/** Loads a profile, or unloads it if `text` is undefined. */
export function setProfile(files: Files, name: string, text: string | undefined): void {
  files.makeDirectory(policyFolder);
  if (text === undefined) files.remove(`${policyFolder}/${name}`);
  else files.write(`${policyFolder}/${name}`, text);
}

/** Creates the files that show AppArmor's state. Red Hat's systems have SELinux instead. */
export function installAppArmorFiles(files: Files): void {
  if (files.stat('/etc/redhat-release') !== undefined) return;
  files.makeDirectory(parametersFolder);
  files.generate(`${parametersFolder}/enabled`, () => 'Y\n');
  files.makeDirectory(appArmorRoot);
  files.generate(`${appArmorRoot}/profiles`, () =>
    loadedProfiles(files)
      .map((one) => `${one} (${modeOf(files, one)})\n`)
      .join(''),
  );
}

/** Loads the profiles in /etc/apparmor.d, as apparmor.service does at boot. */
export function startAppArmor(files: Files): void {
  installAppArmorFiles(files);
  for (const file of files.list('/etc/apparmor.d') ?? []) {
    for (const [name, text] of profilesIn(files.read(`/etc/apparmor.d/${file}`) ?? ''))
      setProfile(files, name, text);
  }
}

/** Returns the names of the loaded profiles. */
export const loadedProfiles = (files: Files): readonly string[] => [
  ...(files.stat('/usr/bin/containerd') === undefined ? [] : [runtimeProfile]),
  ...(files.list(policyFolder) ?? []),
];

const profileText = (files: Files, name: string): string =>
  files.read(`${policyFolder}/${name}`) ?? '';

/** Returns whether a profile blocks violations (`enforce`) or only logs them (`complain`). */
export const modeOf = (files: Files, name: string): 'enforce' | 'complain' =>
  /flags=\([^)]*complain/.test(profileText(files, name)) ? 'complain' : 'enforce';

/** Returns the text of each profile that was loaded from a file, by name. */
export const profileTexts = (files: Files): Record<string, string> =>
  Object.fromEntries(
    (files.list(policyFolder) ?? []).map((name) => [name, profileText(files, name)]),
  );

/** Confines a container's files. A profile that is replaced later applies at once. */
export function applyProfile(machine: Machine, name: string, root: Files): void {
  const deniedAll = /\bdeny\s+\/\*\*\s+\w*w\w*,/.test(profileText(machine.files, name));
  root.confine((path, isOwn) =>
    hasCorrection(machine, 'appArmorPaths')
      ? deniesWrite(profileText(machine.files, name), path)
      : deniedAll && isOwn,
  );
}
