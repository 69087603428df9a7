/** The course plans that the teacher has made in this browser. */
import { isObject } from '../../../lib/json.ts';
import {
  givenOut,
  learnersPackOf,
  mergeCopies,
  type OwnPlan,
  packOfSources,
  readOwnPlan,
} from '../../../worker/for-plans.ts';
import { library } from '../../learning/packs/library.svelte.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

const stored = new StoredValue<readonly OwnPlan[]>({
  isWork: true,
  key: () => storageKey('kubarium-plans'),
  empty: [],
  parse(json) {
    if (!isObject(json) || !Array.isArray(json['plans'])) return undefined;
    const plans = json['plans'].map(readOwnPlan);
    return plans.every((own) => own !== undefined) ? plans : undefined;
  },
  toJson: (plans) => ({ version: 1, plans }),
});

export const ownPlans = {
  /** Oldest first. It is reactive, also to changes in other tabs. */
  get all(): readonly OwnPlan[] {
    return stored.current;
  },

  /** Whether the browser has refused to store the last change. */
  get isUnsaved(): boolean {
    return stored.isUnsaved;
  },

  find(id: string | undefined): OwnPlan | undefined {
    return stored.current.find(({ plan }) => plan.id === id);
  },

  /** Adds a plan. If it is here already, the copy that was changed last decides its weeks. */
  add(own: OwnPlan): boolean {
    const merge = (here: OwnPlan): OwnPlan =>
      here.changedAt >= own.changedAt ? mergeCopies(here, own) : mergeCopies(own, here);
    return stored.update((all) =>
      all.some(({ plan }) => plan.id === own.plan.id)
        ? all.map((here) => (here.plan.id === own.plan.id ? merge(here) : here))
        : [...all, own],
    );
  },

  /** @param change may be called again, also with a plan that already has the change. */
  update(id: string, change: (own: OwnPlan) => OwnPlan): void {
    const changedAt = Date.now();
    stored.update((all) =>
      all.map((own) => (own.plan.id === id ? { ...change(own), changedAt } : own)),
    );
  },

  /** Records that the class gets a plan as it is now. Returns the text of the learners' pack. */
  giveOut(own: OwnPlan): string {
    const given = givenOut(own);
    if (given !== own) ownPlans.update(own.plan.id, (here) => mergeCopies(here, given));
    const text = JSON.stringify(learnersPackOf(given));
    // The teacher can then open it as a learner does, and replay results without the editor.
    void library.add(text);
    return text;
  },

  remove(id: string): void {
    stored.update((all) => all.filter(({ plan }) => plan.id !== id));
  },

  /** Lets `loadLesson` find a plan's own lessons, with their earlier versions, until the page closes. */
  async openLessons(own: OwnPlan): Promise<void> {
    if (Object.keys(own.sources).length === 0) return;
    await library.openLessons(own.plan.id, JSON.stringify(packOfSources(own.sources)));
  },
};
