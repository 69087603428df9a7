/** Variables that the shell computes when they are read. Follows the bash 5.2 manual. */
import type { Process } from '../../host/index.ts';

/** The shell state that these variables depend on. */
interface ShellInfo {
  readonly isBash: boolean;
  readonly line: number;
  readonly subshells: number;
  /** The top-level shell process. */
  readonly origin: Process | undefined;
}

/** Returns a dynamic variable, which cannot be assigned. Returns undefined for other names. */
export function dynamicVariable(
  name: string,
  { line }: ShellInfo,
  process: Process,
): string | undefined {
  const { site } = process;
  switch (name) {
    case 'BASHPID':
      return String(process.visiblePid);
    case 'EPOCHREALTIME':
      return (site.clock / 1000).toFixed(3).concat('000');
    case 'EPOCHSECONDS':
      return String(Math.floor(site.clock / 1000));
    case 'LINENO':
      return String(line);
    case 'PWD':
      return process.cwd;
    case 'RANDOM':
      return String(process.random.below(32_768));
    default:
      return undefined;
  }
}

/** Returns the default value of a variable that the user may override. */
export function defaultVariable(
  name: string,
  info: ShellInfo,
  process: Process,
): string | undefined {
  switch (name) {
    case 'UID':
    case 'EUID':
      return String(process.identity.uid);
    case 'HOSTNAME':
      return process.files.read('/etc/hostname')?.trim();
    case 'PPID': {
      const shell = info.origin ?? process;
      return String(shell.isInit ? 0 : (shell.parent?.visiblePid ?? 1));
    }
    default:
      return info.isBash ? bashVariable(name, info) : undefined;
  }
}

function bashVariable(name: string, { subshells }: ShellInfo): string | undefined {
  return new Map([
    ['BASH', '/usr/bin/bash'],
    ['BASH_SUBSHELL', String(subshells)],
    ['BASH_VERSINFO', '5'],
    ['BASH_VERSION', '5.2.15(1)-release'],
    ['HOSTTYPE', 'x86_64'],
    ['MACHTYPE', 'x86_64-pc-linux-gnu'],
    ['OSTYPE', 'linux-gnu'],
  ]).get(name);
}
