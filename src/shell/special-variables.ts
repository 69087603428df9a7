/** Variables that the shell makes up when they are read. After bash's manual, 5.2. */
import type { Process } from '../host/index.ts';

/** What they are made of. */
interface Facts {
  readonly isBash: boolean;
  readonly line: number;
  readonly subshells: number;
}

/** One that nobody can set; undefined for all other names. */
export function changing(name: string, { line }: Facts, process: Process): string | undefined {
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
      return String(site.random.below(32_768));
    default:
      return undefined;
  }
}

/** One that is there until somebody sets it otherwise. */
export function preset(name: string, facts: Facts, process: Process): string | undefined {
  switch (name) {
    case 'UID':
    case 'EUID':
      return String(process.identity.uid);
    case 'HOSTNAME':
      return process.files.read('/etc/hostname')?.trim();
    case 'PPID':
      return String(process.isInit ? 0 : (process.parent?.visiblePid ?? 1));
    default:
      return facts.isBash ? ofBash(name, facts) : undefined;
  }
}

function ofBash(name: string, { subshells }: Facts): string | undefined {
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
