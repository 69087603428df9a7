/** Decides which hints with a `when` are shown. lessons/FORMAT.md has the rules. */
import type { Pod } from '../../../api/types.gen.ts';
import type { Ms, TraceEntry } from '../../../kernel/index.ts';
import { visitOf } from '../../../programs/browser/record.ts';
import { recordOf } from '../../../trace/records.ts';
import type { CompiledStep } from '../../goals/compiled.ts';
import type { GoalContext } from '../../goals/goal-context.ts';
import { dependsOn } from '../../goals/pseudo-kinds.ts';
import type { CompiledExpression } from '../../goals/scope.ts';
import { systemUser } from '../../goals/step-history.ts';
import { ActionLog } from './action-log.ts';
import { type RetryLoop, RetryLoops } from './retry-loops.ts';
import { asksAboutDeletion, TerminatingObjects } from './terminating.ts';
import { changeOf } from '../../../trace/command-history.ts';

/** A hint appears once it has applied for this long. */
const delayMs: Ms = 2_000;
/** A hint about a state that passes by itself is shown for at least this long. */
const readingMs: Ms = 8_000;
/** How long a hint waits for a Pod in a retry loop to fail in the same way again. */
const retryMs: Ms = 20_000;

/** The records, besides writes, by which a learner changes something without typing. */
const changeRecords: ReadonlySet<string> = new Set(['saved', 'power', 'cable']);

interface AutomaticHint {
  readonly id: string;
  readonly when: CompiledExpression;
  readonly isLasting: boolean;
  /** Since when the condition has been true; undefined while it is false. */
  trueSince?: Ms | undefined;
  /** The action that first made the condition true. */
  trigger?: { readonly action: number; readonly isLooking: boolean };
  /** Whether the condition is true, and not just because of an old action or a terminating object. */
  applies: boolean;
  /** When `applies` last changed. */
  since: Ms;
  /** When the hint appeared; undefined while it is hidden. */
  shownAt?: Ms | undefined;
  firstShownAt?: Ms;
  /** Whether the learner has done anything since the hint began to apply. */
  hasReaction: boolean;
  /** The retry loop that made the condition false, and may make it true again. */
  loop?: RetryLoop | undefined;
}

export interface NoteState {
  readonly id: string;
  readonly isShown: boolean;
  /** Undefined while the hint is only kept for reading, or between two failures of a Pod. */
  readonly appliesSince: Ms | undefined;
  /** When it first appeared in this step. */
  readonly firstShownAt?: Ms | undefined;
}

export class AutomaticHints {
  /** The hints whose condition has been true for `delayMs` at some time. */
  readonly triggered = new Set<string>();
  private readonly hints: readonly AutomaticHint[];
  private readonly context: GoalContext;
  private readonly actions: ActionLog;
  private readonly terminating: TerminatingObjects;
  private readonly loops = new RetryLoops();
  /** The retry loop that the latest entry continued. */
  private continuedLoop: RetryLoop | undefined;

  constructor(hints: CompiledStep['automaticHints'], begunAt: Ms, context: GoalContext) {
    this.hints = hints.map((hint) => ({
      ...hint,
      applies: false,
      since: begunAt,
      hasReaction: false,
    }));
    this.context = context;
    const variables = hints.flatMap(({ when }) => when.variables);
    this.actions = new ActionLog(context, variables);
    this.terminating = new TerminatingObjects(context.state);
  }

  /** The ids of the hints that are shown, newest last. */
  get shown(): readonly string[] {
    const shown = this.hints.filter(({ shownAt }) => shownAt !== undefined);
    return shown.sort((a, b) => (a.shownAt ?? 0) - (b.shownAt ?? 0)).map(({ id }) => id);
  }

  /** The hints that are shown or about to be, newest last. */
  get states(): readonly NoteState[] {
    return this.hints
      .filter(({ applies, shownAt }) => applies || shownAt !== undefined)
      .sort((a, b) => (a.shownAt ?? a.since + delayMs) - (b.shownAt ?? b.since + delayMs))
      .map(({ id, shownAt, firstShownAt, applies, since }) => ({
        id,
        firstShownAt,
        isShown: shownAt !== undefined,
        appliesSince: applies ? since : undefined,
      }));
  }

  /** The hints that have appeared in this step, each with the first time. */
  get appeared(): { readonly id: string; readonly at: Ms }[] {
    return this.hints.flatMap(({ id, firstShownAt: at }) => (at === undefined ? [] : { id, at }));
  }

