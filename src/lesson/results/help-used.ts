/** The help that a learner asked for in a lesson. Their browser reports it, and no replay can verify it. */
import { isObject } from '../../lib/json.ts';

/** A hint, "Find the cause", "Show me", a working cluster, and giving up an incident. */
export const helpKinds = ['hint', 'cause', 'show', 'restore', 'give-up'] as const;

export type HelpKind = (typeof helpKinds)[number];

/** The number of different hints and causes, and 1 for each other kind that was used. */
export type StepHelp = Readonly<Partial<Record<HelpKind, number>>>;

/** The help by step. An empty entry means that none was used, and no entry that it was not recorded. */
export type HelpUsed = Readonly<Record<string, StepHelp>>;

const maxSteps = 200;
const maxCount = 99;

/** Reads untrusted JSON. It leaves out a step whose entry is damaged, and kinds of a later release. */
export function parseHelpUsed(json: unknown): HelpUsed | undefined {
  if (!isObject(json)) return undefined;
  const steps = Object.entries(json).flatMap(([step, help]) => {
    if (!/^[\w-]{1,100}$/.test(step) || !isObject(help)) return [];
    const counts = helpKinds.flatMap((kind) => (kind in help ? [[kind, help[kind]] as const] : []));
    if (!counts.every(([, count]) => Number.isInteger(count) && Number(count) > 0)) return [];
    const capped = counts.map(([kind, count]) => [kind, Math.min(Number(count), maxCount)]);
    return [[step, Object.fromEntries(capped) as StepHelp] as const];
  });
  return Object.fromEntries(steps.slice(0, maxSteps));
}

const helpOfStep = (help: HelpUsed | undefined, step: string): StepHelp | undefined =>
  help && Object.hasOwn(help, step) ? help[step] : undefined;

export const kindsIn = (help: StepHelp | undefined): HelpKind[] =>
  helpKinds.filter((kind) => help?.[kind] !== undefined);

/** Keeps the higher count of each kind, so that adding the same help again changes nothing. */
export function mergeHelp(one: HelpUsed = {}, other: HelpUsed = {}): HelpUsed {
  return Object.fromEntries(
    Object.keys({ ...one, ...other }).map((step) => {
      const [a, b] = [helpOfStep(one, step), helpOfStep(other, step)];
      const kinds = kindsIn({ ...a, ...b });
      return [
        step,
        Object.fromEntries(kinds.map((kind) => [kind, Math.max(a?.[kind] ?? 0, b?.[kind] ?? 0)])),
      ];
    }),
  );
}

/** The help in one result, for each step that the learner reached. */
export interface HelpReport {
  readonly used: readonly { readonly step: string; readonly help: StepHelp }[];
  /** The number of steps in which no help was used. */
  readonly unaided: number;
  readonly unrecorded: readonly string[];
}

/**
 * @param steps all steps of the lesson. Help in a later step counts too: the learner may have started again.
 * @param reached the steps that the session began.
 */
export function helpReportOf(
  help: HelpUsed | undefined,
  steps: readonly string[],
  reached: readonly string[],
): HelpReport {
  const used = steps.flatMap((step) => {
    const own = helpOfStep(help, step);
    return own && kindsIn(own).length > 0 ? { step, help: own } : [];
  });
  const unrecorded = reached.filter((step) => helpOfStep(help, step) === undefined);
  const others = reached.filter((step) => !used.some((each) => each.step === step));
  return { used, unaided: others.length - unrecorded.length, unrecorded };
}
