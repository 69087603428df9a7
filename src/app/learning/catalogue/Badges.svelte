<script lang="ts">
  /** An entry's topic, difficulty and length. */
  import type { CatalogueEntry } from '../../../worker/protocol.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import Level from './Level.svelte';
  import Highlighted from './Highlighted.svelte';
  import type { QueryWord } from './match.ts';
  import { messages } from './messages.ts';

  let { entry, query = [] }: { entry: CatalogueEntry; query?: readonly QueryWord[] } = $props();
</script>

{#if entry.topic}
  <span class="badge">
    <CatalogueIcon name={entry.topic} /><span>
      <Highlighted text={messages.current.topics[entry.topic]} {query} />
    </span>
  </span>
{/if}
{#if entry.difficulty}
  <span class="badge">
    <Level difficulty={entry.difficulty} />{messages.current.difficulties[entry.difficulty]}
  </span>
{/if}
{#if entry.kind !== 'sandbox'}
  <span class="badge number">
    <CatalogueIcon name="clock" />{messages.current.minutes(entry.minutes)}
  </span>
{/if}

<style>
  .badge {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    color: var(--quiet);
    font-size: var(--type-small);
    white-space: nowrap;
  }
</style>
