<script lang="ts">
  /** A link to a lesson or a challenge, with its title. */
  import { addressOfLesson } from '../../route/address.ts';
  import { linkTarget } from '../catalogue/state.svelte.ts';
  import { fetchLesson } from '../library/fetch-lesson.ts';
  import { courses } from '../library/lessons.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';

  let { id, label }: { id: string; label: string } = $props();

  const entry = $derived(courses.flatMap(({ lessons }) => lessons).find((each) => each.id === id));
</script>

<span>
  {label}
  <a href={addressOfLesson(id)} target={linkTarget()}>
    {#if entry}{entry.title[i18n.lessonLanguage]}
    {:else}{#await fetchLesson(id)}{id}{:then found}{found?.words[i18n.lessonLanguage].title ??
          id}{/await}{/if}
  </a>
</span>

<style>
  span {
    color: var(--quiet);
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
</style>
