/** Performs a solution's actions visibly: typing, clicking or waiting. */
import { parseTerminalComment } from '../../../../lib/terminal/terminal-name.ts';
import { parseFault } from '../../../../worker/fault-syntax.ts';
import {
  betweenCommandsMs,
  endsInPrompt,
  lineToType,
  parseInterruption,
  actionText,
  visitorsInput,
} from '../../../../worker/for-lessons.ts';
import type { LearnerAction } from '../../../../worker/protocol.ts';
import { lifecycle } from '../../../state/lifecycle.svelte.ts';
import type { Action } from '../../../workspace/actions/actions.ts';
import { shell } from '../../../workspace/console/console.svelte.ts';
import { world } from '../../../state/world.svelte.ts';
import { lesson } from '../lesson.svelte.ts';

/** Real ms to wait for typing, for reading a file, and for looking at a result. */
const TYPED_MS = 900;
const READ_FILE_MS = 2_500;
const LOOK_MS = 1_800;
const POLL_MS = 100;

const SPECIAL_KEYS: Readonly<Record<string, string>> = {
  '<Enter>': '\r',
  '<Esc>': '\x1b',
  '<BS>': '\x7f',
};

/**
 * Performs one action.
 * @param act runs an action as if its button were clicked.
 * @param isCurrent returns false to cancel.
 * @param isWatched whether to pause so that a viewer can follow.
 */
export async function performAction(
  action: LearnerAction,
  act: (action: Action) => void,
  isCurrent: () => boolean,
  isWatched = true,
): Promise<void> {
  await waitUntil(
    () => !isCurrent() || (world.playback.isPlaying && !lesson.isMissing(actionText(action))),
  );
  if (!isCurrent()) return;
  const text = lesson.fillNames(actionText(action));
  if ('waitMs' in action) {
    const end = world.now + action.waitMs;
    return waitUntil(() => !isCurrent() || world.now >= end);
  }
  if ('write' in action) {
    await world.act({ type: 'file', path: action.write, text });
    if (isWatched) {
      act({ id: 'lesson', text, editor: { path: action.write } });
      await sleep(READ_FILE_MS);
    }
  } else if ('quiz' in action)
    await world.move({ do: 'quiz', quiz: action.quiz, answer: [...action.choice] });
  else if ('visit' in action) {
    const load = async (start: () => unknown): Promise<boolean> => {
      const before = world.browser?.page?.at;
      await start();
      await waitUntil(() => !isCurrent() || world.browser?.page?.at !== before);
      if (isWatched) await sleep(TYPED_MS);
      return isCurrent();
    };
    const isLoaded = await load(() => act({ id: 'lesson', text, visit: text }));
    if (isLoaded && (action.isTrusted || action.submit !== undefined))
      await (await import('./perform-visit.ts')).finishVisit(action, load);
  } else if ('tell' in action) {
    const answer = typeof action.answer === 'string' ? text : { ...action.answer, name: text };
    await world.move({ do: 'tell', goal: action.tell, answer });
  } else if ('fault' in action) act({ id: 'lesson', text, fault: parseFault(text) });
  else if ('visitors' in action) await world.act(visitorsInput(action.visitors));
  else if (action.inVim && isWatched) {
    const command = lesson.fillNames(action.inVim.command);
    act({ id: 'lesson', text: command, command, runsIn: 'anywhere' });
    await pressInVim(action.inVim.keys, isCurrent);
  } else {
    const { text: written, terminal } = parseTerminalComment(text);
    const { text: command, afterMs = Infinity } = parseInterruption(written);
    act({ id: 'lesson', text, command, terminal, runsIn: 'anywhere' });
    await sleep(isWatched || terminal > 1 ? TYPED_MS : POLL_MS);
    const end = world.now + (terminal > 1 ? betweenCommandsMs : afterMs);
    await waitUntil(() => !isCurrent() || (terminal === 1 && shell.isIdle) || world.now >= end);
    if (isCurrent() && !shell.isIdle)
      await world.act({ type: 'interrupt', terminal: world.terminal });
    await waitUntil(() => !isCurrent() || shell.isIdle);
  }
  if (isWatched) await sleep(LOOK_MS);
}

/** Presses groups of keys in the vim that a command is opening, and waits for that command's end. */
async function pressInVim(groups: readonly string[], isCurrent: () => boolean): Promise<void> {
  const { editorKeys } = await import('../../../workspace/editor/type-ahead.ts');
  const hasEnded = (): boolean => !isCurrent() || shell.isIdle;
  await waitUntil(() => hasEnded() || world.openFiles.length > 0);
  for (const group of groups) {
    await sleep(TYPED_MS);
    if (hasEnded()) return;
    const keys = lesson.fillNames(group);
    await editorKeys.type(keys.replaceAll(/<\w+>/g, (name) => SPECIAL_KEYS[name] ?? name));
  }
  await waitUntil(hasEnded);
}

/** Waits until the open file is shown, and for a moment to read it. */
async function pauseInEditor(isCurrent: () => boolean): Promise<void> {
  const { typeAheadOf } = await import('../../../workspace/editor/type-ahead.ts');
  await waitUntil(() => !isCurrent() || typeAheadOf(world.terminal).isDone);
  await sleep(READ_FILE_MS);
}

/** Types a task's command line by line, into whichever shell is open. */
export async function typeLines(
  command: string,
  act: (action: Action) => void,
  isCurrent: () => boolean,
): Promise<void> {
  const isLive = (): boolean => world.playback.isPlaying && !lifecycle.isInPast;
  for (const line of command.split('\n')) {
    if (world.openFiles.length > 0) await pauseInEditor(isCurrent);
    await waitUntil(() => !isCurrent() || isLive());
    if (!isCurrent()) return;
    const text = lineToType(line, world.openFiles.length > 0);
    const before = world.transcript;
    const due = world.now + betweenCommandsMs;
    // Only the laptop's own prompt takes a command as a click, which also shows the console.
    if (shell.isIdle) act({ id: 'lesson', text, command: text, runsIn: 'anywhere' });
    else await world.act({ type: 'line', terminal: world.terminal, text });
    // An editor that is still open after a moment waits for its next ex command.
    const isEditing = (): boolean => world.openFiles.length > 0 && world.now >= due;
    const isDone = (): boolean =>
      world.transcript !== before && (endsInPrompt(world.transcript) || isEditing());
    await waitUntil(() => !isCurrent() || (isLive() && isDone()));
  }
  const end = world.now + betweenCommandsMs;
  await sleep(TYPED_MS);
  await waitUntil(() => !isCurrent() || world.now >= end);
}

export const sleep = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

export async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(POLL_MS);
}

/** Waits for the session. After a reload, the page first shows a snapshot, whose branches have other ids. */
export const untilOpen = (): Promise<void> => lifecycle.until(() => lifecycle.isOpen);