  /** Records an entry before evaluation. */
  handleEntry(entry: TraceEntry): void {
    if (this.hints.length === 0) return;
    this.continuedLoop = undefined;
    const record = recordOf(entry);
    if (record?.type === 'write' && record.object.kind === 'Pod') {
      const isGone = !this.context.state.objects.has(record.object.metadata.uid);
      this.continuedLoop = this.loops.handleWrite(entry.at, record.object as Pod, isGone);
    }
    if (visitOf(entry)?.state === 'begun') {
      this.actions.startAction(true);
      this.handleAction(entry.at);
    }
    const isOwnWrite = record?.type === 'write' && !systemUser.test(record.user);
    const isChange = changeOf(entry) !== undefined;
    if (!isOwnWrite && !isChange && !changeRecords.has(entry.record.type)) return;
    for (const hint of this.hints) {
      // Until the hint appears, such a change may still be part of the mistake.
      if (hint.shownAt !== undefined) hint.hasReaction = true;
      hint.loop = undefined;
    }
  }

  /** Evaluates the conditions that depend on a kind, or all if no kind is given. */
  evaluate(now: Ms, kind?: string): void {
    if (this.actions.addNewLines()) this.handleAction(now);
    for (const hint of this.hints) {
      if (kind === undefined || dependsOn(hint.when.kinds, kind)) this.update(hint, now, false);
      this.hideIfOver(hint, now);
    }
  }

  /** Advances time. Returns whether a hint was triggered, shown or hidden. */
  advanceTo(now: Ms): boolean {
    if (this.actions.addNewLines()) this.handleAction(now);
    const { size } = this.triggered;
    let isChanged = false;
    for (const hint of this.hints) {
      if (now - (hint.trueSince ?? now) >= delayMs) this.triggered.add(hint.id);
      const isDue = hint.applies && hint.shownAt === undefined && now - hint.since >= delayMs;
      if (isDue) hint.shownAt = now;
      if (isDue) hint.firstShownAt ??= now;
      if (isDue || this.hideIfOver(hint, now)) isChanged = true;
    }
    return isChanged || this.triggered.size > size;
  }

  private handleAction(now: Ms): void {
    const isLooking = this.actions.latest > this.actions.latestAttempt;
    for (const hint of this.hints) {
      hint.hasReaction = true;
      if (!isLooking) hint.loop = undefined;
      this.update(hint, now, isLooking);
    }
  }

  /** @param isLooking whether a line that only looks is the reason for this evaluation. */
  private update(hint: AutomaticHint, now: Ms, isLooking: boolean): void {
    const isTrue = hint.when.value(this.context.lookUp) === true;
    hint.trueSince = isTrue ? (hint.trueSince ?? now) : undefined;
    if (isTrue) hint.trigger ??= { action: this.latestAction(isLooking), isLooking };
    const applies = isTrue && this.isAboutThePresent(hint);
    if (applies === hint.applies) return;
    hint.applies = applies;
    hint.since = now;
    hint.loop = isTrue ? undefined : this.continuedLoop;
    if (hint.shownAt === undefined) hint.hasReaction = false;
  }

  private latestAction(countsLooking: boolean): number {
    return countsLooking ? this.actions.latest : this.actions.latestAttempt;
  }

  /**
   * Whether the condition is also true if the latest action takes the place of the one that triggered
   * it (unless the hint is lasting), and terminating objects are gone.
   */
  private isAboutThePresent({ when, trigger, isLasting }: AutomaticHint): boolean {
    if (trigger === undefined) return false;
    const recent = isLasting
      ? this.context.lookUp
      : this.actions.without(trigger.action, this.latestAction(trigger.isLooking));
    return (
      when.value(asksAboutDeletion(when) ? recent : this.terminating.hideFrom(recent)) === true
    );
  }

  /** Hides a hint that no longer applies. Returns whether it did. */
  private hideIfOver(hint: AutomaticHint, now: Ms): boolean {
    const { applies, shownAt, hasReaction, loop, since } = hint;
    if (applies || shownAt === undefined) return false;
    if (!hasReaction && now < shownAt + readingMs) return false;
    if (loop !== undefined && now < Math.min(loop.endsAt, since + retryMs)) return false;
    hint.shownAt = undefined;
    return true;
  }
}
