/** The sandbox's message after a command that has waited in vain because of a stand-in's guess. */
import { diagnosisMessage } from './diagnosis-messages.ts';
import type { HelpMessage } from './message.ts';
import type { LastLine, Situation } from './situation.ts';

const waitedInVain =
  /timed out|deadline|not ready|waiting to start|container not found|BackoffLimit|disruption budget/i;

export const hasWaitedInVain = (command: LastLine | undefined): boolean =>
  command?.hasFailed === true && waitedInVain.test(command.output);

export function guessBehindWait({ command, causes, goals }: Situation): HelpMessage | undefined {
  if (command === undefined || goals.length > 0 || !hasWaitedInVain(command)) return undefined;
  const words = new Set(`${command.line} ${command.output}`.split(/[^\w.-]+/));
  for (const cause of causes) {
    const named = Object.values(cause.bySubject).find(
      ({ guess, mayBeIntended, chain }) =>
        guess && !mayBeIntended && chain.some(({ name }) => words.has(name)),
    );
    if (named !== undefined)
      return { ...diagnosisMessage({ ...cause, ...named }), isNeutral: true };
  }
  return undefined;
}
