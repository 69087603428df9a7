/**
 * Tells the user about valid settings that have no effect in the simulation: once in the program's
 * log and in the console, and in the page's side panel for as long as the program runs with them.
 */
import {
  type GivenSetting,
  type SettingsDeclaration,
  describeNotSimulated,
} from '../../lib/settings.ts';
import type { ConsoleNoteRecord } from './note-record.ts';
import type { Process } from '../processes/process.ts';
import { formatNote, type Note } from '../../lib/notes/format.ts';

/** Shows a note of the catalogue in the console, once and in the user's language. The history does not change. */
export function showNote({ site }: Pick<Process, 'site'>, ...note: Note): void {
  site.report({
    type: 'console-note',
    id: note[0],
    text: formatNote(...note),
  } satisfies ConsoleNoteRecord);
}

/** Shows a finished text as a note. It is translated only if it comes from `formatNote`. */
export function noteInConsole({ site }: Pick<Process, 'site'>, text: string): void {
  site.report({ type: 'console-note', text } satisfies ConsoleNoteRecord);
}

/** The settings that each process has reported, by declaration and subject. */
const reported = new WeakMap<Process, Map<string, readonly string[]>>();

/**
 * Reports those of the `given` settings that are not simulated. Call it whenever the program reads its
 * settings: a note is logged only when it is new, and leaves the side panel when its setting is gone.
 *
 * @param subject the object that has the settings, such as `Ingress default/web`. Pass no settings
 *   when it is deleted.
 * @returns the new notes, for a controller that also records them as Events.
 */
// oxlint-disable-next-line max-params -- the last one is rare
export function reportNotSimulated(
  process: Process,
  declaration: SettingsDeclaration,
  given: Iterable<GivenSetting>,
  subject = '',
): string[] {
  const { program, kind, source = '' } = declaration;
  const notes = describeNotSimulated(declaration, given);
  const key = [program, kind, source, subject].join('|');
  const before = reported.get(process)?.get(key) ?? [];
  const settings = notes.map(({ setting }) => setting);
  if (settings.join('\n') === before.join('\n')) return [];
  reportsOf(process).set(key, settings);
  traceSettings(process, key, settings);
  const added = notes.filter(({ setting }) => !before.includes(setting));
  for (const { message } of added) {
    noteInConsole(process, message);
    process.writeError(`${message}${subject === '' ? '' : ` (${subject})`}\n`);
  }
  return added.map(({ message }) => message);
}

function reportsOf(process: Process): Map<string, readonly string[]> {
  const known = reported.get(process);
  if (known !== undefined) return known;
  const reports = new Map<string, readonly string[]>();
  reported.set(process, reports);
  process.onExit(() => {
    for (const [key, settings] of reports) if (settings.length > 0) traceSettings(process, key, []);
  });
  return reports;
}

function traceSettings(process: Process, key: string, settings: readonly string[]): void {
  const [program, , , subject] = key.split('|');
  process.site.trace({
    type: 'not-simulated',
    machine: process.machine.name,
    key: `${process.machine.name}|${process.pid}|${key}`,
    program,
    subject,
    settings: settings.join('\n'),
  });
}
