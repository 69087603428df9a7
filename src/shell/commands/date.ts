/** `date`: prints the current time or a given time. It never sets a machine's clock. */
import { isCapable, normalizePath, type Process } from '../../host/index.ts';
import { gapNote } from '../../lib/language-subset.ts';
import { command, failWith, type ParsedArgs, notSimulatedError } from '../command.ts';
import { formatDate } from './date-format.ts';
import { dateStrings, parseDateString } from './date-string.ts';
import { quoteForError, gnuOrBusybox } from './gnu.ts';
import {
  localZoneOf,
  unsimulatedZoneNote,
  utc,
  type ZoneOffset,
} from '../../host/processes/local-time.ts';
import { UsageError } from '../numbers.ts';

const options = {
  simulated: 'd,date= I,iso-8601=? r,reference= R,rfc-email rfc-3339= s,set= u,utc,universal',
};

export const date = command('date', options, function* (process, words) {
  const now = process.site.clock;
  const file = words.value('r');
  const path = normalizePath(file ?? '/', process.cwd);
  if (process.files.stat(path) === undefined)
    return failWith(process, `${file}: No such file or directory`);
  const asked = words.value('s') ?? words.value('d');
  const base = file === undefined ? now : process.files.writtenAt(path);
  const zoneAt = (ms: number): ZoneOffset => (words.has('u') ? utc : localZoneOf(process, ms));
  const at = asked === undefined ? base : parseDateString(asked, now, zoneAt);
  if (at === undefined)
    return failWith(
      process,
      `invalid date ${quoteForError(process, asked ?? '')}${gapNote(dateStrings, asked ?? '')}`,
    );
  const [first] = words.operands;
  if (first !== undefined && !first.startsWith('+')) {
    const isTime = /^(\d{8}|\d{10}|\d{12})(\.\d\d)?$/.test(first);
    return isTime
      ? refuseToSet(process)
      : failWith(process, `invalid date ${quoteForError(process, first)}`);
  }
  const status = words.has('s') ? refuseToSet(process) : 0;
  const note = words.has('u') ? undefined : unsimulatedZoneNote(process);
  if (note !== undefined) process.printError(note);
  process.print(`${formatDate(at, formatOf(words), zoneAt(at))}\n`);
  return status;
});

function formatOf({ has, value, operands: [first] }: ParsedArgs): string {
  const [option, formats] = has('I')
    ? [
        'iso-8601',
        { date: '', hours: 'T%H%:z', minutes: 'T%R%:z', seconds: 'T%T%:z', ns: 'T%T,%N%:z' },
      ]
    : ['rfc-3339', { date: '', seconds: ' %T%:z', ns: ' %T.%N%:z' }];
  const unit = value('I') ?? value('rfc-3339');
  if (unit !== undefined) {
    const [, time] = Object.entries(formats).find(([name]) => name.startsWith(unit)) ?? [];
    if (time === undefined) throw new UsageError(`invalid argument ‘${unit}’ for ‘--${option}’`);
    return `%F${time}`;
  }
  const [missing] =
    /%(?:[-_0^#+]*\d*[gGUVW]|[#+EO]|\d+[A-MO-Za-z]|::)/.exec(first?.replaceAll('%%', '') ?? '') ??
    [];
  if (missing !== undefined) throw notSimulatedError(`the format ${missing}`);
  return has('R') ? '%a, %d %b %Y %T %z' : (first?.slice(1) ?? '%a %b %e %T %Z %Y');
}

function refuseToSet(process: Process): number {
  if (isCapable(process.identity, 'SYS_TIME')) {
    process.printError(
      'kubarium: this process may set the clock, but setting it is not simulated\n',
    );
    return 0;
  }
  return failWith(
    process,
    `${gnuOrBusybox(process, 'cannot', "can't")} set date: Operation not permitted`,
  );
}
