<script lang="ts">
  /** The review of the open challenge or incident, once it is over. */
  import { untrack } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { openReview } from './open-review.svelte.ts';
  import ReviewCard from './ReviewCard.svelte';

  const update = (): void => void openReview.update();
  const wanted = $derived(lifecycle.isSettled && openReview.key);

  $effect(() => {
    if (wanted) untrack(() => openReview.start());
  });
</script>

<ReviewCard
  review={openReview.current}
  textOf={(goal) => lesson.step?.goals[goal]}
  onagain={update}
/>
