<script lang="ts">
  /** A row to click, with a time of the timeline. */
  import type { Snippet } from 'svelte';
  import { formatClock } from '../../ui/format-time.ts';

  let { at, onclick, children }: { at: number; onclick: () => void; children: Snippet } = $props();
</script>

<button {onclick}><span class="number">{formatClock(at)}</span> {@render children()}</button>

<style>
  button {
    display: flex;
    align-items: baseline;
    gap: var(--s3);
    width: 100%;
    margin-top: var(--s1);
    padding: 6px var(--s2);
    border: 1px solid var(--hairline);
    border-radius: 7px;
    background: var(--raised);
    text-align: left;
    overflow-wrap: anywhere;
    outline-offset: -2px;
  }
  button:hover {
    border-color: var(--accent);
  }
  span {
    flex: none;
    color: var(--quiet);
  }
</style>
