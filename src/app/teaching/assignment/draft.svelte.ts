/** The assignment that the teacher is writing. What they type is kept in the browser. */
import type { ProposedGoal, RecordedAction, Verdict } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { world } from '../../state/world.svelte.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { changedFields } from '../../storage/stored-value.ts';
import { type OwnAssignment, ownAssignments } from './own-assignments.ts';
import { type DraftFields, emptyDraft, type StepTexts, storedDraft } from './stored-draft.ts';
import { askWhichFiles, withNeededFiles } from '../../state/sharing/shared-files.ts';

const timeoutMs = 180_000;

const completed = (fields: Partial<DraftFields>): DraftFields =>
  structuredClone({ ...emptyDraft(i18n.lessonLanguage), ...fields });
const readSaved = (): DraftFields => completed(storedDraft.read());

/** Returns the fields that make up the assignment. */
function writtenPart({ keptAs: _id, isReopened: _is, tried: _tried, ...written }: DraftFields) {
  return written;
}

const keyOf = ({ at, label }: RecordedAction): string => `${at} ${label.slice(0, 80)}`;
export const isLeftOut = ({ repeat }: RecordedAction): boolean =>
  repeat === 'reads' || repeat === 'failed' || repeat === 'visitors';
const isBlank = (text: string): boolean => !/[^\s\p{C}`]/u.test(text);

/** Returns the open session with the imported files that the learners will get. */
async function sessionToGiveOut(): Promise<SessionFile | undefined> {
  const whole = await world.director?.export();
  return (await askWhichFiles(whole, i18n.current.makeAssignment)) ?? withNeededFiles(whole);
}

/** A part of the solution. */
export interface DraftStep {
  /** Empty for the first step. */
  readonly key: string;
  readonly actions: readonly RecordedAction[];
  /** Its first action's time, and that of the next step. */
  readonly span: readonly [from: number, to: number | undefined];
  readonly texts: StepTexts;
  /** Undefined while they are being computed. */
  readonly goals: readonly DraftGoal[] | undefined;
}

interface DraftGoal {
  readonly goal: ProposedGoal['goal'];
  readonly key: string;
  readonly sentence: string;
  readonly isTicked: boolean;
  readonly points: number;
}

export type MissingPart =
  | 'noTitle'
  | 'noTask'
  | 'noGoal'
  | 'noSentence'
  | 'noPoints'
  | 'noQuestion'
  | 'noOptions'
  | 'noAnswer';

export class AssignmentDraft {
  saved = $state(readSaved());
  /** Undefined while they are being computed. */
  actions = $state.raw<readonly RecordedAction[] | undefined>();
  isChecking = $state(false);
  /** Why a task did not finish. */
  failure = $state<string | undefined>();
  /** Whether the browser has refused to keep the checked assignment. */
  isUnkept = $state(false);
  #session: SessionFile | undefined;
  /** The proposed goals, by the span of their step. */
  #proposed = $state.raw<Readonly<Record<string, readonly ProposedGoal[]>>>({});
  #checked = $state.raw<{ readonly content: string; readonly verdict: Verdict } | undefined>();
  #isProposing = false;
  /** The fields as this tab last read or stored them. */
  #synced = readSaved();

  /** The index of the solution's first action. */
  readonly split = $derived.by(() => {
    const { actions = [] } = this;
    const chosen = actions.findIndex((action) => keyOf(action) === this.saved.first);
    return chosen >= 0 ? chosen : actions.findLastIndex((action) => !isLeftOut(action));
  });

  readonly steps = $derived.by((): DraftStep[] => {
    const { actions = [], saved, split } = this;
    const starts = [...actions.keys()].filter((i) => i === split || this.beginsStep(i));
    return starts.map((start, number) => {
      const own = actions.slice(start, starts[number + 1]);
      const first = own[0] as RecordedAction;
      const key = number === 0 ? '' : keyOf(first);
      const span = [first.at, actions[starts[number + 1] ?? -1]?.at] as const;
      const goals = this.#proposed[span.join()]?.map(({ goal, sentence, isOptional }) => {
        const goalKey = key === '' ? sentence.en : `${key} ${sentence.en}`;
        return {
          goal,
          key: goalKey,
          sentence: saved.sentences[goalKey] ?? sentence[saved.language],
          isTicked: saved.ticks[goalKey] ?? !isOptional,
          points: saved.points[goalKey] ?? 1,
        };
      });
      return { key, actions: own, span, texts: saved.laterSteps[key] ?? saved, goals };
    });
  });

  readonly isProposing = $derived(this.steps.some(({ goals }) => goals === undefined));

  readonly #content = $derived.by(() => {
    const { language, title, isGraded, questions } = $state.snapshot(this.saved);
    return {
      ...{ language, title, isGraded, start: this.actions?.slice(0, this.split) ?? [] },
      steps: this.steps.map(({ actions, texts, goals = [] }) => ({
        ...{ solution: actions, task: texts.task, hints: [...texts.hints] },
        goals: goals.filter(({ isTicked }) => isTicked),
      })),
      questions: questions.map((question) => ({
        ...question,
        options: question.options.filter(({ text }) => !isBlank(text)),
      })),
    };
  });

  /** The points of a graded assignment. */
  readonly maxPoints = $derived(
    [...this.#content.steps.flatMap(({ goals }) => goals), ...this.#content.questions].reduce(
      (sum, { points }) => sum + points,
      0,
    ),
  );

  /** The result of the check, unless the assignment has changed since. */
  get verdict(): Verdict | undefined {
    const checked = this.#checked;
    return checked?.content === JSON.stringify(this.#content) ? checked.verdict : undefined;
  }

  /** The message about what must be added before the check. */
  get missing(): MissingPart | undefined {
    const { title, steps, questions, isGraded } = this.#content;
    if (steps.some(({ goals }) => goals.length === 0)) return 'noGoal';
    if (steps.some(({ goals }) => goals.some(({ sentence }) => isBlank(sentence))))
      return 'noSentence';
    if (isBlank(title)) return 'noTitle';
    if (steps.some(({ task }) => isBlank(task))) return 'noTask';
    for (const { text, answer, options } of questions) {
      if (isBlank(text)) return 'noQuestion';
      if (answer === undefined && options.length < 2) return 'noOptions';
      const hasAnswer =
        answer === undefined ? options.some(({ isRight }) => isRight) : /[^\s,"']/.test(answer);
      if (!hasAnswer) return 'noAnswer';
    }
    return isGraded && this.maxPoints === 0 ? 'noPoints' : undefined;
  }

  /** The kept assignment that a successful check replaces: the reopened one, or the last one with this title. */
  get replaced(): OwnAssignment | undefined {
    const { keptAs, isReopened, title } = this.saved;
    const kept = ownAssignments.find(keptAs);
    return isReopened || kept?.title === title.trim() ? kept : undefined;
  }

  /** Whether the teacher has typed something that no kept assignment has. */
  get hasUnkeptText(): boolean {
    const own = writtenPart($state.snapshot(this.saved));
    const kept = ownAssignments.find(this.saved.keptAs);
    if (kept === undefined) return own.title !== '' || own.task !== '' || own.questions.length > 0;
    return Object.keys(changedFields(writtenPart(completed(kept.fields)), own)).length > 0;
  }

  /** Whether an action begins a step after the first. */
  beginsStep(index: number): boolean {
    const action = this.actions?.[index];
    const key = action ? keyOf(action) : '';
    return index > this.split && this.saved.breaks.includes(key) && key in this.saved.laterSteps;
  }

  setBreak(action: RecordedAction, isBreak: boolean): void {
    const { saved } = this;
    const key = keyOf(action);
    saved.laterSteps[key] ??= { task: '', hints: [] };
    saved.breaks = [...saved.breaks.filter((each) => each !== key), ...(isBreak ? [key] : [])];
  }

  choose(first: RecordedAction): void {
    this.saved.first = keyOf(first);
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
      const changed = changedFields(this.#synced, found);
      Object.assign(this.saved, structuredClone(changed));
      this.#synced = found;
      const isOtherSession = 'isReopened' in changed || (found.isReopened && 'keptAs' in changed);
      if (isOtherSession) void this.load();
    });
  }

  /** Replaces the draft by a kept assignment, or by an empty one. */
  reset(own?: OwnAssignment): void {
    const fields = completed(own ? { ...own.fields, keptAs: own.id, isReopened: true } : {});
    Object.assign(this.saved, fields);
    this.#checked = undefined;
  }

  /** Lists the actions of the reopened assignment, or else of the open session. */
  async load(): Promise<void> {
    this.actions = this.#session = undefined;
    this.#proposed = {};
    await this.#attempt(async () => {
      const kept = this.saved.isReopened ? this.replaced : undefined;
      this.saved.isReopened = kept !== undefined;
      const session = (this.#session = kept?.session ?? (await sessionToGiveOut()));
      if (session === undefined) return;
      const actions = await runTask('listActions', [session], timeoutMs);
      if (session === this.#session) this.actions = actions;
    });
  }

  /** Checks the assignment, and keeps it if it works. */
  async check(): Promise<void> {
    const [session, content, first] = [this.#session, this.#content, this.actions?.[this.split]];
    if (session === undefined || first === undefined) return;
    this.choose(first);
    const fields = writtenPart($state.snapshot(this.saved));
    const { replaced } = this;
    const assignment = { world: session.world, seed: session.seed, book: session.book, ...content };
    this.isChecking = true;
    await this.#attempt(async () => {
      const verdict = await runTask('checkAssignment', [assignment], timeoutMs);
      if (session !== this.#session) return;
      this.#checked = { content: JSON.stringify(content), verdict };
      if (verdict.lesson === undefined) return;
      const { branches: _branches, record: _record, at: _at, ...history } = session;
      this.isUnkept = !ownAssignments.add({
        ...verdict.lesson,
        ...{ title: content.title.trim(), isGraded: content.isGraded, session: history, fields },
        earlierIds: replaced ? [...replaced.earlierIds, replaced.id] : [],
        changedAt: Math.max(Date.now(), replaced?.changedAt ?? 0),
      });
      this.saved.keptAs = verdict.lesson.id;
      this.save();
    });
    this.isChecking = false;
  }

  /** Finds the goals of the steps that have none yet, one step at a time. */
  async propose(): Promise<void> {
    const [session, step] = [this.#session, this.steps.find(({ goals }) => goals === undefined)];
    if (session === undefined || step === undefined || this.#isProposing) return;
    this.#isProposing = true;
    await this.#attempt(async () => {
      const goals = await runTask('proposeGoals', [session, ...step.span], timeoutMs);
      if (session === this.#session)
        this.#proposed = { ...this.#proposed, [step.span.join()]: goals };
    });
    this.#isProposing = false;
    if (this.failure === undefined) await this.propose();
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    this.failure = undefined;
    await work().catch((problem: unknown) => {
      this.failure = problem instanceof Error ? problem.message : String(problem);
    });
  }
}
