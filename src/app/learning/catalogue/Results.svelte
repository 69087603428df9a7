<script lang="ts">
  /** The entries that match the search and the filters, grouped by kind. */
  import type { LessonKind } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import Entry from './Entry.svelte';
  import FeatureResults from './FeatureResults.svelte';
  import type { FeatureResult } from './search-features.ts';
  import type { QueryWord } from './match.ts';
  import type { Result } from './search.ts';
  import Section from './Section.svelte';
  import { clearFilters, filters } from './state.svelte.ts';
  import { messages } from './messages.ts';

  interface Props {
    results: readonly Result[];
    /** How many results the query has without the filters. */
    unfiltered: number;
    query: readonly QueryWord[];
    features: readonly FeatureResult[];
    starts: readonly FeatureResult[];
    onjump: (section: string) => void;
  }

  let { results, unfiltered, query, features, starts, onjump }: Props = $props();

  const GROUPS = [
    ['lesson', 'lessons'],
    ['challenge', 'challenges'],
    ['demo', 'demos'],
    ['sandbox', 'sandboxes'],
  ] as const satisfies readonly (readonly [LessonKind, string])[];

  const isEmpty = $derived(results.length + features.length + starts.length === 0);
</script>

<FeatureResults
  id="features"
  title={messages.current.featuresTitle}
  found={features}
  {query}
  {onjump}
/>

{#each GROUPS as [kind, name] (kind)}
  {@const found = results.filter(({ entry }) => entry.kind === kind)}
  {#if found.length > 0}
    <Section id={name} title={messages.current[name]}>
      {#snippet aside()}{messages.current.results(found.length)}{/snippet}
      <ul class="entries">
        {#each found as { entry, matches } (entry.id)}<Entry {entry} {query} {matches} />{/each}
      </ul>
    </Section>
  {/if}
{/each}

<FeatureResults id="starts" title={messages.current.startsTitle} found={starts} {query} {onjump} />

<div class={isEmpty ? 'empty' : 'more'}>
  {#if isEmpty}
    <h2>{messages.current.noResults}</h2>
    {#if unfiltered === 0}<p>{messages.current.noResultsHelp}</p>{/if}
  {/if}
  {#if query.length > 0 && unfiltered > results.length}
    <Button variant="outlined" size="medium" onclick={() => clearFilters(filters.query)}>
      {messages.current.hiddenByFilters(unfiltered)}
    </Button>
  {:else}
    <Button variant="outlined" size="medium" onclick={() => clearFilters()}>
      {messages.current.showAll}
    </Button>
  {/if}
</div>

<style>
  .more {
    justify-self: center;
  }
</style>
