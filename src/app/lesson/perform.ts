/** Does before somebody's eyes what a solution says: typed, clicked, or waited for. */
import { parseFault, parseInterruption, type LearnerAction } from '../../worker/protocol.ts';
import type { Action } from '../state/actions.ts';
import { shell } from '../console/console.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { lesson } from './lesson.svelte.ts';

/** Real ms: until a command stands there, and to look at what came of it. */
const TYPED_MS = 900;
const READ_FILE_MS = 2_500;
const LOOK_MS = 1_800;
const LOOKS_EVERY_MS = 100;

/**
 * @param act does what a click on a command or a fault does.
 * @param isOn whether it is still wanted.
 * @param isWatched whether somebody wants to see what comes of it, before the next thing is done.
 */
export async function perform(
  action: LearnerAction,
  act: (action: Action) => void,
  isOn: () => boolean,
  isWatched = true,
): Promise<void> {
  await until(() => !isOn() || (world.playback.isPlaying && !lesson.isMissing(textOf(action))));
  if (!isOn()) return;
  const text = lesson.filled(textOf(action));
  if ('waitMs' in action) {
    const end = world.now + action.waitMs;
    return until(() => !isOn() || world.now >= end);
  }
  if ('write' in action) {
    await world.act({ type: 'file', path: action.write, text });
    if (isWatched) {
      act({ id: 'lesson', text, editor: { path: action.write } });
      await pass(READ_FILE_MS);
    }
  } else if ('quiz' in action)
    await world.move({ do: 'quiz', quiz: action.quiz, answer: [...action.choice] });
  else if ('visit' in action) {
    act({ id: 'lesson', text, visit: text });
    await pass(isWatched ? TYPED_MS : LOOKS_EVERY_MS);
    await until(() => !isOn() || world.browser?.loading === undefined);
  } else if ('tell' in action) {
    const answer = typeof action.answer === 'string' ? text : { ...action.answer, name: text };
    await world.move({ do: 'tell', goal: action.tell, answer });
  } else if ('fault' in action) act({ id: 'lesson', text, fault: parseFault(text) });
  else {
    const { text: command, afterMs = Infinity } = parseInterruption(text);
    act({ id: 'lesson', text, command });
    await pass(isWatched ? TYPED_MS : LOOKS_EVERY_MS);
    const end = world.now + afterMs;
    await until(() => !isOn() || shell.isIdle || world.now >= end);
    if (isOn() && !shell.isIdle) await world.act({ type: 'interrupt', terminal: world.terminal });
    await until(() => !isOn() || shell.isIdle);
  }
  if (isWatched) await pass(LOOK_MS);
}

/** What it says, and may name objects in. */
const textOf = (action: LearnerAction): string => {
  if ('command' in action) return action.command;
  if ('fault' in action) return action.fault;
  if ('write' in action) return action.text;
  if ('visit' in action) return action.visit;
  if ('waitMs' in action || 'quiz' in action) return '';
  return typeof action.answer === 'string' ? action.answer : action.answer.name;
};

export const pass = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

export async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await pass(LOOKS_EVERY_MS);
}
