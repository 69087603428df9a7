/** The files of a graded assignment as learners get them: without anything that solves it. */
import { isMap, isScalar, isSeq, parseDocument, visit, type YAMLMap } from 'yaml';
import { decodeTextFile } from '../api/text-file.ts';
import { bytesOf } from '../kernel/bytes.ts';
import { answerDigest } from './read/answer-digest.ts';
import { type ReadFile, readLesson } from './read/index.ts';
import { wordsFiles } from './read/languages.ts';
import { readSections } from './read/sections.ts';
import type { Lesson } from './lesson.ts';

/** Returns a reader in which the assignments among these lessons are the learners' copies. */
export function withLearnerCopies(read: ReadFile, ids: readonly string[]): ReadFile {
  const copies = new Map<string, Uint8Array>();
  const copy = (path: string, change: (text: string) => string): void => {
    const bytes = read(path);
    const text = bytes && decodeTextFile(bytes);
    if (typeof text === 'string') copies.set(path, bytesOf(change(text)));
  };
  for (const id of ids) {
    const lesson = readLesson(read, id).value?.lesson;
    if (lesson?.kind !== 'assignment') continue;
    copy(`${id}/lesson.yaml`, (text) => withoutSolutions(text, lesson));
    for (const file of Object.values(wordsFiles)) copy(`${id}/${file}`, withoutNotes);
  }
  return (path) => copies.get(path) ?? read(path);
}

/** Removes the tests and the comments, and replaces the right options by their digests. */
function withoutSolutions(text: string, lesson: Lesson): string {
  const document = parseDocument(text);
  for (const key of ['solutions', 'rejects', 'waive']) document.delete(key);
  document.comment = document.commentBefore = null;
  visit(document, {
    Node(_, node) {
      node.comment = node.commentBefore = null;
    },
  });
  const mapsIn = (list: unknown): YAMLMap[] => (isSeq(list) ? list.items.filter(isMap) : []);
  const idOf = (map: YAMLMap): string => {
    const id = map.get('id', true);
    return isScalar(id) ? (id.source ?? '') : '';
  };
  const steps = [...lesson.steps, ...(lesson.otherSteps ?? [])];
  for (const step of mapsIn(document.get('steps'))) {
    const { questions = [] } = steps.find(({ id }) => id === idOf(step)) ?? {};
    for (const written of mapsIn(step.get('questions'))) {
      const question = questions.find(({ id }) => id === idOf(written));
      if (question === undefined) continue;
      const { id, type, options, answer } = question;
      const digests = answer.map((right) => answerDigest(id, options, right));
      written.set('answer', document.createNode(type === 'single' ? digests[0] : digests));
    }
  }
  return document.toString({ lineWidth: 0 });
}

/** Removes the teacher's notes from a language file. */
function withoutNotes(text: string): string {
  const notes = new Set(
    readSections('', text)
      .filter(({ level, title }) => level === 3 && /^notes\s/.test(title))
      .flatMap(({ place, lines }) => [place.line, ...lines.map((line) => line.place.line)]),
  );
  return text
    .split('\n')
    .filter((_, i) => !notes.has(i + 1))
    .join('\n');
}
