/** A process's credentials: its user, groups and capabilities. */
import type { FileEntry } from '../files/files.ts';

export interface Identity {
  readonly uid: number;
  readonly gid: number;
  /** The supplementary groups, which may include `gid`. */
  readonly groups: readonly number[];
  /** Root's capabilities in an unprivileged container. Undefined means all capabilities. */
  readonly capabilities?: readonly string[];
  /**
   * `strict` is an ordinary user on a machine with strict permissions. `audited` is a root login
   * whose use of root is reported. `sudo` and `su` replace the identity, and so end both.
   */
  readonly checks?: 'strict' | 'audited';
}

/** Whether the process has a capability such as `CHOWN`. Only root has any. */
export const isCapable = ({ uid, capabilities }: Identity, name: string): boolean =>
  uid === 0 && (capabilities?.includes(name) ?? true);

export const rootIdentity: Identity = { uid: 0, gid: 0, groups: [0] };
const nginx: Identity = { uid: 101, gid: 101, groups: [101] };
const wwwData: Identity = { uid: 33, gid: 33, groups: [33] };
const learner: Identity = { uid: 1000, gid: 1000, groups: [1000] };

/** Returns the default identity for a user name or a numeric uid. */
export const identityOf = (user: string): Identity => {
  if (user === 'root') return rootIdentity;
  if (/^\d+$/.test(user)) return { uid: Number(user), gid: 0, groups: [] };
  if (user === 'www-data') return wwwData;
  return user === 'nginx' ? nginx : learner;
};

export const readBit = 4;
export const writeBit = 2;
export const executeBit = 1;

/** Whether an entry's mode grants the permission bit to the user. DAC_OVERRIDE grants all. */
export function isAllowed(entry: FileEntry, user: Identity, bit: number): boolean {
  if (isCapable(user, 'DAC_OVERRIDE') || entry.type === 'link') return true;
  const { uid, gid, groups } = user;
  const { owner = 0, group = 0, mode } = entry;
  if (owner === uid) return (mode & (bit << 6)) !== 0;
  if (group === gid || groups.includes(group)) return (mode & (bit << 3)) !== 0;
  return (mode & bit) !== 0;
}

/** Whether the user may change an entry's mode (FOWNER) or its owner (CHOWN). */
export const mayChange = (user: Identity, owner: number, isMode: boolean): boolean =>
  user.uid === owner || isCapable(user, isMode ? 'FOWNER' : 'CHOWN');
