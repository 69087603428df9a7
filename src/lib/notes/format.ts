/**
 * Writes and translates the notes of the catalogue. The simulation and its views have only the English
 * line, so nothing that is stored or shared depends on a language. A console translates what it draws.
 */
import { type NoteId, noteTexts, simplificationNotes } from './catalogue.ts';

type Names<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Names<Rest>
  : never;
type Values<Name extends string = string> = Readonly<Record<Name, string>>;

/** A note's id, and its values if its text has any. */
export type Note = {
  [Id in NoteId]: [Names<(typeof noteTexts)[Id]>] extends [never]
    ? [id: Id]
    : [id: Id, values: Values<Names<(typeof noteTexts)[Id]>>];
}[NoteId];

export interface NoteTranslation {
  readonly notes: Values<NoteId>;
  /** The words for the value `kind`, by their English ones. */
  readonly kinds: Values;
}

const placeholder = /\{(\w+)\}/g;
const noteLine = /^(kubarium: |(?=Kubarium |This simulated ))(.{1,1000})\n/gm;

const fill = (text: string, valueOf: (name: string) => string): string =>
  text.replaceAll(placeholder, (_, name: string) => valueOf(name));

/** Returns a note in English. */
export function formatNote(...note: Note): string {
  const values: Values = note[1] ?? {};
  return fill(noteTexts[note[0]], (name) => values[name] ?? '');
}

/** Returns the values with which a text gives a line, if there are any. */
function matchText(text: string, line: string): Values | undefined {
  const [start = '', ...parts] = text.split(placeholder);
  if (!line.startsWith(start)) return undefined;
  const values: Record<string, string> = {};
  let rest = line.slice(start.length);
  for (let i = 0; i < parts.length; i += 2) {
    const [name = '', after = ''] = parts.slice(i);
    // A kind may have two words, and only a space follows it.
    const from = name === 'kind' ? /^(feature|environment) /.exec(rest)?.[0].length : 0;
    const end = i + 2 === parts.length ? rest.lastIndexOf(after) : rest.indexOf(after, from);
    if (end < 0) return undefined;
    values[name] = rest.slice(0, end);
    rest = rest.slice(end + after.length);
  }
  return rest === '' ? values : undefined;
}

/** Returns the note that an English line states, if it is in the catalogue. */
export function parseNote(line: string): { id: NoteId; values: Values } | undefined {
  for (const [id, text] of Object.entries(noteTexts)) {
    const values = matchText(text, line);
    if (values !== undefined) return { id: id as NoteId, values };
  }
  return undefined;
}

function translateLine(line: string, translation: NoteTranslation): string {
  const note = parseNote(line);
  if (note === undefined) return line;
  return fill(translation.notes[note.id], (name) => {
    const value = note.values[name] ?? '';
    return name === 'kind'
      ? (translation.kinds[value] ?? value)
      : translateLine(value, translation);
  });
}

/**
 * Translates the lines of a console's text that are notes.
 * @param suffixOf returns what to append to a note, from its English text.
 */
export const translateNotes = (
  text: string,
  translation: NoteTranslation,
  suffixOf: (line: string) => string = () => '',
): string =>
  text.includes('ubarium') || text.includes('This simulated ')
    ? text.replaceAll(
        noteLine,
        (_, prefix: string, line: string) =>
          `${prefix}${translateLine(line, translation)}${suffixOf(line)}\n`,
      )
    : text;

export const isSimplification = (id = ''): boolean => id in simplificationNotes;

/** Removes the notes on simplifications, which are neither a command's output nor its error. */
export const withoutSimplifications = (text: string): string =>
  text.replaceAll(noteLine, (all, _, line: string) =>
    isSimplification(parseNote(line)?.id) ? '' : all,
  );
