/** Whether the system has GNU's commands (Debian, Ubuntu, CentOS) rather than BusyBox's. */
import type { Process } from '../../host/index.ts';

export const isGnu = ({ files }: Process): boolean =>
  /debian|ubuntu|centos/i.test(files.read('/etc/os-release') ?? '');

/** Quotes a word for an error message, in the system's style. */
export const quoteForError = (process: Process, word: string): string =>
  isGnu(process) ? `\u2018${word}\u2019` : `'${word}'`;

/** Picks the GNU or the BusyBox wording of a message. */
export const gnuOrBusybox = (process: Process, gnu: string, busybox: string): string =>
  isGnu(process) ? gnu : busybox;
