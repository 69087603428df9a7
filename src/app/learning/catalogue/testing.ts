/** Made-up entries and learners for the catalogue's tests. */
import type { CatalogueEntry } from '../../../worker/protocol.ts';
import type { Learner } from './path.ts';

export const entry = (id: string, more: Partial<CatalogueEntry> = {}): CatalogueEntry => ({
  id,
  kind: 'lesson',
  minutes: 5,
  title: { en: '', zh: '' },
  about: { en: '', zh: '' },
  requires: [],
  bullets: [],
  steps: ['one', 'two'],
  addedSteps: [],
  terms: [],
  commands: [],
  ...more,
});

export const learner = (
  finished: readonly string[],
  steps: Readonly<Record<string, readonly string[]>> = {},
  open?: string,
): Learner => ({
  isFinished: (id) => finished.includes(id),
  stepsOf: (id) => steps[id] ?? [],
  open,
});
