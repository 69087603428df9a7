/** Repeats the later inputs of the original branch at the end of the changed one. */
import { type Ms, second, timeResolution } from '../../kernel/index.ts';
import { inputsOf } from '../../session/timeline-entry.ts';
import type { Input } from '../../world/inputs/input.ts';
import { divergenceTime } from '../playback/branches.ts';
import type { BranchState } from '../playback/timeline.ts';
import { type BranchInput, laterInputs } from './branch-inputs.ts';
import { BranchRun, type RunContext, withProgress } from './branch-run.ts';
import { InputTranslator } from './input-translator.ts';
import {
  leadMs,
  maxCommandWaitMs,
  maxSettleMs,
  maxTailMs,
  quietMs,
  shiftStepMs,
} from './time-limits.ts';
import { unsettledUids } from './unsettled.ts';
import type { Work } from '../../lib/work.ts';

interface RepeatedBranch {
  /** The changed branch with the repeated inputs, at its end. */
  readonly run: BranchRun;
  readonly isSettled: boolean;
}

const roundUp = (ms: Ms, step: Ms): Ms => Math.max(0, Math.ceil(ms / step) * step);

/** @param leftOut the indexes of the original's entries that are not repeated. */
export function* repeatInputs(
  original: BranchState,
  leftOut: readonly number[],
  context: RunContext,
): Work<RepeatedBranch> {
  const changed = context.timeline.current;
  const fork = divergenceTime(original, changed);
  const later = laterInputs(original, changed);
  const kept = later.inputs.filter(
    ({ index, isScripted }) => isScripted || !leftOut.includes(index),
  );
  const inputs = kept.filter(({ isScripted }) => !isScripted);
  const end = Math.min(later.until, (later.inputs.at(-1)?.at ?? fork) + maxTailMs);
  const target = new BranchRun(changed, changed.until, context);
  const source = new BranchRun(original, fork - timeResolution, context);
  source.expectedEnd = inputs.at(-1)?.at ?? 0;
  target.expectedEnd = changed.until + end - fork;

  function* play(): Work<RepeatedBranch> {
    yield* target.advanceTo(changed.until);
    const [first] = inputs;
    const hasChange = inputsOf(changed.inputs).some(({ at }) => at >= fork);
    let isSettled = true;
    let shift = 0;
    // A lesson's fault does not wait for the change, so the inputs that react to it do not either.
    if (first !== undefined && first === kept[0] && hasChange) {
      yield* source.advanceToBefore(fork);
      isSettled = yield* settle(source, target, inputs);
      shift = roundUp(target.engine.now + leadMs - fork, shiftStepMs);
    }
    target.expectedEnd = end + shift;
    shift = yield* enterAll(source, target, inputs, shift);
    yield* target.playUntil(Math.max(end + shift, target.timeline.current.until));
    return { run: target, isSettled };
  }
  return yield* withProgress(play(), [source, target], context);
}

/** Waits for the change's commands and Pods. Returns false if the Pods do not become ready. */
function* settle(
  source: BranchRun,
  target: BranchRun,
  inputs: readonly BranchInput[],
): Work<boolean> {
  const { engine, timeline } = target;
  const change = inputsOf(timeline.current.inputs).filter(({ at }) => at > source.engine.now);
  const terminals = change.flatMap(({ input }) => (input.type === 'line' ? input.terminal : []));
  yield* target.playUntil(engine.now + maxCommandWaitMs, () =>
    terminals.every((name) => target.isAtPrompt(name)),
  );
  for (const { input } of inputs) yield* freeTerminal(source, target, input);
  // Whatever was already unready at the fork may never become ready.
  const earlier = new Set(unsettledUids(source));
  let busyAt = engine.now;
  return yield* target.playUntil(engine.now + maxSettleMs, () => {
    if (unsettledUids(target).some((uid) => !earlier.has(uid))) busyAt = engine.now;
    return engine.now - busyAt >= quietMs;
  });
}

/** Returns the last input's shift. An input that has to wait delays all later ones equally. */
function* enterAll(
  source: BranchRun,
  target: BranchRun,
  inputs: readonly BranchInput[],
  firstShift: Ms,
): Work<Ms> {
  const translator = new InputTranslator(source, target);
  let shift = firstShift;
  for (const { at, input } of inputs) {
    const before = at - timeResolution;
    yield* source.advanceTo(before);
    yield* target.playUntil(before + shift);
    yield* freeTerminal(source, target, input);
    shift = roundUp(target.engine.now - before, second);
    yield* target.playUntil(before + shift);
    const translated = translator.translate(input).input;
    if (translated !== undefined) target.enter(translated);
  }
  return shift;
}

/** Waits for the prompt that a line had on the original branch, and then ends what still runs. */
function* freeTerminal(source: BranchRun, target: BranchRun, input: Input): Work {
  if (input.type !== 'line' || !source.isAtPrompt(input.terminal)) return;
  const { terminal } = input;
  const isFree = (): boolean => target.isAtPrompt(terminal);
  if (yield* target.playUntil(target.engine.now + maxCommandWaitMs, isFree)) return;
  const attempts: readonly Input[] = [
    { type: 'interrupt', terminal },
    { type: 'end-of-file', terminal },
    { type: 'interrupt', terminal, hangsUp: true },
  ];
  for (const attempt of attempts) {
    target.enter(attempt);
    if (yield* target.playUntil(target.engine.now + second, isFree)) return;
  }
}
