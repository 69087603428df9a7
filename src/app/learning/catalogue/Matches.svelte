<script lang="ts">
  /** Why a search found an entry: the terms, commands and texts of the other language that matched. */
  import Highlighted from './Highlighted.svelte';
  import type { QueryWord } from './match.ts';
  import type { Match } from './search.ts';
  import { messages } from './messages.ts';
  import { languages } from '../../../lib/languages.ts';

  let { matches, query }: { matches: readonly Match[]; query: readonly QueryWord[] } = $props();
</script>

<dl>
  {#each matches as match, at (at)}
    <dt>{messages.current.matchedIn[match.in]}</dt>
    <dd lang={languages[match.language].tag}>
      {#if match.in === 'command'}<code><Highlighted text={match.text} {query} isCommand /></code>
      {:else}<Highlighted text={match.text} {query} />{/if}
      {#if match.note}<span><Highlighted text={match.note} {query} /></span>{/if}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    gap: 3px 12px;
    margin: 8px 0 6px;
    padding-left: 12px;
    border-left: 2px solid var(--hairline);
    font-size: var(--type);
  }
  dt {
    min-width: 4.9em;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  dt:lang(zh) {
    min-width: 0;
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
  span {
    margin-left: 8px;
    color: var(--quiet);
  }
</style>
