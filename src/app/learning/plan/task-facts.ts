/** The title, the length and the address of a plan's task. */
import { type IncidentLevel, parseIncidentId } from '../../../lib/incident-name.ts';
import type { CatalogueEntry } from '../../../worker/protocol.ts';
import type { PlanTask } from '../../../worker/for-plans.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { addressOf, addressOfLesson } from '../../route/address.ts';
import { contents } from '../catalogue/entries.ts';
import { library } from '../packs/library.svelte.ts';
import { examEntries } from '../practice/library.ts';
import { incidentMinutes } from './incident-minutes.ts';
import { messages } from './messages.ts';

export interface TaskFacts {
  readonly kind: string;
  readonly title: string;
  readonly about: string;
  readonly minutes: number;
  /** Undefined if this site lacks the task's lesson or exam. */
  readonly href: string | undefined;
}

export const entryOf = (lesson: string): CatalogueEntry | undefined =>
  contents.byId.get(lesson) ?? library.find(lesson)?.entry;

export function factsOf(task: PlanTask): TaskFacts {
  const { kinds, missingTask, firstAttemptCounts } = messages.current;
  const language = i18n.lessonLanguage;
  const missing = { about: missingTask, minutes: 0, href: undefined };
  if (task.kind === 'exam') {
    const { exam, seed, tasks } = task;
    const entry = examEntries.find(({ id }) => id === exam);
    if (entry === undefined) return { ...missing, kind: kinds.exam, title: exam };
    return {
      kind: entry.draw === undefined ? kinds.exam : kinds.set,
      title: entry.title[language],
      about: firstAttemptCounts,
      minutes: entry.minutes,
      href: addressOf(`#exam=${exam}&seed=${seed}${tasks ? `&tasks=${tasks.join()}` : ''}`),
    };
  }
  const href = addressOfLesson(task.lesson);
  const level = parseIncidentId(task.lesson)?.level;
  if (level !== undefined) return { ...factsOfIncident(level), href };
  const entry = entryOf(task.lesson);
  if (entry === undefined) return { ...missing, kind: kinds[task.kind], title: task.lesson };
  return {
    kind: entry.kind === 'challenge' ? kinds.challenge : kinds[task.kind],
    title: entry.title[language],
    about: entry.about[language],
    minutes: entry.minutes,
    href,
  };
}

function factsOfIncident(level: IncidentLevel): Omit<TaskFacts, 'href'> {
  const { kinds, incidentTitle, incidentAbout } = messages.current;
  const minutes = incidentMinutes[level];
  return { kind: kinds.incident, title: incidentTitle(level), about: incidentAbout, minutes };
}
