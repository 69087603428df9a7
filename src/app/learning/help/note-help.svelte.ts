/** Notes the help that the learner uses in the open lesson. */
import { untrack } from 'svelte';
import { parseTaskName, type StepHelp } from '../../../worker/for-lessons.ts';
import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { stepsIn, storedProgress } from '../progress/stored-progress.ts';
import { usedHelp } from './used-help.ts';

/**
 * Adds to the record of a step, by default the current one. Without any help, it starts that record.
 * Help in a step that the learner has already solved is only practice, and is left out.
 */
export function noteHelp(help: StepHelp, step = (lifecycle.firstStep ?? world.lesson)?.step): void {
  const { lessonId: id } = world;
  if (!can.save || id === undefined || step === undefined || parseTaskName(id)) return;
  const isSolved = stepsIn(storedProgress.read().steps, id).includes(step);
  const isSolvedHere =
    !world.lesson?.isShown &&
    !lifecycle.isOpening &&
    world.lesson?.steps.some((each) => each.id === step && each.solvedAt !== undefined);
  const isPractice = isSolved || (isSolvedHere && help['give-up'] === undefined);
  if (!isPractice || Object.keys(help).length === 0) usedHelp.add(id, { [step]: help });
}

/** Whether the current step is at its start. What came before in another browser or release is not known. */
function isStepUntouched(): boolean {
  const { steps = [], step } = world.lesson ?? {};
  const { begunAt = 0 } = steps.find(({ id }) => id === step) ?? {};
  return !world.model.ticks.some(({ kind, at }) => kind === 'input' && at > begunAt);
}

$effect.root(() => {
  const view = $derived(world.lesson?.id === world.lessonId ? world.lesson : undefined);
  const isOwn = $derived(!lifecycle.isOpening && !lifecycle.isForeign && !lifecycle.isDemo);
  const ownStep = $derived(isOwn && !lifecycle.isInPast && view && `${view.id}/${view.step}`);
  const shownStep = $derived(!lifecycle.isOpening && view?.isShown && `${view.id}/${view.step}`);
  const givenUp = $derived(isOwn && view?.isGivenUp && view.id);

  $effect(() => {
    if (lifecycle.firstStep) untrack(() => noteHelp({}));
  });
  $effect(() => {
    if (ownStep) untrack(() => isStepUntouched() && noteHelp({}));
  });
  $effect(() => {
    if (shownStep) untrack(() => noteHelp({ show: 1 }));
  });
  $effect(() => {
    if (givenUp) untrack(() => noteHelp({ 'give-up': 1 }));
  });
});
