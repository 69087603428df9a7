<script lang="ts">
  /** The panel's summary of an incident that is over. After giving up, it keeps the repair in view. */
  import type { Incident } from '../../../worker/for-lessons.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from './messages.ts';
  import Repair from './Repair.svelte';
  import OpenReview from '../review/OpenReview.svelte';

  let { incident }: { incident: Incident } = $props();

  const words = $derived(messages.current);
</script>

<p class="verdict" class:recovered={lesson.isOver} role="alert">
  {#if world.lesson?.isGivenUp}
    <b>{words.outcomes['given-up']}</b> {lesson.isOver ? words.practiceDone : words.givenUpAbout}
  {:else}<b>{words.outcomes.solved}</b> {words.solvedAbout}{/if}
</p>
{#if lesson.isOver}<OpenReview />{/if}
{#each incident.causes as cause, index (cause)}
  <h3>{words.cause(index + 1, incident.causes.length)}</h3>
  <p>{cause.title[i18n.lessonLanguage]}</p>
  {#if !lesson.isOver}<Repair actions={cause.repair} />{/if}
{/each}

<style>
  .verdict {
    padding: 8px 12px;
    border-radius: 10px;
    background: var(--sunken);
  }
  b {
    display: block;
  }
  .recovered {
    background: color-mix(in srgb, var(--ready) 11%, transparent);
  }
  .recovered b {
    color: var(--ready);
  }
</style>
