/** Changes one of the teacher's plans, and undoes what removes something. */
import {
  type OwnPlan,
  type PlanTask,
  type PlanWeek,
  usedSources,
  withEdit,
} from '../../../worker/for-plans.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { ownAssignments } from '../assignment/own-assignments.ts';
import * as edits from './edits.ts';
import { editorMessages } from './messages.ts';
import { ownPlans } from './own-plans.ts';

interface Undo {
  readonly planId: string;
  /** Says what was done. */
  readonly text: string;
  readonly edit: edits.Edit;
  readonly sources: OwnPlan['sources'];
}

/** The characters of a plan's own lessons. Local storage has about five million for everything. */
const MAX_SOURCE_LENGTH = 1_000_000;

/** The undo stack outlasts the editor, which closes while the teacher makes an assignment. */
let undos = $state.raw<readonly Undo[]>([]);

export class PlanEditor {
  readonly #id: string;

  constructor(id: string) {
    this.#id = id;
  }

  get lastUndo(): Undo | undefined {
    return undos.findLast(({ planId }) => planId === this.#id);
  }

  /**
   * Returns false, after a notice, if the plan would be too large.
   * @param added the sources of the lessons that the edit adds.
   */
  apply(edit: edits.Edit, added: OwnPlan['sources'] = {}): boolean {
    const lengthWith = (sources?: OwnPlan['sources']): number =>
      JSON.stringify({ ...sources, ...added }).length;
    if (Object.keys(added).length > 0 && lengthWith(this.#own?.sources) > MAX_SOURCE_LENGTH) {
      notify(editorMessages.current.tooManyLessons, 'bad');
      return false;
    }
    ownPlans.update(this.#id, (own) => {
      const edited = withEdit(
        own,
        edit(own.plan),
        (id) => ownAssignments.find(id)?.earlierIds ?? [],
      );
      return { ...edited, sources: usedSources(edited.plan, { ...own.sources, ...added }) };
    });
    return true;
  }

  undo(): void {
    const last = this.lastUndo;
    if (last === undefined) return;
    undos = undos.filter((each) => each !== last);
    this.apply(last.edit, { ...last.sources, ...this.#own?.sources });
  }

  removeWeek(week: PlanWeek, index: number, name: string): void {
    const text = editorMessages.current.removed(name);
    this.#applyWithUndo(text, edits.removeWeek(week.id), edits.insertWeek(week, index));
  }

  removeTask(task: PlanTask, week: PlanWeek, name: string): void {
    const restore = edits.placeTask(task, week.id, week.tasks.indexOf(task));
    this.#applyWithUndo(editorMessages.current.removed(name), edits.removeTask(task.id), restore);
  }

  fillDueDates(first: string, daysApart: number): void {
    const restore = edits.restoreDueDates(this.#own?.plan.weeks ?? []);
    const text = editorMessages.current.datesFilled;
    this.#applyWithUndo(text, edits.fillDueDates(first, daysApart), restore);
  }

  get #own(): OwnPlan | undefined {
    return ownPlans.find(this.#id);
  }

  #applyWithUndo(text: string, edit: edits.Edit, undo: edits.Edit): void {
    undos = [...undos, { planId: this.#id, text, edit: undo, sources: this.#own?.sources ?? {} }];
    this.apply(edit);
  }
}
