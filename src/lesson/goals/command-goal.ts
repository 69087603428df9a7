/** Checks the commands used in a step against the rule of a `history` goal. */
import { type CommandMeaning, normalizeCommand } from './command-meaning.ts';
import type { CommandRule, Permissions, UnmetReason } from '../lesson.ts';
import type { Finding } from './finding/finding.ts';
import type { GoalContext } from './goal-context.ts';
import { noValue } from './no-value.ts';
import { UsedCommands, splitArguments } from './used-commands.ts';

export interface CompiledRule {
  readonly used: readonly ParsedCommand[];
  readonly notUsed: readonly ParsedCommand[];
  readonly only: readonly CommandMeaning[];
  readonly max: number;
}

interface ParsedCommand {
  readonly text: string;
  readonly meaning: CommandMeaning;
}

/** Compiles a rule. Throws on an invalid command, which `commandProblem` reports beforehand. */
export const compileRule = ({
  used,
  notUsed,
  only = [],
  max = Infinity,
}: CommandRule): CompiledRule => ({
  used: used.map(parseRuleCommand),
  notUsed: notUsed.map(parseRuleCommand),
  only: only.map((text) => parseRuleCommand(text).meaning),
  max,
});

function parseRuleCommand(text: string): ParsedCommand {
  const meaning = normalizeCommand(splitArguments(text));
  if (typeof meaning === 'string') throw new Error(`\`${text}\`: ${meaning}`);
  return { text, meaning };
}

/** Returns an error message for the first invalid command in a rule. */
export function commandProblem({ used, notUsed, only = [] }: CommandRule): string | undefined {
  for (const text of [...used, ...notUsed, ...only]) {
    const meaning = normalizeCommand(splitArguments(text));
    if (typeof meaning === 'string') return `\`${text}\`: ${meaning}`;
  }
  return undefined;
}

/** Converts a step's `allow` and `deny` to a rule with `only` and `notUsed`. */
export const ruleOf = ({ allow = [], deny = [] }: Permissions): CommandRule => ({
  used: [],
  notUsed: deny,
  only: allow,
});

/** Returns the command in a typed line that the step forbids, if any. */
export function findForbiddenCommand(line: string, step: Permissions): string | undefined {
  const commands = new UsedCommands();
  commands.type(line);
  return forbiddenAmong(commands, compileRule(ruleOf(step)));
}

const forbiddenAmong = (commands: UsedCommands, { notUsed, only }: CompiledRule) =>
  notUsed.find(({ meaning }) => commands.wasTried(meaning))?.text ?? commands.findUnlisted(only);

/** Returns the command that came closest to the first required one that has not succeeded. */
export function findNearestCommand(
  { used }: CompiledRule,
  { commands }: GoalContext,
): Finding | undefined {
  const meanings = used.map(({ meaning }) => meaning);
  const missing = meanings.find((meaning) => !commands.hasWorked(meaning));
  const nearest = missing && commands.findNearest(missing, meanings);
  return (
    nearest && { is: 'command', actual: nearest.args.join(' '), hasFailed: !nearest.hasWorked }
  );
}

/** Returns why the used commands do not satisfy the rule, or undefined if they do. */
export function explainCommandRule(
  rule: CompiledRule,
  { commands, effort }: GoalContext,
): UnmetReason | undefined {
  const { used, max } = rule;
  const forbidden = forbiddenAmong(commands, rule);
  if (forbidden !== undefined) return { is: 'used', actual: forbidden, want: noValue };
  if (effort.judgedActions > max) {
    return { is: 'too-many', actual: String(effort.judgedActions), want: `<= ${max}` };
  }
  const missing = used.find(({ meaning }) => !commands.hasWorked(meaning));
  return missing && { is: 'unused', actual: noValue, want: missing.text };
}
