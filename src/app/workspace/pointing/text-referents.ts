/** Says what the words of a sentence, a command or a line of output stand for. */
import { isLabelKey } from '../../../scene/highlight.ts';
import type { SceneModel } from '../../../scene/model.ts';
import type { Referent } from '../../state/referent.ts';
import { cluesAt, contextOf, type Passage } from './clues.ts';
import { kindOfKey, kindReader } from './kinds.ts';
import { findMentions } from './mentions.ts';

export interface Word {
  /** Offsets in the line. */
  readonly start: number;
  readonly end: number;
  readonly referent: Referent;
}

/** An address without its port, or a word. An image keeps its tag, and a field its path. */
const WORD =
  /\d+(?:\.\d+){3}(?:\/\d+)?|(?<!\w|kubectl )\w(?:[.-]?\w|\[\d*\]|:(?=v?\d+\.|[a-z])|\/(?=[\w./-]+:\w))*/g;
const kindOf = kindReader([]);

/** Returns the words that name an object or a label of the cluster. */
export const objectWords = (passage: Passage, model: SceneModel): Word[] =>
  findMentions(passage, model).map(({ start, end, key }) => {
    const word = passage.line.slice(start, end).replace(/.*\//, '');
    return {
      start,
      end,
      referent: isLabelKey(key) ? { key } : { key, word, kind: kindOfKey(key, model) },
    };
  });

/** Returns all words in order, since any of them may name a part of a picture or a field. */
export function allWords(passage: Passage, model: SceneModel): Word[] {
  const known = objectWords(passage, model);
  const context = contextOf(passage);
  const rest = known.reduce(
    (line, { start, end }) => line.slice(0, start).padEnd(end) + line.slice(end),
    passage.line,
  );
  const others = [...rest.matchAll(WORD)].map(({ 0: text, index: start }): Word => {
    const end = start + text.length;
    // `kubectl explain` puts the kind before a field's path.
    const word = text.replace(/^\w+\.(?=spec\b|metadata\b)/, (first) =>
      kindOf(first.slice(0, -1)) ? '' : first,
    );
    const kind = /^[a-z][a-z\d-]*$/.test(word)
      ? cluesAt(context, start, end, kindOf).kind
      : undefined;
    return { start, end, referent: { word: word.replaceAll(/\[\d*\]/g, ''), kind } };
  });
  return [...known, ...others].sort((a, b) => a.start - b.start);
}

/** A glossary term also means the field of its name: `target-port` is `targetPort`, and `label` is `labels`. */
export function termReferent(id: string): Referent {
  const field = id.replace(/^(pod|resource|container)-/, '').replaceAll('-', '');
  return { word: id, fields: [{ path: field }, { path: `${field}s` }] };
}
