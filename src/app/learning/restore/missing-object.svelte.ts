/** The deleted object that the current step needs, for its note and for the goals. */
import { missingObjects } from '../../../worker/for-lessons.ts';
import type { Solutions } from '../../../worker/protocol.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';

class MissingObject {
  /** The open lesson's solutions, which the note loads after a deletion. */
  solutions = $state.raw<Solutions | undefined>();

  readonly current = $derived(
    world.lesson && lesson.module && this.solutions && !lifecycle.isInPast
      ? missingObjects(world.lesson, lesson.module, this.solutions)[0]
      : undefined,
  );
}

export const missingObject = new MissingObject();
