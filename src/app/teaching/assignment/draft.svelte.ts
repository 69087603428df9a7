/** The assignment that the teacher is writing. What they type is kept in the browser. */
import type { ProposedGoal, RecordedAction, Verdict } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { world } from '../../state/world.svelte.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { changedFields } from '../../storage/stored-value.ts';
import { type DraftFields, storedDraft } from './stored-draft.ts';

const timeoutMs = 180_000;

function readSaved(): DraftFields {
  const empty = {
    language: i18n.lessonLanguage,
    title: '',
    task: '',
    hints: [],
    sentences: {},
    ticks: {},
  };
  return { ...empty, ...storedDraft.read() };
}

const keyOf = ({ at, label }: RecordedAction): string => `${at} ${label.slice(0, 80)}`;
export const isLeftOut = ({ repeat }: RecordedAction): boolean =>
  repeat === 'reads' || repeat === 'failed';

export class AssignmentDraft {
  saved = $state(readSaved());
  /** Undefined while they are being computed. */
  actions = $state.raw<readonly RecordedAction[] | undefined>();
  proposed = $state.raw<readonly ProposedGoal[] | undefined>();
  /** The index of the solution's first action. */
  split = $state(0);
  isChecking = $state(false);
  /** Why a task did not finish. */
  failure = $state<string | undefined>();
  #session: SessionFile | undefined;
  #checked = $state.raw<{ readonly content: string; readonly verdict: Verdict } | undefined>();
  #isProposing = false;
  /** The fields as this tab last read or stored them. */
  #synced = readSaved();

  readonly goals = $derived(
    (this.proposed ?? []).map(({ goal, sentence, isOptional }) => ({
      goal,
      key: sentence.en,
      sentence: this.saved.sentences[sentence.en] ?? sentence[this.saved.language],
      isTicked: this.saved.ticks[sentence.en] ?? !isOptional,
    })),
  );

  readonly #content = $derived.by(() => {
    const { language, title, task, hints } = $state.snapshot(this.saved);
    const goals = this.goals.filter(({ isTicked }) => isTicked);
    return { language, title, task, hints, goals, split: this.split };
  });

  /** The result of the check, unless the assignment has changed since. */
  get verdict(): Verdict | undefined {
    const checked = this.#checked;
    return checked?.content === JSON.stringify(this.#content) ? checked.verdict : undefined;
  }

  /** The message about what must be added before the check. */
  get missing(): 'noTitle' | 'noTask' | 'noGoal' | 'noSentence' | undefined {
    const { title, task, goals } = this.#content;
    const isBlank = (text: string): boolean => !/[^\s\p{C}`]/u.test(text);
    if (goals.length === 0) return 'noGoal';
    if (goals.some(({ sentence }) => isBlank(sentence))) return 'noSentence';
    return isBlank(title) ? 'noTitle' : isBlank(task) ? 'noTask' : undefined;
  }

  /** Stores the fields that were changed here. */
  save(): void {
    const snapshot = $state.snapshot(this.saved);
    const changed = changedFields(this.#synced, snapshot);
    this.#synced = snapshot;
    if (Object.keys(changed).length > 0)
      storedDraft.update((all) => ({ ...snapshot, ...all, ...changed }));
  }

  /** Shows the changes of other tabs. Returns a function that stops this. */
  follow(): () => void {
    return storedDraft.watch(() => {
      const found = readSaved();
      Object.assign(this.saved, changedFields(this.#synced, found));
      this.#synced = found;
    });
  }

  async load(): Promise<void> {
    await this.#attempt(async () => {
      const session = await world.director?.export();
      if (session === undefined) return;
      this.#session = session;
      const actions = await runTask('listActions', [session], timeoutMs);
      this.actions = actions;
      const chosen = actions.findIndex((action) => keyOf(action) === this.saved.first);
      this.split = chosen >= 0 ? chosen : actions.findLastIndex((action) => !isLeftOut(action));
    });
    await this.#propose();
  }

  async choose(split: number): Promise<void> {
    const action = this.actions?.[split];
    if (action !== undefined) this.saved.first = keyOf(action);
    this.split = split;
    await this.#propose();
  }

  async check(): Promise<void> {
    const [session, { actions = [] }] = [this.#session, this];
    if (session === undefined) return;
    const content = JSON.stringify(this.#content);
    const { split, ...texts } = this.#content;
    const parts = { start: actions.slice(0, split), solution: actions.slice(split) };
    const assignment = {
      world: session.world,
      seed: session.seed,
      book: session.book,
      ...parts,
      ...texts,
    };
    this.isChecking = true;
    await this.#attempt(async () => {
      this.#checked = {
        content,
        verdict: await runTask('checkAssignment', [assignment], timeoutMs),
      };
    });
    this.isChecking = false;
  }

  /** Runs one task at a time, and another if the teacher has chosen again meanwhile. */
  async #propose(): Promise<void> {
    const [session, { split }] = [this.#session, this];
    const first = this.actions?.[split];
    if (session === undefined || first === undefined || this.#isProposing) return;
    this.proposed = undefined;
    this.#isProposing = true;
    await this.#attempt(async () => {
      const proposed = await runTask('proposeGoals', [session, first.at], timeoutMs);
      if (split === this.split) this.proposed = proposed;
    });
    this.#isProposing = false;
    if (split !== this.split) await this.#propose();
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    this.failure = undefined;
    await work().catch((problem: unknown) => {
      this.failure = problem instanceof Error ? problem.message : String(problem);
    });
  }
}
