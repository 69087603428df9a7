<script lang="ts">
  /** A task's links to the official documentation. Each opens in a new tab. */
  import type { Task } from '../../../worker/for-lessons.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { messages } from './messages.ts';

  let { task }: { task: Task } = $props();
</script>

{#if task.docs.length > 0}
  <p>
    {messages.current.docs}
    {#each task.docs as { title, url }, index (index)}
      <a href={url[i18n.lessonLanguage]} target="_blank" rel="noopener">
        {title[i18n.lessonLanguage]}
      </a>
    {/each}
  </p>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    color: var(--quiet);
    font-size: var(--type);
    line-height: 24px;
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
</style>
