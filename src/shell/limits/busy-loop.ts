/** Loops such as `while true; do :; done`, which use a core and do nothing else. */
import { type Process, type Signal, select } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ShellState } from '../state.ts';
import { whileBusy, noteMachineLoad } from '../../host/cpu/compute.ts';
import type { Command, Script } from '../syntax/syntax.ts';

/**
 * Call it between two iterations of a loop. If the loop's commands have no effect, all further
 * iterations are the same, so it waits for a signal in their place.
 */
export function* skipIdleIterations(
  { process, state }: { readonly process: Process; readonly state: ShellState },
  ...scripts: Script[]
): Coroutine {
  const { options, traps } = state;
  const isIdle = scripts.every((script) =>
    script.every(
      ({ first, rest, isBackground }) =>
        !isBackground &&
        rest.length === 0 &&
        first.isTimed !== true &&
        first.commands.every((command) => hasNoEffect(state, command)),
    ),
  );
  if (!isIdle || options.has('xtrace') || traps.actions.has('ERR')) return;
  noteMachineLoad(process);
  const found = yield* whileBusy(process, select([traps.pending]));
  traps.pending.putBack(found?.value as Signal);
}

function hasNoEffect(state: ShellState, command: Command): boolean {
  if (command.type !== 'simple' || command.assignments.length + command.redirections.length > 0)
    return false;
  const words = command.words.map((word) =>
    word.map((part) => (part.type === 'text' ? part.text : '$')).join(''),
  );
  const [name = ''] = words;
  return (
    /^(:|true|false|\[ \w+ \])$/.test(words.join(' ')) &&
    !state.functions.has(name) &&
    !state.aliases.has(name)
  );
}
