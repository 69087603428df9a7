/** Decides whether a session that keeps an earlier rule is offered a new cluster, and which kind. */
import { incidentPhase } from '../../../worker/for-lessons.ts';
import { lesson } from '../../learning/lesson/lesson.svelte.ts';
import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';

class NewClusterOffer {
  isAsking = $state(false);

  /** Only a replay proves a mark, so a lesson gets a working cluster. Exams, drills and incidents get none. */
  readonly kind = $derived.by(() => {
    if (!world.playback.earlierRules || !can.save || !lifecycle.isOpen || lifecycle.isForeign)
      return undefined;
    if (lifecycle.lessonId === undefined) return 'copy';
    const own = lesson.source?.lesson;
    if (own?.id !== lifecycle.lessonId || own.kind === 'task' || incidentPhase(world.lesson))
      return undefined;
    if (lesson.isGraded) return undefined;
    if (!lesson.isSandbox) return lifecycle.isInPast ? undefined : 'working-cluster';
    return can.navigate ? 'copy' : undefined;
  });

  async accept(): Promise<void> {
    this.isAsking = this.kind === 'copy';
    if (this.kind === 'working-cluster')
      await (await import('../../learning/help/levels.ts')).askForWorkingCluster();
  }
}

export const newClusterOffer = new NewClusterOffer();
