/**
 * The optional fields of the progress file, one for each store. An import only adds. A class's
 * membership is left out, because its token lets anyone act as the learner.
 */
import { parseGrade } from '../../../lib/grade.ts';
import { isObject } from '../../../lib/json.ts';
import { isStepCounts } from '../../../lib/step-score.ts';
import {
  exportResults,
  exportRunning,
  importResult,
  importRunning,
} from '../../exams/sitting/transfer.ts';
import { planHistory } from '../../learning/plan/plan-history.ts';
import { usedHelp } from '../../learning/help/used-help.ts';
import { incidentHistory } from '../../learning/on-call/history.ts';
import { readOwnPlan } from '../../../worker/for-plans.ts';
import { checkSession, isRefusal, lessonOf } from '../../session/check.ts';
import { addDrafts, loadDrafts } from '../../session/drafts.ts';
import { isForeignKey, lessonOfKey } from '../../session/session-keys.ts';
import {
  addSessions,
  loadSessions,
  type StoredSession,
  toStoredSession,
} from '../../session/store.ts';
import { hasWork } from '../../session/work.ts';
import { adoptPreferences, preferencesIn, settings } from '../../state/settings.svelte.ts';
import { storageKey } from '../../storage/profile.ts';
import { ownAssignments, parseOwnAssignment } from '../../teaching/assignment/own-assignments.ts';
import { parseDraft, storedDraft } from '../../teaching/assignment/stored-draft.ts';
import { ownPlans } from '../../teaching/plan/own-plans.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { loadPacks } from '../../learning/packs/store.ts';
import { importHistory, storedHistory } from '../../workspace/console/stored-history.ts';
import { DAMAGED_KEY_PREFIX, parseStrings } from '../../storage/stored-value.ts';

interface Part {
  /** Returns the field's JSON, or a promise of it. Calls `onError` if the store cannot be read. */
  export(onError: () => void): unknown;
  /** Merges untrusted JSON into the store. Returns false, or rejects, if something was left out. */
  import(json: unknown): Promise<boolean>;
}

const gradebooks = () => import('../../teaching/marks/transfer.ts');

export type PartName = keyof typeof parts;

export const parts = {
  packs: {
    export: loadPacks,
    import: eachItem(
      async ({ text, savedAt }) =>
        typeof text === 'string' &&
        typeof savedAt === 'number' &&
        (await library.restore(text, savedAt)),
    ),
  },
  sessions: {
    async export(onError) {
      const all = [...(await loadSessions('', onError))];
      return Object.fromEntries(
        all.filter(([key, { session }]) => lessonOfKey(key) || hasWork(session)),
      );
    },
    async import(json) {
      if (!isObject(json)) return false;
      const all = Object.entries(json).map(
        ([key, value]) => [key, toStoredSession(value)] as const,
      );
      const valid = new Map(all.filter(([key, stored]) => isValidSession(key, stored)));
      await addSessions(valid);
      return valid.size === all.length;
    },
  },
  drafts: {
    export: (onError) => loadDrafts().then(Object.fromEntries, onError),
    async import(json) {
      if (!isObject(json)) return false;
      const all = Object.entries(json);
      const valid = all.filter((entry): entry is [string, string] => typeof entry[1] === 'string');
      await addDrafts(new Map(valid));
      return valid.length === all.length;
    },
  },
  exams: { export: exportResults, import: eachItem(importResult) },
  runningExams: { export: exportRunning, import: eachItem(importRunning) },
  planRecords: { export: planHistory.export, import: async (json) => planHistory.import(json) },
  help: { export: usedHelp.export, import: async (json) => usedHelp.import(json) },
  incidents: {
    export: () => incidentHistory.all,
    import: async (json) => incidentHistory.import(json),
  },
  assignment: {
    export: () => storedDraft.read(),
    async import(json) {
      const draft = parseDraft(json);
      if (!draft?.title && !draft?.task) return draft !== undefined;
      const isStored = storedDraft.update((own) => (own.title || own.task ? own : draft));
      return isStored && storedDraft.read().title === draft.title;
    },
  },
  assignments: {
    export: () => ownAssignments.all,
    import: eachItem(async (json) => {
      const own = parseOwnAssignment(json);
      return own !== undefined && ownAssignments.add(own);
    }),
  },
  plans: {
    export: () => ownPlans.all,
    import: eachItem(async (json) => {
      const own = readOwnPlan(json);
      return own !== undefined && ownPlans.add(own);
    }),
  },
  gradebooks: {
    export: async (onError) => (await gradebooks()).exportBooks(onError),
    import: eachItem(async (json) => (await gradebooks()).importBook(json)),
  },
  history: {
    export: () => storedHistory.read(),
    async import(json) {
      importHistory(parseStrings(json) ?? []);
      return Array.isArray(json);
    },
  },
  settings: {
    export: () => preferencesIn(settings),
    async import(json) {
      if (isObject(json)) adoptPreferences(json);
      return isObject(json);
    },
  },
} satisfies Record<string, Part>;

/** Returns an import for a list, which continues after an item that fails. */
function eachItem(importItem: (item: Record<string, unknown>) => Promise<boolean>): Part['import'] {
  return async (json) => {
    if (!Array.isArray(json)) return false;
    let isComplete = true;
    for (const item of json) {
      if (!isObject(item) || !(await importItem(item).catch(() => false))) isComplete = false;
    }
    return isComplete;
  };
}

function isValidSession(key: string, stored: StoredSession): boolean {
  const { session, reached = [], edition = 1, stepCounts = [], workedAt } = stored;
  return (
    !isRefusal(checkSession(session)) &&
    (isForeignKey(key) || lessonOf(session) === lessonOfKey(key)) &&
    Array.isArray(reached) &&
    reached.every((step) => typeof step === 'string') &&
    (stored.grade === undefined || parseGrade(stored.grade) !== undefined) &&
    isStepCounts(stepCounts) &&
    [edition, workedAt].every(Number.isFinite)
  );
}

/** Returns the copies of this learner's damaged values, for a repair by hand. They are not imported. */
export function damagedValues(): Record<string, unknown> {
  const isOwnCopy = (key: string): boolean =>
    key.startsWith(DAMAGED_KEY_PREFIX) &&
    !key.includes('kubarium.class') &&
    key === storageKey(key.split('/')[0] ?? '');
  try {
    return Object.fromEntries(Object.entries(localStorage).filter(([key]) => isOwnCopy(key)));
  } catch {
    return {};
  }
}
