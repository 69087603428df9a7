/** Messages that differ between GNU's commands and BusyBox's. */
import type { Process } from '../../host/index.ts';
import { isGnu } from '../../host/processes/options.ts';

export { isGnu };

/** Quotes a word for an error message, in the system's style. */
export const quoteForError = (process: Process, word: string): string =>
  isGnu(process) ? `\u2018${word}\u2019` : `'${word}'`;

/** Picks the GNU or the BusyBox wording of a message. */
export const gnuOrBusybox = (process: Process, gnu: string, busybox: string): string =>
  isGnu(process) ? gnu : busybox;
