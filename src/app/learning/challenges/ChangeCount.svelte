<script lang="ts">
  /** For a step without buttons: how many changes the learner made, and the minimum needed. */
  import type { StepWords } from '../../../worker/protocol.ts';
  import { isButton } from '../lesson/is-button.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from '../lesson/messages.ts';

  let { words }: { words: StepWords } = $props();

  const isGuided = $derived(words.task.some(isButton));
  const actions = $derived(lesson.actions ?? 0);
</script>

{#if lesson.par > 0 && actions > 0 && !isGuided}
  <p>
    {actions > lesson.par
      ? messages.current.cost(actions, lesson.par)
      : messages.current.costLeast(actions)}
  </p>
{/if}

<style>
  p {
    color: var(--quiet);
    font-size: 14px;
  }
</style>
