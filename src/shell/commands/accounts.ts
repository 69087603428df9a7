/** Looks up users and groups in /etc/passwd and /etc/group. */
import { isOnLaptop, withLaptopOwner } from '../../host/files/laptop-files.ts';
import type { Identity } from '../../host/permissions/identity.ts';
import type { FileEntry, Files, Process } from '../../host/index.ts';
import { hasStrictPermissions } from '../../host/permissions/strict-permissions.ts';

/** @param file /etc/passwd or /etc/group. */
export function accountName(files: Files, file: string, id: number): string | undefined {
  for (const line of (files.read(file) ?? '').split('\n')) {
    const [name, , number] = line.split(':');
    if (number === String(id)) return name;
  }
  return id === 0 ? 'root' : undefined;
}

/** Returns the id of a user or group, given its name or its id as text. */
export function accountId(files: Files, file: string, name: string): number | undefined {
  if (/^\d+$/.test(name)) return Number(name);
  const line = (files.read(file) ?? '').split('\n').find((one) => one.startsWith(`${name}:`));
  if (line !== undefined) return Number(line.split(':')[2]);
  return name === 'root' ? 0 : undefined;
}

/** Returns the owner and group of the entry at an absolute path. */
export function ownershipOf(
  process: Process,
  at: string,
  entry: FileEntry,
): { readonly owner: number; readonly group: number } {
  const { owner, group } = {
    owner: 0,
    group: 0,
    ...(isOnLaptop(process) ? withLaptopOwner(at, entry) : entry),
  };
  return { owner, group };
}

/** Returns the lines of /etc/passwd or /etc/group, split into fields. */
export const readAccountRows = (files: Files, file: string): string[][] =>
  (files.read(file) ?? '')
    .split('\n')
    .filter(Boolean)
    .map((line) => line.split(':'));

/** The identity and home directory that a user gets at login. */
export interface Account {
  readonly identity: Identity;
  readonly home: string;
}

/** Looks up a user. Returns undefined if the machine has no such user. */
export function lookupAccount(files: Files, user: string): Account | undefined {
  const [, , uid, gid, , home = '/'] =
    readAccountRows(files, '/etc/passwd').find(([name]) => name === user) ?? [];
  if (uid === undefined) return undefined;
  const others = readAccountRows(files, '/etc/group').filter(([, , , members]) =>
    members?.split(',').includes(user),
  );
  const groups = [gid, ...others.map(([, , number]) => number)].map(Number);
  const identity = { uid: Number(uid), gid: Number(gid), groups };
  const isStrict = identity.uid !== 0 && hasStrictPermissions(files);
  return { identity: isStrict ? { ...identity, checks: 'strict' } : identity, home };
}

/** Returns the lines of sudoers for the user and its groups. Without /etc/sudoers, all users may do all. */
export function sudoRulesOf(files: Files, user: string, { uid, groups }: Identity): string[] {
  const main = files.read('/etc/sudoers');
  if (main === undefined || uid === 0) return ['ALL ALL=(ALL) ALL'];
  const more = (files.list('/etc/sudoers.d') ?? [])
    .filter((name) => !name.includes('.'))
    .map((name) => files.read(`/etc/sudoers.d/${name}`));
  const names = [user, ...groups.map((id) => `%${accountName(files, '/etc/group', id)}`)];
  return [main, ...more]
    .join('\n')
    .split('\n')
    .filter((line) => names.includes(line.split(/\s/)[0] ?? ''));
}
