/** Parses a question and its options: `- option: text`, optionally followed by `> feedback`. */
import type { Span } from '../words.ts';
import { type Line, readParagraph } from './blocks.ts';
import type { Problems } from './problems.ts';

export interface QuestionOptions {
  readonly question: readonly Line[];
  readonly options: readonly QuestionOption[];
}

export interface QuestionOption {
  readonly id: string;
  readonly line: Line;
  readonly spans: readonly Span[];
  /** The first line of its feedback, and the feedback's text. */
  readonly feedback?: { readonly line: Line; readonly spans: readonly Span[] };
}

export function readOptions(lines: readonly Line[], problems: Problems): QuestionOptions {
  const question: Line[] = [];
  const found: { id: string; line: Line; text: string; feedback: Line[] }[] = [];
  for (const line of lines) {
    const [, id, text = ''] = /^\s*[-*+]\s*([\w-]+)\s*[:：]\s*(.*)$/.exec(line.text) ?? [];
    const [, quoted] = /^\s*>\s*(.*)$/.exec(line.text) ?? [];
    if (id !== undefined) found.push({ id, line, text, feedback: [] });
    else if (quoted !== undefined && found.length > 0) {
      found.at(-1)?.feedback.push({ text: quoted, place: line.place });
    } else question.push(line);
  }
  const options = found.map(({ id, line, text, feedback }) => {
    if (text === '') problems.add(line.place, `option "${id}" has no text`);
    const spans = readParagraph([{ text, place: line.place }], problems);
    const [first] = feedback;
    if (first === undefined) return { id, line, spans };
    return { id, line, spans, feedback: { line: first, spans: readParagraph(feedback, problems) } };
  });
  return { question, options };
}
