/**
 * The learner's progress, stored in this browser without an account. Lessons and steps are stored
 * by id: those that a later release removes are kept, and those that it adds are simply unsolved.
 */
import { isObject } from '../../../lib/json.ts';
import type { Card } from '../daily/cards.ts';
import { reviews } from '../daily/reviews.svelte.ts';
import { storageKey } from '../../state/page-mode.ts';
import { markFinished, finishedIds, forgetFinished } from './finished.svelte.ts';

const KEY = 'kubarium.progress';
/** The `format` field of a progress file. */
const FORMAT = 'kubarium-progress';
const NAME_MAX = 80;

export interface ReachedSteps {
  readonly [lesson: string]: readonly string[];
}

export interface StoredProgress {
  /** The learner's name. Empty if they gave none. */
  readonly name: string;
  readonly steps: ReachedSteps;
}

interface ProgressFile extends StoredProgress {
  readonly format: typeof FORMAT;
  readonly version: 1;
  readonly finished: readonly string[];
  /** The schedule of the daily review, by drill. Files of earlier releases have none. */
  readonly drills: Readonly<Record<string, Card>>;
}

const noProgress: StoredProgress = { name: '', steps: {} };

// `read` runs while this module loads, so these two must come before it.

const textsIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];

function read(): StoredProgress {
  try {
    return parseProgress(JSON.parse(localStorage.getItem(storageKey(KEY)) ?? '{}'));
  } catch {
    return noProgress;
  }
}

const all = $state<{ kept: StoredProgress }>({ kept: read() });

function write(kept: StoredProgress): void {
  all.kept = kept;
  try {
    localStorage.setItem(storageKey(KEY), JSON.stringify(kept));
  } catch {
    // Without storage, progress is remembered only while the page is open.
  }
}

export const progress = {
  get name(): string {
    return all.kept.name;
  },
  set name(name: string) {
    write({ ...all.kept, name: name.slice(0, NAME_MAX) });
  },

  stepsOf: (lesson: string): readonly string[] => all.kept.steps[lesson] ?? [],

  markSolved(lesson: string, step: string): void {
    const { steps } = all.kept;
    const known = steps[lesson] ?? [];
    if (known.includes(step)) return;
    write({ ...all.kept, steps: { ...steps, [lesson]: [...known, step] } });
  },

  /** Returns the progress as a file, for another browser. */
  export(): string {
    const { name, steps } = all.kept;
    const file: ProgressFile = {
      ...{ format: FORMAT, version: 1, name, steps },
      finished: finishedIds(),
      drills: Object.fromEntries(reviews.cards),
    };
    return JSON.stringify(file, undefined, 2);
  },

  /**
   * Merges a file into the progress; nothing is lost. Returns false if it is not a progress file.
   */
  import(file: unknown): boolean {
    if (
      !isObject(file) ||
      file['format'] !== FORMAT ||
      ![1, '1'].includes(file['version'] as number)
    ) {
      return false;
    }
    const { name, steps } = parseProgress(file);
    const merged = { ...all.kept.steps };
    for (const [lesson, ids] of Object.entries(steps)) {
      merged[lesson] = [...new Set([...(merged[lesson] ?? []), ...ids])];
    }
    write({ name: all.kept.name || name, steps: merged });
    textsIn(file['finished']).forEach(markFinished);
    reviews.import(file['drills']);
    return true;
  },

  /** Clears all progress. Returns a function that restores it. */
  reset(): () => void {
    const { kept } = all;
    const finished = finishedIds();
    write({ ...noProgress, name: kept.name });
    forgetFinished(finished);
    const restoreReviews = reviews.reset();
    return () => {
      restoreReviews();
      write(kept);
      finished.forEach(markFinished);
    };
  },

  /** Clears one lesson's progress. Returns a function that restores it. */
  resetLesson(lesson: string): () => void {
    const { kept } = all;
    const wasFinished = finishedIds().includes(lesson);
    const { [lesson]: _, ...steps } = kept.steps;
    write({ ...kept, steps });
    forgetFinished([lesson]);
    return () => {
      write(kept);
      if (wasFinished) markFinished(lesson);
    };
  },
};

/** Reads the known fields of a stored value, and ignores the rest. */
function parseProgress(value: unknown): StoredProgress {
  if (!isObject(value)) return noProgress;
  const { name, steps } = value;
  return {
    name: typeof name === 'string' ? name.slice(0, NAME_MAX) : '',
    steps: isObject(steps)
      ? Object.fromEntries(Object.entries(steps).map(([id, ids]) => [id, textsIn(ids)]))
      : {},
  };
}
