/** Plays two branches side by side, and collects their traffic and their differences. */
import { restoreFiles } from '../../lib/import/stored-files.ts';
import { homeOf } from '../../host/files/home.ts';
import { type Ms, second } from '../../kernel/index.ts';
import { nodeHoursIn } from '../../views/provider-views.ts';
import type { Input } from '../../world/inputs/input.ts';
import type { BranchState } from '../playback/timeline.ts';
import { type Alignment, alignBranches, type BranchSpan } from './align-branches.ts';
import { type BranchInput, withEffect } from './branch-inputs.ts';
import { lanesOfBranches } from './branch-lanes.ts';
import { BranchRun, type RunContext, withProgress } from './branch-run.ts';
import { lastMessageOf, type LoggedCommand } from './command-log.ts';
import type {
  ComparedBranch,
  ComparedInput,
  BranchComparison,
  FieldDifference,
  InputNote,
} from './comparison.ts';
import { InputTranslator, isKubectlEdit } from './input-translator.ts';
import { diffObjects, type ObjectSnapshot, overlaps, snapshotObjects } from './object-fields.ts';
import { type InputPair, isShared } from './pair-inputs.ts';
import { SpanTraffic } from './span-traffic.ts';
import { leadMs, maxExtensionMs, quietMs } from './time-limits.ts';
import { unsettledPodUids, unsettledUids } from './unsettled.ts';
import type { Work } from '../../lib/work.ts';

type Runs = readonly [BranchRun, BranchRun];

export function* compareBranches(
  one: BranchState,
  other: BranchState,
  context: RunContext,
): Work<BranchComparison> {
  const alignment = alignBranches(one, other);
  const start = (span: BranchSpan): [BranchRun, SpanTraffic] => {
    const run = new BranchRun(span.branch, Math.min(span.fork - leadMs, span.from), context);
    const traffic = new SpanTraffic(span);
    run.expectedEnd = span.until;
    run.engine.observer.traffic.onRequest = (request, rate) => traffic.add(request, rate);
    return [run, traffic];
  };
  const [source, sourceTraffic] = start(alignment.spans[0]);
  const [target, targetTraffic] = start(alignment.spans[1]);
  const runs = [source, target] as const;

  function* play(): Work<BranchComparison> {
    yield* source.advanceToBefore(alignment.spans[0].fork);
    // A Pod that was already unready at the fork may never become ready.
    const earlier = new Set(unsettledPodUids(source));
    const isSettled = (run: BranchRun): boolean =>
      unsettledUids(run).every((uid) => earlier.has(uid));
    const describeInputs = yield* compareInputs(alignment, runs);
    // The change may have made a rollout slower, and its last Pods can still lose requests.
    for (let extra = 0, wanted = 0; extra < maxExtensionMs; extra += second) {
      if (!runs.every(isSettled)) wanted = extra + second + quietMs;
      if (extra >= wanted) break;
      yield* source.advanceTo(sourceTraffic.extend(second));
      yield* target.advanceTo(targetTraffic.extend(second));
    }
    const summaryOf = (run: BranchRun, { summary }: SpanTraffic): ComparedBranch => {
      const counts = run.engine.observer.provider?.nodeCounts;
      const nodeHours = counts && nodeHoursIn(counts, summary.from, summary.until);
      return { ...summary, isFinal: isSettled(run), ...(counts && { nodeHours }) };
    };
    return {
      branches: [summaryOf(source, sourceTraffic), summaryOf(target, targetTraffic)],
      inputs: describeInputs(),
      fields: diffObjects(objectsOf(source), objectsOf(target)),
      lanes: lanesOfBranches(
        ([0, 1] as const).map((side) => {
          const { observer, now } = runs[side].engine;
          return { tracks: observer.tracks, from: alignment.spans[side].anchor, to: now };
        }),
      ),
    };
  }
  return yield* withProgress(play(), runs, context);
}

const objectsOf = ({ engine }: BranchRun): ObjectSnapshot =>
  snapshotObjects(engine.observer.cluster);

const onlyRead = (input: BranchInput | undefined, { engine }: BranchRun): boolean =>
  input === undefined || withEffect(input, engine.observer.actions.commands).isReadOnly;

/**
 * Plays both runs to the ends of their spans, and stops before each input of the first. Returns a
 * function that describes the inputs, since a command may still end in an extended span.
 */
