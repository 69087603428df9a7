<script lang="ts">
  /** The review of the work on an exam's task. */
  import { getAbortSignal } from 'svelte';
  import {
    type RepairReview,
    type Task,
    taskInEdition,
    taskStep,
  } from '../../../worker/for-lessons.ts';
  import type { SessionFile } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { requestReview } from './request-review.ts';
  import ReviewCard from './ReviewCard.svelte';

  let { task, session }: { task: Task; session: SessionFile } = $props();

  let review = $state.raw<Promise<RepairReview>>();
  // An effect's signal is also aborted when the card closes.
  $effect(() => void (review = requestReview(session, task, getAbortSignal())));
</script>

<ReviewCard
  {review}
  textOf={(goal, edition) =>
    taskInEdition(task, edition).module.words[i18n.lessonLanguage].steps[taskStep]?.goals[goal]}
/>
