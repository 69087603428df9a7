/**
 * SELinux: /etc/selinux/config has the mode for the next boot, /sys/fs/selinux/enforce the current.
 */
import type { Files } from '../files/files.ts';
import { type BootEntry, kernelArgValues } from './boot-entry.ts';

export const selinuxRoot = '/sys/fs/selinux';
export const enforcePath = `${selinuxRoot}/enforce`;

/** Returns the configured mode: `enforcing`, `permissive` or `disabled`. */
export const configuredSelinux = (files: Files): string =>
  /^SELINUX=(enforcing|permissive)\b/m.exec(files.read('/etc/selinux/config') ?? '')?.[1] ??
  'disabled';

export function startSelinux(files: Files, entry: BootEntry): void {
  const mode = configuredSelinux(files);
  if (mode === 'disabled' || kernelArgValues(entry, 'selinux').includes('0')) return;
  files.makeDirectory(selinuxRoot);
  files.write(
    enforcePath,
    kernelArgValues(entry, 'enforcing').at(-1) ?? (mode === 'enforcing' ? '1' : '0'),
  );
}
