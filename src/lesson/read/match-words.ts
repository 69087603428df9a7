/** Whether a language says what the lesson has, all of it, and nothing else. */
import type { Lesson, Quiz } from '../lesson.ts';
import type { LessonFile } from './lesson-file.ts';
import { nearest, type Place, type Problems } from './problems.ts';
import type { WordsFile } from './words-file.ts';

/** Everything that needs words, as its key among the places of a language's file, and its heading. */
function needed(lesson: Lesson, hasRecap: boolean): Map<string, string> {
  if (lesson.kind === 'sandbox') return new Map([['sandbox', '## sandbox']]);
  const all = new Map<string, string>(hasRecap ? [] : [['end', '## end']]);
  for (const {
    id: step,
    predict,
    goals,
    hints,
    quiz,
    questions = [],
    camera = [],
  } of lesson.steps) {
    all.set(step, `## step ${step}`);
    if (predict !== undefined) {
      all.set(`${step}/predict/${predict.id}`, `### predict ${predict.id}`);
      for (const option of Object.keys(predict.options)) {
        all.set(`${step}/option/${option}`, `- ${option}: …`);
      }
    }
    for (const { id } of goals) all.set(`${step}/goal/${id}`, `### goal ${id}`);
    for (const { id } of hints) all.set(`${step}/hint/${id}`, `### hint ${id}`);
    for (const each of quiz === undefined ? questions : [quiz]) {
      const [what, prefix] = each === quiz ? ['quiz', ''] : ['question', `${each.id}.`];
      all.set(`${step}/${what}/${each.id}`, `### ${what} ${each.id}`);
      for (const option of choicesOf(each)) {
        all.set(`${step}/choice/${prefix}${option}`, `- ${option}: …`);
      }
      for (const option of isChosen(each) ? each.options : []) {
        all.set(`${step}/feedback/${prefix}${option}`, `> …" below "- ${option}: …`);
      }
    }
    for (const { id } of camera) all.set(`${step}/cue/${id}`, `### cue ${id}`);
    if (lesson.kind === 'demo') all.set(`${step}/notes/${step}`, `### notes ${step}`);
    all.set(`${step}/done`, '### done');
  }
  return all;
}

/** What may be said and need not. */
function free(lesson: Lesson): Set<string> {
  const all = new Set(lesson.kind === 'sandbox' ? [] : ['end', 'recap']);
  for (const { id: step, goals, quiz, questions = [], camera = [] } of lesson.steps) {
    all.add(`${step}/notes/${step}`);
    for (const { id } of goals) all.add(`${step}/fail/${id}`).add(`${step}/notes/${id}`);
    for (const { id } of camera) all.add(`${step}/notes/${id}`);
    for (const option of quiz === undefined ? [] : choicesOf(quiz)) {
      all.add(`${step}/feedback/${option}`);
    }
    for (const question of questions) {
      for (const option of choicesOf(question))
        all.add(`${step}/feedback/${question.id}.${option}`);
    }
  }
  return all;
}

/** Each option on its own is right or wrong, so that there is something to say to it. */
const isChosen = ({ type }: Quiz): boolean => type === 'single' || type === 'multi';
const choicesOf = ({ type, options, answer }: Quiz): readonly string[] =>
  type === 'match' ? [...new Set([...options, ...answer])] : options;

export function matchWords(
  { lesson }: LessonFile,
  file: string,
  { places }: WordsFile,
  problems: Problems,
): void {
  const all = needed(lesson, places.has('recap'));
  const others = free(lesson);
  for (const [key, heading] of all) {
    if (places.has(key)) continue;
    const [step = ''] = key.split('/');
    // Of a step that is missing as a whole one line is enough.
    if (key !== step && !places.has(step)) continue;
    problems.add(nearestPlace(key, places) ?? { file, line: 1 }, `"${heading}" is missing`);
  }
  for (const [key, place] of places) {
    if (all.has(key) || others.has(key) || /\/(predict|quiz)$/.test(key)) continue;
    const [step = '', kind = 'step', id = step] = key.split('/');
    if (key !== step && !all.has(step)) continue;
    const known = [...all.keys(), ...others]
      .filter((other) =>
        kind === 'step' ? !other.includes('/') : other.startsWith(`${step}/${kind}/`),
      )
      .map((other) => other.split('/').at(-1) ?? '');
    problems.add(place, `lesson.yaml has no ${kind} "${id}"${nearest(id, known)}`);
  }
}

/** Where something that is missing belongs. */
function nearestPlace(key: string, places: ReadonlyMap<string, Place>): Place | undefined {
  const [step = '', kind = '', id = ''] = key.split('/');
  const inside: Readonly<Record<string, string>> = {
    option: `${step}/predict`,
    choice: id.includes('.') ? `${step}/question/${id.split('.')[0]}` : `${step}/quiz`,
    feedback: `${step}/choice/${id}`,
  };
  return places.get(inside[kind] ?? step) ?? places.get(step);
}
