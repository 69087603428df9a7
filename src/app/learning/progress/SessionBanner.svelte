<script lang="ts">
  /** Says that the open session is not the learner's own, or not their best, and leads to that one. */
  import { pointsIn } from '../../../lib/step-score.ts';
  import { type MarkComparison, stepsOfEdition } from '../../../worker/for-lessons.ts';
  import { can } from '../../route/capabilities.ts';
  import { continues } from '../../session/work.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { openLesson, adoptSession } from '../../state/sessions/lesson-sessions.ts';
  import { saver } from '../../state/sessions/saver.ts';
  import { world } from '../../state/world.svelte.ts';
  import { storageMessages } from '../../storage/messages.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { fetchLesson } from '../library/fetch-lesson.ts';
  import Button from '../../ui/Button.svelte';
  import {
    type BestResult,
    bestResultOf,
    compareIfUnverified,
    isBetter,
    watchBestResults,
  } from './best-results.ts';

  let { id }: { id: string } = $props();

  /** The best result, unless the open session leads to it. */
  let best = $state.raw<BestResult | undefined>();
  /** Set if an earlier release counted steps that the same work no longer solves. */
  let unverified = $state.raw<MarkComparison | undefined>();
  let isConfirming = $state(false);
  const words = $derived(storageMessages.current);
  const here = $derived({
    reached: lesson.steps.filter(({ solvedAt }) => solvedAt !== undefined),
    grade: lesson.view?.grade,
    edition: lesson.view?.lessonEdition,
  });

  $effect(() => {
    const lessonId = id;
    best = undefined;
    isConfirming = false;
    if (!lifecycle.isOpen) return undefined;
    let isCurrent = true;
    const load = async (): Promise<void> => {
      const found = await bestResultOf(lessonId);
      const module = found && (await fetchLesson(lessonId));
      const open = found && (await world.director?.exportCounted(true));
      if (!isCurrent) return;
      unverified = found && open && module && compareIfUnverified(found, open, module.lesson);
      best =
        found && open && (unverified || !continues(open.session, found.session))
          ? found
          : undefined;
    };
    // A save counts the open session's steps, which spares an earlier release's session a second replay.
    void saver.saveNow().then(load);
    const stop = watchBestResults(() => void load());
    return () => {
      isCurrent = false;
      stop();
    };
  });

  function open(result?: BestResult): void {
    lesson.reset();
    void openLesson(id, { saved: result?.session });
  }
</script>

{#if lifecycle.isForeign}
  <div class="session-banner" role="status">
    <span>{isConfirming ? words.confirmMine : words.foreign}</span>
    {#if isConfirming}
      <Button variant="strong" onclick={() => void adoptSession()}>{words.adopt}</Button>
    {:else}<Button variant="strong" onclick={() => open()}>{words.backToOwn}</Button>{/if}
    {#if can.adoptWork}
      <Button onclick={() => (isConfirming = !isConfirming)}>
        {isConfirming ? words.cancel : words.isMine}
      </Button>
    {/if}
  </div>
{:else if best && lesson.module && isBetter(best, here, lesson.module.lesson)}
  <div class="session-banner" class:best={!unverified} role="status">
    <span>
      {words.best(
        pointsIn(best),
        best.grade?.maxPoints ?? stepsOfEdition(lesson.module.lesson, best.edition).length,
      )}
      {#if unverified}
        {@const lost = unverified.differences.flatMap((step) => (step.stored ? step.id : []))}
        <br />{words.bestUnverified(unverified.release ?? '', lost.join(', '))}
      {/if}
    </span>
    {#if !unverified}<Button onclick={() => open(best)}>{words.openBest}</Button>{/if}
  </div>
{/if}

<style>
  .session-banner {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    margin: 6px var(--inset) 2px;
    padding: 7px 10px 8px 13px;
    border: 1px dashed var(--rim);
    border-radius: 10px;
    font-size: 13px;
  }
  .best {
    flex-wrap: nowrap;
    padding: 0 2px 0 13px;
  }
  span {
    flex: 1 1 auto;
  }
</style>
