/** Linux capabilities, and the set that containerd grants to a container. */
import type { SecurityConfig } from './config.ts';

/** All capabilities, in the order of their numbers (include/uapi/linux/capability.h). */
export const allCapabilities = (
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE ' +
  'NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO ' +
  'SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME ' +
  'SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG ' +
  'WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'
).split(' ');

const defaultCapabilities = (
  'CHOWN DAC_OVERRIDE FSETID FOWNER MKNOD NET_RAW SETGID SETUID SETFCAP SETPCAP NET_BIND_SERVICE ' +
  'SYS_CHROOT KILL AUDIT_WRITE'
).split(' ');

export const canonicalName = (name: string): string => name.toUpperCase().replace(/^CAP_/, '');

/** The capabilities that a container may have. */
export function capabilitiesOf({
  add = [],
  drop = [],
  isPrivileged,
}: SecurityConfig): readonly string[] {
  if (isPrivileged === true) return allCapabilities;
  if (add.length + drop.length === 0) return defaultCapabilities;
  const added = add.map(canonicalName);
  const dropped = drop.map(canonicalName);
  return allCapabilities.filter((name) => {
    if (added.includes(name)) return true;
    if (dropped.includes('ALL') || dropped.includes(name)) return false;
    return added.includes('ALL') || defaultCapabilities.includes(name);
  });
}

/** Formats a set of capabilities as 16 hexadecimal digits, as in /proc/PID/status. */
function maskOf(names: readonly string[]): string {
  const words = [0, 0];
  for (const number of names.map((name) => allCapabilities.indexOf(name))) {
    const word = number < 32 ? 0 : 1;
    words[word] = ((words[word] ?? 0) | (1 << (number % 32))) >>> 0;
  }
  return [words[1] ?? 0, words[0] ?? 0].map((word) => word.toString(16).padStart(8, '0')).join('');
}

/** Returns the last lines of /proc/PID/status. Only root has effective capabilities. */
export function capabilityLines(security: SecurityConfig, isRoot: boolean): string {
  const bound = maskOf(capabilitiesOf(security));
  const none = maskOf([]);
  const own = isRoot ? bound : none;
  return (
    `CapInh:\t${none}\nCapPrm:\t${own}\nCapEff:\t${own}\nCapBnd:\t${bound}\nCapAmb:\t${none}\n` +
    `NoNewPrivs:\t${security.hasNoNewPrivileges === true ? 1 : 0}\n` +
    `Seccomp:\t${security.isFiltered === true ? 2 : 0}\n`
  );
}
