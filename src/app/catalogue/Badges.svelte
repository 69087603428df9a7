<script lang="ts">
  /** An entry's topic, difficulty and length. */
  import type { CatalogueEntry } from '../../worker/protocol.ts';
  import Glyph from './Glyph.svelte';
  import Level from './Level.svelte';
  import Marked from './Marked.svelte';
  import type { QueryWord } from './match.ts';
  import { text } from './words.ts';

  let { entry, query = [] }: { entry: CatalogueEntry; query?: readonly QueryWord[] } = $props();
</script>

{#if entry.topic}
  <span class="badge">
    <Glyph name={entry.topic} /><span><Marked text={text.now.topics[entry.topic]} {query} /></span>
  </span>
{/if}
{#if entry.difficulty}
  <span class="badge">
    <Level difficulty={entry.difficulty} />{text.now.difficulties[entry.difficulty]}
  </span>
{/if}
{#if entry.kind !== 'sandbox'}
  <span class="badge number"><Glyph name="clock" />{text.now.minutes(entry.minutes)}</span>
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
