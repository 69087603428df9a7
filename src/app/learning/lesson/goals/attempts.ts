/** Decides whether the learner has tried to reach a goal. Before that, it needs no advice. */
import { isReadOnlyCommand } from '../../../../worker/for-lessons.ts';
import type { GoalView } from '../../../../worker/protocol.ts';

/** A command line, a visit or a fault, with its simulated time. */
interface TimedAction {
  readonly at: number;
  readonly what: string;
}

const LOOKS_AROUND = /^(ls|cat|cd|pwd|clear|help|history|less|head|tail|tree|man)\b|--help\b|^$/;
const ASKS_A_TOOL =
  /^(helm (list|ls|search|show|get|status|history|template|version|repo (list|update))|(docker|crictl) (ps|images|logs|inspect)|(k|kubectl)( (-n|--namespace)[ =]\S+)? (get|describe|logs|api-resources|api-versions|version|cluster-info|diff|kustomize|auth (can-i|whoami)|config (view|current-context)))\b(?!.*\| *(k|kubectl|xargs|tee) )/;
const APPLIES_MANIFEST = /\b(apply|create|replace)\b.* -[fk]\b/;

function isAttempt(command: string, { why }: GoalView): boolean {
  if (command.includes('>') || command.startsWith('curl')) return true;
  if (LOOKS_AROUND.test(command)) return false;
  return (
    why?.is === 'unused' ||
    !(ASKS_A_TOOL.test(command) || isReadOnlyCommand(command.replace(/^k /, 'kubectl ')))
  );
}

/**
 * @param actions what the learner did in this step.
 * @param since when the goal before this one was reached. Earlier actions were meant for that goal,
 * except a manifest, which usually addresses several.
 */
export function hasAttempted(
  goal: GoalView,
  actions: readonly TimedAction[],
  since: number,
): boolean {
  return actions.some(
    ({ at, what }) =>
      (at >= since || APPLIES_MANIFEST.test(what)) &&
      what.split(/[;\n]|&&/).some((command) => isAttempt(command.trim(), goal)),
  );
}
