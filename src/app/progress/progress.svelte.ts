/**
 * What a learner has reached, kept in this browser without an account. Lessons and steps are known by
 * their ids: what a later release has no more is kept all the same, and what it has new is simply open.
 */
import { isObject } from '../../lib/json.ts';
import { finish, finishedIds, forgetFinished } from './finished.svelte.ts';

const KEY = 'kubarium.progress';
/** How a progress file begins. */
const FORMAT = 'kubarium-progress';
const NAME_MAX = 80;

export interface ReachedSteps {
  readonly [lesson: string]: readonly string[];
}

export interface Kept {
  /** As the learner wrote it; empty without one. */
  readonly name: string;
  readonly steps: ReachedSteps;
}

interface ProgressFile extends Kept {
  readonly format: typeof FORMAT;
  readonly version: 1;
  readonly finished: readonly string[];
}

const nothing: Kept = { name: '', steps: {} };

// `read` runs while this module loads, so these two must come before it.

const textsIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];

function read(): Kept {
  try {
    return keptOf(JSON.parse(localStorage.getItem(KEY) ?? '{}'));
  } catch {
    return nothing;
  }
}

const all = $state<{ kept: Kept }>({ kept: read() });

function write(kept: Kept): void {
  all.kept = kept;
  try {
    localStorage.setItem(KEY, JSON.stringify(kept));
  } catch {
    // Without storage it is known as long as the page is open.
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

  reach(lesson: string, step: string): void {
    const { steps } = all.kept;
    const known = steps[lesson] ?? [];
    if (known.includes(step)) return;
    write({ ...all.kept, steps: { ...steps, [lesson]: [...known, step] } });
  },

  /** As a file, for another browser. */
  export(): string {
    const { name, steps } = all.kept;
    const file: ProgressFile = {
      ...{ format: FORMAT, version: 1, name, steps },
      finished: finishedIds(),
    };
    return JSON.stringify(file, undefined, 2);
  },

  /** What a file has is added: nothing is lost. Gives whether it was one. */
  import(file: unknown): boolean {
    if (!isObject(file) || file['format'] !== FORMAT || String(file['version']) !== '1') {
      return false;
    }
    const { name, steps } = keptOf(file);
    const merged = { ...all.kept.steps };
    for (const [lesson, ids] of Object.entries(steps)) {
      merged[lesson] = [...new Set([...(merged[lesson] ?? []), ...ids])];
    }
    write({ name: all.kept.name || name, steps: merged });
    textsIn(file['finished']).forEach(finish);
    return true;
  },

  /** Forgets all; gives how to have it back. */
  reset(): () => void {
    const { kept } = all;
    const finished = finishedIds();
    write({ ...nothing, name: kept.name });
    forgetFinished(finished);
    return () => {
      write(kept);
      finished.forEach(finish);
    };
  },

  /** Forgets one lesson; gives how to have it back. */
  resetLesson(lesson: string): () => void {
    const { kept } = all;
    const wasFinished = finishedIds().includes(lesson);
    const { [lesson]: _, ...steps } = kept.steps;
    write({ ...kept, steps });
    forgetFinished([lesson]);
    return () => {
      write(kept);
      if (wasFinished) finish(lesson);
    };
  },
};

/** Takes what it knows, and passes over the rest. */
function keptOf(value: unknown): Kept {
  if (!isObject(value)) return nothing;
  const { name, steps } = value;
  return {
    name: typeof name === 'string' ? name.slice(0, NAME_MAX) : '',
    steps: isObject(steps)
      ? Object.fromEntries(Object.entries(steps).map(([id, ids]) => [id, textsIn(ids)]))
      : {},
  };
}
