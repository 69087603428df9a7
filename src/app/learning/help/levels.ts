/** The levels of help that a learner can ask for, from the one that gives least away. */
import { incidentPhase } from '../../../worker/for-lessons.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { settings } from '../../state/settings.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { Action } from '../../workspace/actions/actions.ts';
import { panes } from '../../workspace/layout/panes.svelte.ts';
import { demonstration } from '../lesson/actions/demonstration.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { messages } from '../lesson/messages.ts';
import { resetStep } from '../progress/resets.ts';
import { messages as restoreMessages } from '../restore/messages.ts';
import { restore } from '../restore/restore.svelte.ts';
import { currentMessage } from './current-message.svelte.ts';

export interface Level {
  readonly id: 'hint' | 'cause' | 'show' | 'restart' | 'restore';
  readonly label: string;
  readonly isAvailable: boolean;
  readonly run: (onact: (action: Action) => void) => unknown;
}

/** Returns a function that shows the lesson panel before it does its work there. */
const inPanel =
  <Args extends unknown[]>(run: (...args: Args) => unknown) =>
  (...args: Args): unknown => {
    settings.isReaderFolded = false;
    panes.reveal('panel');
    return run(...args);
  };

export const askForWorkingCluster = inPanel(() => restore.ask());

export function helpLevels(): readonly Level[] {
  const words = messages.current;
  const isOpen = lesson.hasTask && !lesson.isSolved;
  const isIncident = incidentPhase(world.lesson) !== undefined;
  const workingCluster: Level = {
    id: 'restore',
    label: restoreMessages.current.title,
    isAvailable: !lifecycle.isInPast && !lifecycle.isSettingUp,
    run: askForWorkingCluster,
  };
  return [
    {
      id: 'hint',
      label: lesson.hints.length === 0 ? words.hint : words.nextHint,
      isAvailable: (isOpen || lifecycle.isSettingUp) && lesson.hasMoreHints,
      run: inPanel(() => lesson.askForHint()),
    },
    {
      id: 'cause',
      label: words.findCause,
      isAvailable: isOpen && !lesson.isAsking && lesson.goals.length > 0,
      run: () => currentMessage.askForCause(),
    },
    {
      id: 'show',
      label: words.showMe,
      isAvailable: isOpen && !isIncident && !lesson.isGraded,
      run: inPanel((onact) => demonstration.start(onact)),
    },
    {
      id: 'restart',
      label: words.again,
      isAvailable: isOpen && !lifecycle.isInPast,
      run: resetStep,
    },
    // A working cluster is built from a solution.
    ...(lesson.isGraded ? [] : [workingCluster]),
  ];
}

/** Returns the first level before starting again that the learner has not used up. */
export const nextLevel = (): Level | undefined =>
  helpLevels()
    .slice(0, 3)
    .find(({ id, isAvailable }) => isAvailable && !(id === 'cause' && currentMessage.hasAsked));
