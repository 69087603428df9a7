/** Everything that a teacher can add to a plan, and the search in it. */
import { incidentLevels } from '../../../lib/incident-name.ts';
import { lessonLanguages } from '../../../lib/languages.ts';
import {
  type CoursePlan,
  type LessonTask,
  planLimits,
  type PlanTask,
} from '../../../worker/for-plans.ts';
import type { Bilingual, CatalogueEntry } from '../../../worker/protocol.ts';
import { contents } from '../../learning/catalogue/entries.ts';
import { parseQuery, SearchText } from '../../learning/catalogue/match.ts';
import { hasLesson } from '../../learning/library/lessons.ts';
import { messages as onCall } from '../../learning/on-call/messages.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { messages as planMessages } from '../../learning/plan/messages.ts';
import { factsOf } from '../../learning/plan/task-facts.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { type OwnAssignment, ownAssignments } from '../assignment/own-assignments.ts';
import type { PlanEditor } from './plan-editor.svelte.ts';
import { type Edit, placeTask } from './edits.ts';
import { editorMessages } from './messages.ts';
import { newDraw, newId, newIncident } from './new-plan.ts';
import { sourcesIn } from './sources.ts';

export type TaskType = keyof typeof planMessages.current.kinds;

export interface Choice {
  readonly key: string;
  readonly type: TaskType;
  readonly title: string;
  readonly about: string;
  /** Its course, or where else it comes from. */
  readonly origin: string;
  readonly minutes: number | undefined;
  /** The search also looks in these. */
  readonly keywords: readonly string[];
  /** A plan has a lesson only once. Incidents and exams have none: they repeat with new seeds. */
  readonly lesson?: string;
  readonly create: () => PlanTask;
  /** The pack that has the lesson, if it is not built in. */
  readonly pack?: string | undefined;
}

const defaultPoints: Readonly<Record<PlanTask['kind'], number>> = {
  demo: 0,
  lesson: 1,
  assignment: 20,
  incident: 10,
  exam: 20,
};

const bothOf = (text: Bilingual): string[] => lessonLanguages.map((language) => text[language]);

const lessonTask = (
  kind: LessonTask['kind'],
  lesson: string,
  points = defaultPoints[kind],
): LessonTask => ({
  id: newId(),
  kind,
  lesson,
  points: Math.min(points, planLimits.points),
});

function choiceOfEntry(entry: CatalogueEntry, origin: string, pack?: string): Choice {
  const { id, kind, title, about, minutes, terms, maxPoints } = entry;
  const isAssignment = kind === 'assignment' || id.startsWith('assignment-');
  const taskKind = isAssignment ? 'assignment' : kind === 'demo' ? kind : 'lesson';
  return {
    ...{ key: id, lesson: id, origin, minutes, pack },
    type: kind === 'challenge' ? kind : taskKind,
    title: title[i18n.lessonLanguage],
    about: about[i18n.lessonLanguage],
    keywords: [title, about, ...terms].flatMap(bothOf),
    create: () => lessonTask(taskKind, id, maxPoints),
  };
}

export const choiceOfAssignment = ({
  id,
  title,
  isGraded,
  maxPoints,
  pack,
}: OwnAssignment): Choice => ({
  ...{ key: id, lesson: id, type: 'assignment', title, about: '', pack, minutes: undefined },
  origin: editorMessages.current.yours,
  keywords: [],
  create: () => lessonTask('assignment', id, isGraded ? maxPoints : defaultPoints.lesson),
});

/** Returns the teacher's own assignments first. */
export function allChoices(): Choice[] {
  const words = editorMessages.current;
  const language = i18n.lessonLanguage;
  const assignments = ownAssignments.all.toReversed();
  const versions = new Set(assignments.flatMap(({ id, earlierIds }) => [id, ...earlierIds]));
  const imported = new Map<string, Choice>();
  for (const { lessons, text, plan } of library.packs) {
    for (const { entry } of plan ? [] : lessons) {
      if (entry.kind !== 'sandbox' && !hasLesson(entry.id) && !versions.has(entry.id))
        imported.set(entry.id, choiceOfEntry(entry, words.imported, text));
    }
  }
  const builtIn = [
    ...contents.courses.flatMap(({ title, lessons }) =>
      lessons.map((entry) => choiceOfEntry(entry, title[language])),
    ),
    ...[
      ...contents.demos,
      ...[...contents.byId.values()].filter(({ kind }) => kind === 'assignment'),
      ...contents.challenges,
    ].map((entry) => choiceOfEntry(entry, '')),
  ];
  const incidents = incidentLevels.map((level): Choice => {
    const create = (): PlanTask => lessonTask('incident', newIncident(level));
    const about = onCall.current.levels[level];
    const { title, minutes } = factsOf(create());
    return {
      key: `incident ${level}`,
      type: 'incident',
      title,
      minutes,
      about,
      origin: '',
      keywords: [],
      create,
    };
  });
  const exams = examEntries.map(({ id, title, minutes, draw }): Choice => ({
    ...{ key: `exam ${id}`, title: title[language], about: '', origin: '', minutes },
    type: draw === undefined ? 'exam' : 'set',
    keywords: bothOf(title),
    create: () => ({
      id: newId(),
      kind: 'exam',
      exam: id,
      ...newDraw(id),
      points: defaultPoints.exam,
    }),
  }));
  return [
    ...assignments.map(choiceOfAssignment),
    ...imported.values(),
    ...builtIn,
    ...incidents,
    ...exams,
  ];
}

/** Returns the choices that have every word of a query, those with all in the title first. */
export function searchChoices(choices: readonly Choice[], query: string): Choice[] {
  const asked = parseQuery(query);
  const hasAll = (...texts: string[]): boolean => {
    const text = new SearchText(texts.join(' '));
    return asked.every((word) => text.find(word));
  };
  const { kinds } = planMessages.current;
  const found = choices.filter(({ type, title, about, origin, keywords }) =>
    hasAll(kinds[type], title, about, origin, ...keywords),
  );
  const inTitle = found.filter(({ title }) => hasAll(title));
  return [...new Set([...inTitle, ...found])];
}

/** Returns the task that a plan already has for a choice, and the index of its week. */
export function findInPlan(
  { weeks }: CoursePlan,
  { lesson }: Choice,
): { task: PlanTask; weekIndex: number } | undefined {
  for (const [weekIndex, { tasks }] of weeks.entries()) {
    const task = tasks.find((each) => each.kind !== 'exam' && each.lesson === lesson);
    if (task !== undefined) return { task, weekIndex };
  }
  return undefined;
}

/** Adds a choice to a week, or moves it there. Returns false, after a notice, if that fails. */
export async function addChoice(
  editor: PlanEditor,
  weekId: string,
  choice: Choice,
): Promise<boolean> {
  const { pack, lesson } = choice;
  try {
    const sources = pack && lesson ? await sourcesIn(pack, [lesson]) : {};
    const created = choice.create();
    const place: Edit = (plan) =>
      placeTask(findInPlan(plan, choice)?.task ?? created, weekId)(plan);
    return editor.apply(place, sources);
  } catch (error) {
    notify(editorMessages.current.lessonFailed(String(error)), 'bad');
    return false;
  }
}
