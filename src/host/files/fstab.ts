/** The file systems that /etc/fstab lists. See fstab(5). */
import { type Files, normalizePath } from './files.ts';

export interface FstabEntry {
  readonly device: string;
  readonly at: string;
  readonly type: string;
  readonly options: string;
}

/** Returns the entries that have a mount point. */
export const readFstab = (files: Files): readonly FstabEntry[] =>
  (files.read('/etc/fstab') ?? '').split('\n').flatMap((line) => {
    const [device = '', at = '', type = 'auto', options = 'defaults'] = line.trim().split(/\s+/);
    if (device.startsWith('#') || !at.startsWith('/')) return [];
    return [{ device, at: normalizePath(at), type, options }];
  });

/** Whether `mount` hands a file system to mount.nfs. */
export const isNfs = ({ device, type }: Pick<FstabEntry, 'device' | 'type'>): boolean =>
  type === 'nfs' || type === 'nfs4' || (type === 'auto' && /^[^/]+:/.test(device));
