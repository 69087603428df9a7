/** The checks with which a program asks for root. They also report its use by an audited login. */
import { isCapable } from './identity.ts';
import type { Process } from '../processes/process.ts';

/** Whether the process is an ordinary user's on a machine with strict permissions. */
export const isRestricted = ({ identity }: Process): boolean => identity.checks === 'strict';

/** Reports that an audited process does what an ordinary user may not. */
function reportRootUse(process: Process, path?: string): void {
  if (process.identity.checks === 'audited') process.machine.rootUseListener?.(process, path);
}

/** Whether the process is root, with the capability if one is named. Call it only where root is needed. */
export function claimRoot(process: Process, capability?: string): boolean {
  reportRootUse(process);
  const { identity } = process;
  return capability === undefined ? identity.uid === 0 : isCapable(identity, capability);
}

/** Like `claimRoot`, for an action that every user may take unless permissions are strict. */
export const claimRootIfStrict = (process: Process): boolean =>
  claimRoot(process) || !isRestricted(process);

/** Whether the process is in a group of the machine's /etc/group. */
export function isInGroup({ identity, machine }: Process, group: string): boolean {
  const lines = machine.files.read('/etc/group')?.split('\n');
  const gid = lines?.find((line) => line.startsWith(`${group}:`))?.split(':')[2];
  return gid !== undefined && [identity.gid, ...identity.groups].includes(Number(gid));
}

/** Whether one of the process's groups may read the system's journal. */
export const isJournalReader = (process: Process): boolean =>
  isInGroup(process, 'adm') || isInGroup(process, 'systemd-journal');

/** Whether a process may send a signal to another. */
export function maySignal(sender: Process, { identity }: Process): boolean {
  const isOwn = identity.uid === sender.identity.uid && identity.checks === sender.identity.checks;
  return isOwn || claimRootIfStrict(sender);
}
