<script lang="ts">
  /** Links to the lessons that an entry or an exam topic needs, each marked as finished or not. Nothing is locked. */
  import { addressOfLesson } from '../../route/address.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { contents } from './entries.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import { learner, linkTarget } from './state.svelte.ts';
  import { messages } from './messages.ts';

  /** `isLabelled` puts "Builds on" before the links. */
  let { ids, isLabelled = true }: { ids: readonly string[]; isLabelled?: boolean } = $props();

  const required = $derived(ids.flatMap((id) => contents.byId.get(id) ?? []));
</script>

{#if required.length > 0}
  <span class="requires">
    {#if isLabelled}<span class="label">{messages.current.requires}</span>{/if}
    {#each required as { id, title } (id)}
      {@const isDone = learner.isFinished(id)}
      {@const name = `${title[i18n.lessonLanguage]} (${isDone ? messages.current.finished : messages.current.notFinished})`}
      <a
        href={addressOfLesson(id)}
        target={linkTarget()}
        class:done={isDone}
        title={name}
        aria-label={isLabelled ? `${messages.current.requires}: ${name}` : name}
      >
        {#if isDone}<Icon name="tick" />{:else}<CatalogueIcon name="ring" />{/if}
        <!-- The subject is enough here: "Services" for "Services: one stable address". -->
        <span>{title[i18n.lessonLanguage].split(/: |：/)[0]}</span>
      </a>
    {/each}
  </span>
{/if}

<style>
  .requires {
    display: inline-flex;
    flex-wrap: wrap;
    gap: 0 6px;
    min-width: 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  a {
    position: relative;
    display: inline-flex;
    align-items: center;
    gap: 2px;
    max-width: 100%;
    color: inherit;
    text-decoration-color: var(--rim);
    text-underline-offset: 3px;
  }
  a span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  a:hover {
    color: var(--accent);
    text-decoration-color: currentColor;
  }
  .done :global(svg) {
    color: var(--ready);
  }
</style>
