/** What a lesson offers to click, and whether it is right where it is offered. */
import type { SourceLocation } from '../read/index.ts';
import type { Block } from '../words.ts';
import type { Learner } from './learner.ts';

export interface Button {
  readonly type: 'command' | 'fault' | 'visit';
  /** The command, the words of the fault, or the address. */
  readonly words: string;
}

export interface Click extends Button {
  readonly place: SourceLocation;
}

export function buttonOf(block: Block): Button | undefined {
  if ('command' in block) return { type: 'command', words: block.command };
  if ('fault' in block) return { type: 'fault', words: block.fault };
  return 'visit' in block ? { type: 'visit', words: block.visit } : undefined;
}

export const clicksIn = (blocks: readonly Block[], place: SourceLocation): Click[] =>
  blocks.flatMap((block) => buttonOf(block) ?? []).map((button) => ({ ...button, place }));

/** Clicks one thing; gives why that does not work. */
export function clickOn(learner: Learner, { type, words, place }: Click): string | undefined {
  const missing = learner.missingIn(words);
  if (missing !== undefined) return `nothing is called {${missing}} at this moment`;
  if (type !== 'command') {
    learner.do(type === 'fault' ? { place, fault: words } : { place, visit: words });
    return undefined;
  }
  learner.click(words);
  const { printed } = learner;
  // Logs and events quote the errors of other programs.
  const own = printsLogs.test(words) ? (printed.split('\n')[0] ?? '') : printed;
  const isWrong = mistyped.test(own) || (notThere.test(printed) && !onlyLooks.test(words));
  return isWrong ? `prints: ${printed.trim().split('\n')[0] ?? ''}` : undefined;
}

/** What is printed when a command is mistyped. That a cluster does not answer may be the lesson. */
const mistyped =
  /command not found|unknown (shorthand )?(command|flag)|No such file|does not exist|doesn't have a resource type|syntax error|--help' for usage/;
/** What is not there can be asked for, to see just that, but not changed. */
const notThere = /\(NotFound\)/;
const onlyLooks = /^kubectl (get|describe|logs|events)\b/;
const printsLogs = /^kubectl (describe|logs|events)\b|\b(journalctl|crictl logs)\b/;
