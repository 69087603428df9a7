/**
 * The time zone of a process, from `TZ` or /etc/localtime, and the files of tzdata.
 *
 * Simplified (Other commands): /usr/share/zoneinfo has about 100 time zones, with today's rules.
 * `date`, `ls` and the logs of nginx, Apache and Redis use local time. Other programs use UTC.
 */
import { memoize } from '../../lib/memoize.ts';
import { offsetAt, timeZone, zoneNames } from '../../lib/time-zones.ts';
import { type FileTable, type Files, normalizePath } from '../files/files.ts';
import { isGnu } from './options.ts';
import type { Process } from './process.ts';

/** A time zone at one moment. */
export interface ZoneOffset {
  /** The abbreviation, such as `CEST`. */
  readonly name: string;
  /** The offset east of UTC. */
  readonly minutes: number;
}

export const utc: ZoneOffset = { name: 'UTC', minutes: 0 };

export const zoneDirectory = '/usr/share/zoneinfo';
export const localZonePath = '/etc/localtime';
export const utcZonePath = `${zoneDirectory}/Etc/UTC`;
/** A zone's file has this prefix and the zone's name, so it can be copied and mounted. */
const magic = 'TZif2 ';

export const zoneFiles: FileTable = Object.fromEntries(
  zoneNames().map((name) => [`${zoneDirectory}/${name}`, `${magic}${name}\n`]),
);

/** Returns the name of the zone that /etc/localtime links to. */
export const linkedZoneName = (files: Files): string | undefined =>
  files.follow(localZonePath).split(`${zoneDirectory}/`)[1];

const zonePathOf = ({ env: { TZ = localZonePath } }: Process): string =>
  normalizePath(TZ.replace(/^:/, '') || utcZonePath, zoneDirectory);

/** Returns the name in the zone file that a process uses. */
export const zoneNameOf = (process: Process): string | undefined =>
  nameInZoneFile(process.files.read(zonePathOf(process)) ?? '');

const nameInZoneFile = memoize((text) => text.split(magic)[1]?.trimEnd(), 4);

/** Returns the offset of a process's time zone at a time. */
export function localZoneOf(process: Process, epochMs = process.site.clock): ZoneOffset {
  const zone = timeZone(zoneNameOf(process) ?? '');
  if (zone !== undefined) {
    const minutes = offsetAt(zone, epochMs);
    return { name: zone.abbreviations[Number(minutes !== zone.minutes)] ?? '', minutes };
  }
  const [, name = 'UTC', sign, hours, minutes = '0'] =
    /^([a-z]{3,})(?:([-+]?)(\d\d?)(?::(\d\d))?)?/i.exec(process.env['TZ'] ?? '') ?? [];
  // Without tzdata, glibc takes the start of `Asia/Tokyo` for an abbreviation.
  if (hours === undefined)
    return isGnu(process) && !process.files.stat(zoneDirectory) ? { name, minutes: 0 } : utc;
  // POSIX offsets are positive to the west.
  return { name, minutes: (sign === '-' ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) };
}

/** Returns a note if the process asks for a zone that the real system may have. */
export function unsimulatedZoneNote(process: Process): string | undefined {
  const { files, env } = process;
  const path = files.follow(zonePathOf(process));
  const [, name] = path.split(`${zoneDirectory}/`);
  if (name === undefined || files.stat(path) !== undefined) return undefined;
  const [isPosix, rule] = /^[a-z]{3,}[-+]?[\d:]+(.*)/i.exec(env['TZ'] ?? '') ?? [];
  const isMissing = isPosix ? rule !== '' : files.stat(zoneDirectory) !== undefined;
  return isMissing ? `kubarium: the time zone ${name} is not simulated\n` : undefined;
}
