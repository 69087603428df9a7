import type { SessionDifference } from '../../lib/session-difference.ts';
import { describeInput, type Input } from '../../world/inputs/input.ts';
import type { SavedState } from '../session-file.ts';
import type { CommandOutcome } from './command-outcomes.ts';

/** Returns the commands that ended differently in a replay up to the time of a saved state. */
export function compareCommands(
  savedState: SavedState,
  replayed: readonly CommandOutcome[],
): SessionDifference[] {
  const [failed, running] = [new Set(savedState.failed), new Set(savedState.running)];
  return replayed.flatMap(
    ({ at, input, hasFailed, isRunning, output }, index): SessionDifference[] => {
      if (running.has(at)) return [];
      const command = describeCommand(input);
      if (!isRunning && hasFailed !== failed.has(at))
        return [{ what: hasFailed ? 'fails' : 'succeeds', command }];
      const recorded = savedState.outputs?.[index];
      return recorded && recorded !== output ? [{ what: 'output', command }] : [];
    },
  );
}

const describeCommand = (input: Input): string =>
  input.type === 'script'
    ? (input.script.trim().split('\n').at(-1)?.slice(0, 200) ?? '')
    : describeInput(input);
