<script lang="ts">
  /** Tells a learner who finished an earlier edition that the lesson has gained steps. */
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from '../lesson/messages.ts';

  const count = $derived(lesson.newSteps.length);
</script>

{#if count > 0}<p class="new">{messages.current.newSteps(count)}</p>{/if}

<style>
  .new {
    padding-left: 13px;
    border-left: 2px solid var(--accent);
    font-size: 0.93em;
  }
</style>
