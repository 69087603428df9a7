import { revisions } from '../../lib/corrections.ts';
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
  const knowsRunning = (savedState.revision ?? 0) >= revisions['1.1.0'];
  return replayed.flatMap(
    ({ at, input, hasFailed, isRunning, isUnread, output }, index): SessionDifference[] => {
      if (running.has(at)) return [];
      const command = describeCommand(input);
      const isUsersScript = input.type === 'script' && input.run > 0;
      // Older saved states do not say what ran, but people seldom save during their script or type into a running program.
      if (isRunning && (knowsRunning || isUnread || isUsersScript))
        return [{ what: 'unfinished', command }];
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
