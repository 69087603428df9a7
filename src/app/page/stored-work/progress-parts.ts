/**
 * The optional fields of the progress file, one for each store. An import only adds. A class's
 * membership is left out, because its token lets anyone act as the learner.
 */
import { parseGrade } from '../../../lib/grade.ts';
import { isObject } from '../../../lib/json.ts';
import { isMarkTime } from '../../session/mark-time.ts';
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
import {
  addSharedDrafts,
  type Drafts,
  loadAllDrafts,
  parseDraft as parseFileDraft,
} from '../../session/drafts.ts';
import { isForeignKey, lessonOfKey } from '../../session/session-keys.ts';
import {
  addSessions,
  loadSessions,
  type StoredSession,
  toStoredSession,
} from '../../session/store.ts';
import { hasWork } from '../../session/work.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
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
      await openDrafts.current.store();
      const { bySession } = await loadAllDrafts(onError);
      const all = [...(await loadSessions('', onError))];
      return Object.fromEntries(
        all
          .filter(
            ([key, { session }]) => lessonOfKey(key) || hasWork(session) || bySession.has(key),
          )
          .map(([key, stored]) => [key, { ...stored, drafts: bySession.get(key) }]),
      );
    },
    async import(json) {
      if (!isObject(json)) return false;
      const all = Object.entries(json).map(
        ([key, value]) => [key, { ...toStoredSession(value), drafts: draftsIn(value) }] as const,
      );
      const valid = new Map(all.filter(([key, stored]) => isValidSession(key, stored)));
      await addSessions(valid);
      await openDrafts.current.load();
      return valid.size === all.length;
    },
  },
  // The shared drafts of earlier releases. A session's own are in its entry.
  drafts: {
    export: async (onError) => Object.fromEntries((await loadAllDrafts(onError)).shared),
    async import(json) {
      if (!isObject(json)) return false;
      const all = Object.entries(json);
      const valid = all.filter((entry): entry is [string, string] => typeof entry[1] === 'string');
      await addSharedDrafts(new Map(valid));
      await openDrafts.current.load();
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

function draftsIn(entry: unknown): Drafts {
  const drafts = isObject(entry) && isObject(entry['drafts']) ? entry['drafts'] : {};
  return Object.fromEntries(
    Object.entries(drafts).flatMap(([name, value]) => {
      const draft = parseFileDraft(value);
      return draft ? [[name, draft]] : [];
    }),
  );
}

function isValidSession(key: string, stored: StoredSession): boolean {
  const { session, reached = [], edition = 1, stepCounts = [], workedAt } = stored;
  return (
    !isRefusal(checkSession(session)) &&
    (isForeignKey(key) || lessonOf(session) === lessonOfKey(key)) &&
    Array.isArray(reached) &&
    reached.every((step) => typeof step === 'string') &&
    (stored.grade === undefined || parseGrade(stored.grade) !== undefined) &&
    (stored.earned === undefined || isMarkTime(stored.earned)) &&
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
