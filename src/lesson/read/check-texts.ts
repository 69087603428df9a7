/** Checks that a language file has a text for everything in `lesson.yaml`, and for nothing else. */
import type { Lesson, Quiz } from '../lesson.ts';
import type { LessonFile } from './lesson-file.ts';
import { suggestName, type SourceLocation, type Problems } from './problems.ts';
import type { WordsFile } from './words-file.ts';

/** Returns the required texts: the heading of each, by its key in the language file's `places`. */
function requiredTexts(lesson: Lesson, hasRecap: boolean): Map<string, string> {
  if (lesson.kind === 'sandbox') return new Map([['sandbox', '## sandbox']]);
  // Learners can read all texts of an assignment in its pack, so it needs no explanations.
  const isExplained = lesson.kind !== 'assignment';
  const all = new Map<string, string>(hasRecap || !isExplained ? [] : [['end', '## end']]);
  for (const {
    id: step,
    predict,
    goals,
    earlierGoals = [],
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
    for (const { id } of goals.concat(...earlierGoals))
      all.set(`${step}/goal/${id}`, `### goal ${id}`);
    for (const { id } of hints) all.set(`${step}/hint/${id}`, `### hint ${id}`);
    for (const each of quiz === undefined ? questions : [quiz]) {
      const [what, prefix] = each === quiz ? ['quiz', ''] : ['question', `${each.id}.`];
      all.set(`${step}/${what}/${each.id}`, `### ${what} ${each.id}`);
      for (const option of choicesOf(each)) {
        all.set(`${step}/choice/${prefix}${option}`, `- ${option}: …`);
      }
      for (const option of isExplained && needsFeedback(each) ? each.options : []) {
        all.set(`${step}/feedback/${prefix}${option}`, `> …" below "- ${option}: …`);
      }
    }
    for (const { id } of camera) all.set(`${step}/cue/${id}`, `### cue ${id}`);
    if (lesson.kind === 'demo') all.set(`${step}/notes/${step}`, `### notes ${step}`);
    if (isExplained) all.set(`${step}/done`, '### done');
  }
  return all;
}

/** Returns the keys of the optional texts. */
function optionalTexts(lesson: Lesson): Set<string> {
  const all = new Set(lesson.kind === 'sandbox' ? [] : ['end', 'recap']);
  for (const {
    id: step,
    goals,
    earlierGoals = [],
    quiz,
    questions = [],
    camera = [],
  } of lesson.steps) {
    all.add(`${step}/notes/${step}`).add(`${step}/done`);
    for (const { id } of goals.concat(...earlierGoals))
      all.add(`${step}/fail/${id}`).add(`${step}/notes/${id}`);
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

/** Whether each option is right or wrong on its own, and so needs feedback. */
const needsFeedback = ({ type }: Quiz): boolean => type === 'single' || type === 'multi';
const choicesOf = ({ type, options, answer }: Quiz): readonly string[] =>
  type === 'match' ? [...new Set([...options, ...answer])] : options;

/** Matches the texts without which a lesson can still be played. */
const explanationKey = /^end$|^[^/]+\/(done$|notes\/|feedback\/)/;

export function checkTextsComplete(
  { lesson }: LessonFile,
  file: string,
  { places }: WordsFile,
  problems: Problems,
): void {
  const all = requiredTexts(lesson, places.has('recap'));
  const others = optionalTexts(lesson);
  for (const [key, heading] of all) {
    if (places.has(key)) continue;
    const [step = ''] = key.split('/');
    // Report a missing step once, not each of its parts.
    if (key !== step && !places.has(step)) continue;
    const place = nearestPlace(key, places) ?? { file, line: 1 };
    if (explanationKey.test(key)) problems.addBreach(place, `"${heading}" is missing`);
    else problems.add(place, `"${heading}" is missing`);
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
    problems.add(place, `lesson.yaml has no ${kind} "${id}"${suggestName(id, known)}`);
  }
}

/** Returns the location at which to report a missing text. */
function nearestPlace(
  key: string,
  places: ReadonlyMap<string, SourceLocation>,
): SourceLocation | undefined {
  const [step = '', kind = '', id = ''] = key.split('/');
  const inside: Readonly<Record<string, string>> = {
    option: `${step}/predict`,
    choice: id.includes('.') ? `${step}/question/${id.split('.')[0]}` : `${step}/quiz`,
    feedback: `${step}/choice/${id}`,
  };
  return places.get(inside[kind] ?? step) ?? places.get(step);
}
