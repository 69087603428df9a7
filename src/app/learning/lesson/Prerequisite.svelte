<script lang="ts">
  /**
   * Recommends an unfinished prerequisite to a learner who arrives by a link. Nothing is locked.
   */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { isFinished } from '../progress/finished.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';

  const missed = $derived(lesson.prerequisites.find(({ id }) => !isFinished(id)));
</script>

{#if missed}
  <p>
    {messages.current.buildsOn}<a href="#lesson={missed.id}">{missed.title[i18n.lessonLanguage]}</a>
  </p>
{/if}

<style>
  p {
    color: var(--quiet);
    font-size: 0.93em;
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
</style>
