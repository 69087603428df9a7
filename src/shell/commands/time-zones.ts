/**
 * The `TZ` variable, for `date`.
 *
 * Simplified (Other commands): `date` knows only fixed offsets and a few Asian time zones. For
 * others, it prints a notice and uses UTC.
 */
import type { Process } from '../../host/index.ts';
import { isGnu } from './gnu.ts';

export interface TimeZone {
  readonly name: string;
  /** The offset east of UTC. */
  readonly minutes: number;
}

export const utc: TimeZone = { name: 'UTC', minutes: 0 };

/** Returns the time zone of a process. */
export function timeZoneOf(process: Process): TimeZone {
  const { TZ = '' } = process.env;
  const written =
    new Map([
      ['Asia/Hong_Kong', 'HKT-8'],
      ['Asia/Kolkata', 'IST-5:30'],
      ['Asia/Seoul', 'KST-9'],
      ['Asia/Shanghai', 'CST-8'],
      ['Asia/Taipei', 'CST-8'],
      ['Asia/Tokyo', 'JST-9'],
      // BusyBox images have no zone database, so they stay in UTC.
    ]).get(isGnu(process) ? TZ : '') ?? TZ;
  // POSIX offsets are positive to the west.
  const [, name, sign, hours = '', minutes = '0'] =
    /^([A-Z]{3,5})([-+]?)(\d\d?)(?::(\d\d))?$/.exec(written) ?? [];
  if (name !== undefined)
    return { name, minutes: (sign === '-' ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) };
  if (isGnu(process) && !/^(|(Etc\/)?(UTC|GMT))$/.test(TZ))
    process.printError(`kubarium: the time zone ${TZ} is not simulated\n`);
  return utc;
}
