/** The texts for the ids in learners' reports. A lesson that the teacher does not have shows ids. */
import {
  type BoardRow,
  type Position,
  type RunningExam,
  sandboxKey,
  taskKey,
} from '../../../lib/classroom.ts';
import { plainText } from '../../../worker/for-lessons.ts';
import type { LessonModule, Span, StepWords } from '../../../worker/protocol.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { fetchLesson } from '../../learning/library/fetch-lesson.ts';
import { isMadeOnPage, openCarried } from '../../learning/packs/carried-assignment.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { messages } from './messages.ts';
import { askAsTeacher } from './teacher.ts';

let modules = $state.raw<ReadonlyMap<string, LessonModule>>(new Map());
const requested = new Set<string>();

/** Returns a lesson once it has loaded. */
export function moduleOf(id: string): LessonModule | undefined {
  if (!requested.has(id)) {
    requested.add(id);
    void fetchLesson(id).then((module) => module && (modules = new Map(modules).set(id, module)));
  }
  return modules.get(id);
}

/** The paths of the sessions that were searched for their assignment. */
const searched = new Set<string>();

/** Loads the assignments that came to learners by a link, from their sessions. */
export async function loadAssignments(learners: readonly BoardRow[]): Promise<void> {
  for (const { id, position } of learners) {
    const lesson = position?.lesson ?? '';
    const path = `learners/${id}/best/${lesson}`;
    if (!isMadeOnPage(lesson) || modules.has(lesson) || searched.has(path)) continue;
    const reply = await askAsTeacher(path);
    if ('problem' in reply) continue;
    searched.add(path);
    await openCarried(lesson, async () => JSON.stringify(reply.value));
    requested.delete(lesson);
    moduleOf(lesson);
  }
}

const own = <Value>(record: Readonly<Record<string, Value>> | undefined, key: string) =>
  record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;

export const titleOf = (id: string): string => moduleOf(id)?.words[i18n.lessonLanguage].title ?? id;

const examOf = (id: string) => examEntries.find((exam) => exam.id === id);

/** Returns an exam's title. That of a practice set ends with the set's code. */
export function examTitleOf(id: string, setCode?: string): string {
  const entry = examOf(id);
  const title = entry?.title[i18n.lessonLanguage] ?? id;
  return entry?.draw && setCode ? messages.current.withSet(title, setCode) : title;
}

/** Returns how many of an exam's tasks are opened, or how many of its questions are answered. */
export function examProgressOf({ exam, started, set }: RunningExam): string {
  const { taskIds = [], questionCount = 0 } = examOf(exam) ?? {};
  return questionCount > 0
    ? messages.current.answered(started, questionCount)
    : messages.current.opened(started, set?.taskCount ?? taskIds.length);
}

/** Returns the title for the key of a session or of a handed-in exam. */
export function workTitleOf(key: string): string {
  if (key === sandboxKey) return messages.current.ownCluster;
  if (key === taskKey) return messages.current.examTask;
  return key.includes('.') ? examTitleOf(key.replace(/\..*/, '')) : titleOf(key);
}

export const stepWordsOf = (id: string, step: string): StepWords | undefined =>
  own(moduleOf(id)?.words[i18n.lessonLanguage].steps, step);

/** Returns a sentence as plain text. A `{name}` without a value becomes an ellipsis. */
export function sentenceOf(id: string, spans: readonly Span[], names: Position['names'] = []) {
  const known = moduleOf(id)?.lesson.names ?? {};
  return plainText(spans).replaceAll(/\{([A-Za-z][\w-]*)\}/g, (braced, name: string) =>
    Object.hasOwn(known, name) ? (new Map(names).get(name) ?? '…') : braced,
  );
}

export function goalTextOf({ lesson, step, goal = '', names }: Position): string {
  const words = stepWordsOf(lesson, step);
  const edition = [...(words?.earlierEditions ?? []), words].findLast((each) =>
    own(each?.goals, goal),
  );
  const spans = own(edition?.goals, goal) ?? (own(words?.questions, goal) ?? words?.quiz)?.question;
  return sentenceOf(lesson, spans ?? [goal], names);
}

/** Returns the number of the learner's step, from 1. */
export function stepNumberOf({ lesson, step, solved, steps }: Position): number {
  const { editions, steps: newest = [] } = moduleOf(lesson)?.lesson ?? {};
  const taken = editions?.findLast((ids) => ids.length === steps && ids.includes(step));
  const index = (taken ?? newest.map(({ id }) => id)).indexOf(step);
  return index < 0 ? Math.min(solved + 1, steps) : index + 1;
}
