/**
 * The switch for all of Linux's permission checks on a machine, and the modes that come with it.
 *
 * Simplified (Linux): Only under exam conditions does an ordinary user need `sudo` to enter root's
 * private directories, read the journal, signal root's processes or reboot.
 */
import type { Files } from '../files/files.ts';

/** A machine with this file has strict permissions. Stored sessions rely on the lenient ones. */
export const strictMarker = '/etc/security/strict-permissions';

export const hasStrictPermissions = (files: Files): boolean =>
  files.entry(strictMarker) !== undefined;

/** The directories of a kubeadm node that only root may list, with their modes. */
export const privateDirectories: ReadonlyMap<string, number> = new Map([
  ['/root', 0o700],
  ['/etc/sudoers.d', 0o750],
  ['/var/lib/containerd', 0o711],
  ['/var/lib/etcd', 0o700],
  ['/var/lib/kubelet/pods', 0o750],
  ['/var/log/pods', 0o750],
]);
