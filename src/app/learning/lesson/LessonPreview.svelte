<script lang="ts">
  /** The title and summary of a linked lesson, while the simulation is still downloading. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { fetchLesson } from '../library/fetch-lesson.ts';

  let { id }: { id: string } = $props();
</script>

{#await fetchLesson(id) then found}
  {#if found}
    {@const { title, about } = found.words[i18n.lessonLanguage]}
    <header class="head"><h2>{title}</h2></header>
    <div class="body"><p>{about}</p></div>
  {/if}
{/await}
