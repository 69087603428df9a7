<script lang="ts">
  /** The way to the next task, if the open lesson is in a course plan. */
  import { world } from '../../state/world.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { lesson } from './lesson.svelte.ts';

  const { plan } = $derived(lesson);
</script>

{#if plan && world.lessonId}
  <Lazy load={() => import('../plan/NextTask.svelte')} {plan} lesson={world.lessonId} />
{/if}
