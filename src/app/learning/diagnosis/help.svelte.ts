/** Decides how much help the page gives, so that help does not spoil a task. */
import { parseTaskName } from '../../../worker/for-lessons.ts';
import { readAttempt } from '../../exams/sitting/running.ts';
import { world } from '../../state/world.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';

class Help {
  /** `none` in an exam, `on-request` in a last task, a challenge, a drill or an exam's review. */
  get level(): 'automatic' | 'on-request' | 'none' {
    const id = world.lessonId ?? world.lesson?.id;
    if (id === undefined) return 'automatic';
    const task = parseTaskName(id);
    if (task) return readAttempt(task.set)?.seed === task.seed ? 'none' : 'on-request';
    const isLast = lesson.stepIndex === lesson.steps.length - 1;
    return lesson.isChallenge || isLast ? 'on-request' : 'automatic';
  }
}

export const help = new Help();
