/** The output formats of `journalctl -o`, and the explanations of `-x`. */
import { formatMicroTime } from '../../kernel/calendar.ts';
import { fnv1a } from '../../kernel/fnv.ts';
import { hexIdFrom } from '../kernel-facts/machine-id.ts';
import type { KernelLine } from '../kernel-facts/kernel-log.ts';
import type { Machine } from '../machine.ts';
import type { JournalLine } from './service.ts';
import { journalTime, statusTime } from './systemd-text.ts';

/** A journal line, with the full name of its unit and the start of its boot in ms since 1970. */
export interface JournalEntry extends JournalLine {
  readonly unit: string;
  readonly bootTime: number;
}

/** Returns a line of the kernel as the journal has it. */
export const fromKernel = ({ time, priority, text }: KernelLine): JournalLine => ({
  time,
  source: 'kernel',
  pid: 0,
  priority,
  text,
});

/** Returns a line's sender as `kubelet[812]`, or `kernel`. */
export const formatSender = (source: string | undefined, pid: number): string =>
  source === 'kernel' ? source : `${source}[${pid}]`;

/** Formats a journal line as journalctl does by default. */
export const journalText = ({ name }: Machine, { time, source, pid, text }: JournalLine): string =>
  `${journalTime(time)} ${name} ${formatSender(source, pid)}: ${text}`;

export const bootIdOf = ({ name }: Machine, bootTime: number): string =>
  hexIdFrom(`${name} ${bootTime}`);

/**
 * Returns the syslog priority of an entry. A service's own output is always `info`, whatever it
 * says, so `-p err` does not show the kubelet's errors.
 */
export function priorityOf({ source, text, priority }: JournalLine): number {
  if (priority !== undefined) return priority;
  if (source !== 'systemd' && !source.startsWith('(')) return 6;
  if (/^Failed to start|: (Failed to load|Failed at step|Unable to locate)/.test(text)) return 3;
  if (
    /: (Failed|Start request repeated|Referenced but unset|Main process exited, code=killed)/.test(
      text,
    )
  )
    return 4;
  return text.includes(': Main process exited') ? 5 : 6;
}

/** Returns the fields of an entry, which matches such as `_PID=1` test. */
export function fieldsOf(machine: Machine, entry: JournalEntry): Readonly<Record<string, string>> {
  const { time, source, pid, text, unit, bootTime } = entry;
  return {
    __REALTIME_TIMESTAMP: String(Math.floor(time * 1000)),
    _BOOT_ID: bootIdOf(machine, bootTime),
    _HOSTNAME: machine.name,
    PRIORITY: String(priorityOf(entry)),
    SYSLOG_IDENTIFIER: source,
    ...(source === 'kernel'
      ? { _TRANSPORT: 'kernel' }
      : {
          _PID: String(pid),
          _COMM: source.slice(0, 15),
          _SYSTEMD_UNIT: pid === 1 ? 'init.scope' : unit,
        }),
    ...(pid === 1 ? { UNIT: unit } : {}),
    MESSAGE: text,
  };
}

/** Formats an entry. `format` is one of the simulated values of `-o`. */
export function formatEntry(
  machine: Machine,
  entry: JournalEntry,
  format: string,
  hasHostname: boolean,
): string {
  const { time, source, pid, text, bootTime } = entry;
  if (format === 'cat') return text;
  if (format === 'json') return JSON.stringify(fieldsOf(machine, entry));
  if (format === 'json-pretty') {
    const pairs = Object.entries(fieldsOf(machine, entry));
    return `{\n${pairs.map(([name, value]) => `\t"${name}" : ${JSON.stringify(value)}`).join(',\n')}\n}`;
  }
  const iso = formatMicroTime(time).slice(0, -1);
  if (format === 'verbose') {
    const fields = Object.entries(fieldsOf(machine, entry)).filter(
      ([name]) => !name.startsWith('__'),
    );
    const stamp = statusTime(time).replace(' UTC', `${iso.slice(19)} UTC`);
    return [stamp, ...fields.map(([name, value]) => `    ${name}=${value}`)].join('\n');
  }
  const sender = format === 'with-unit' ? fieldsOf(machine, entry)['_SYSTEMD_UNIT'] : source;
  const stamps: Readonly<Record<string, string>> = {
    'short-full': statusTime(time),
    'short-iso': `${iso.slice(0, 19)}+00:00`,
    'short-iso-precise': `${iso}+00:00`,
    'short-monotonic': `[${((time - bootTime) / 1000).toFixed(6).padStart(12)}]`,
    'short-precise': journalTime(time) + iso.slice(19),
    'short-unix': (time / 1000).toFixed(6),
    'with-unit': statusTime(time),
  };
  return `${stamps[format] ?? journalTime(time)} ${hasHostname ? `${machine.name} ` : ''}${formatSender(sender || source, pid)}: ${text}`;
}

/** Returns the text of systemd's message catalog for an entry, or the empty string. */
export function explain({ files }: Machine, entry: JournalEntry): string {
  const [subject, ...body] = entry.pid === 1 ? catalogLines(entry) : [];
  if (subject === undefined) return '';
  const support = files.stat('/etc/redhat-release')
    ? 'https://wiki.rockylinux.org/rocky/support'
    : 'http://www.ubuntu.com/support';
  return [`Subject: ${subject}`, 'Defined-By: systemd', `Support: ${support}`, '', ...body]
    .map((line) => `░░ ${line}\n`)
    .join('');
}

function catalogLines({ text, unit, time }: JournalEntry): readonly string[] {
  const job = (kind: string, subject: string, result = '', body = subject) => [
    `A ${kind} job for unit ${unit} has ${subject}`,
    `A ${kind} job for unit ${unit} has ${body}.`,
    '',
    `The job identifier is ${100 + ((fnv1a(`${unit}${time}`) >>> 0) % 9_000)}${result && ` and the job result is ${result}`}.`,
  ];
  if (text.startsWith('Starting ')) return job('start', 'begun execution');
  if (/^(Started|Finished) /.test(text)) return job('start', 'finished successfully');
  if (text.startsWith('Failed to start '))
    return job('start', 'failed', 'failed', 'finished with a failure');
  if (text.startsWith('Stopping ')) return job('stop', 'begun execution');
  if (text.startsWith('Stopped ')) return job('stop', 'finished', 'done');
  if (text.endsWith('Deactivated successfully.'))
    return ['Unit succeeded', `${unit} ended without an error.`];
  if (text.includes('Scheduled restart job')) {
    return [
      'Automatic restarting of a unit has been scheduled',
      `systemd will start ${unit} again,`,
      'because its Restart= setting says so.',
    ];
  }
  const result = /Failed with result ('.*')/.exec(text)?.[1];
  if (result !== undefined)
    return ['Unit failed', `${unit} is now in the state 'failed'. Its result is ${result}.`];
  const [, code, status] = /Main process exited, code=(\w+), status=(\d+)/.exec(text) ?? [];
  if (code === undefined) return [];
  return [
    'Unit process exited',
    `The command in ExecStart= of ${unit} has ended.`,
    '',
    `It ended with the code '${code}' and the status ${status}.`,
  ];
}