function* compareInputs({ spans, pairs }: Alignment, runs: Runs): Work<() => ComparedInput[]> {
  const [source, target] = runs;
  const translator = new InputTranslator(source, target);
  const notes = new Map<InputPair, InputNote[]>();
  let shift = spans[1].from - spans[0].from;
  /** The fields that the second branch changed before its first shared input. */
  let change: readonly FieldDifference[] | undefined;
  yield* target.advanceToBefore(spans[1].fork);
  const atFork = objectsOf(target);
  for (const pair of pairs) {
    const [original, repeated] = pair;
    if (original === undefined || original.isScripted) continue;
    yield* source.advanceToBefore(original.at);
    yield* target.advanceToBefore(Math.min(repeated?.at ?? original.at + shift, spans[1].until));
    const { obstacle } = translator.translate(original.input);
    const found: InputNote[] = obstacle ? [obstacle] : [];
    notes.set(pair, found);
    if (repeated === undefined) continue;
    change ??= diffObjects(atFork, objectsOf(target));
    const delay = repeated.at - original.at - shift;
    shift += delay;
    if (delay >= second) found.push({ is: 'delayed', ms: delay });
    if (repeated.what !== original.what && repeated.input.type !== 'edited')
      found.push({ is: 'adapted', original: original.what });
    found.push(...overwrittenFiles(repeated.input, runs));
  }
  yield* source.advanceTo(spans[0].until);
  yield* target.advanceTo(spans[1].until);
  return () =>
    pairs.map((pair) => {
      const { what, isScripted } = (pair[1] ?? pair[0]) as BranchInput;
      const isReadOnly = onlyRead(pair[0], source) && onlyRead(pair[1], target);
      const early = notes.get(pair) ?? [];
      const isExplained = early.some(({ is }) => is === 'target-gone');
      const late = isShared(pair) && !isExplained ? commandNotes(pair, runs, change ?? []) : [];
      const times = [pair[0]?.at, pair[1]?.at] as const;
      return { what, isScripted, isReadOnly, times, notes: [...early, ...late] };
    });
}

/** Returns the files that an input is about to replace, if only the second branch has their text. */
function overwrittenFiles(input: Input, runs: Runs): InputNote[] {
  if (input.type !== 'file' && input.type !== 'edited' && input.type !== 'files') return [];
  const files = input.type === 'files' ? restoreFiles(input.files) : [input];
  const name = input.type === 'files' ? undefined : input.machine;
  const read = ({ engine }: BranchRun, path: string): string | undefined => {
    const machine = [...engine.machines.values()].find(({ description }) =>
      name === undefined ? description.role === 'workstation' : description.name === name,
    );
    return machine?.files.read(
      path.startsWith('/') ? path : `${homeOf(machine.description.role)}/${path}`,
    );
  };
  return files.flatMap(({ path, text }): InputNote[] => {
    const isKept = [undefined, text, read(runs[0], path)].includes(read(runs[1], path));
    return isKept || isKubectlEdit(path) ? [] : [{ is: 'overwrote-file', path }];
  });
}

function commandNotes(
  [original, repeated]: readonly [BranchInput, BranchInput],
  [source, target]: Runs,
  change: readonly FieldDifference[],
): InputNote[] {
  const before = source.commands.byTime.get(original.at);
  const after = target.commands.byTime.get(repeated.at);
  if (repeated.input.type !== 'line' || before === undefined || after === undefined) return [];
  const written = onlyRead(repeated, target) ? [] : (after.end?.changes ?? []);
  return [
    ...outcomeNotes(before, after, target.engine.now),
    ...written
      .filter((field) => change.some((own) => overlaps(own, field)))
      .map((field): InputNote => ({ is: 'overwrote-field', field })),
  ];
}

function outcomeNotes(before: LoggedCommand, after: LoggedCommand, now: Ms): InputNote[] {
  const [was, is] = [outcomeOf(before), outcomeOf(after)];
  if (was === is) return [];
  if (is === 'succeeded') return [{ is }];
  const output = lastMessageOf(after);
  return [is === 'failed' ? { is, output } : { is, output, ms: (after.end?.at ?? now) - after.at }];
}

function outcomeOf({ end, isInterrupted }: LoggedCommand): 'succeeded' | 'failed' | 'unfinished' {
  if (end === undefined || isInterrupted) return 'unfinished';
  return end.status === 0 ? 'succeeded' : 'failed';
}
