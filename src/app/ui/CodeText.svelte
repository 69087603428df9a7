<script lang="ts">
  /** A text whose parts in backquotes are code. */
  import WrappedCode from './WrappedCode.svelte';

  let { text }: { text: string } = $props();
</script>

{#each text.split('`') as piece, index (index)}{#if index % 2 === 1}<code>
      <WrappedCode text={piece} />
    </code>{:else}{piece}{/if}{/each}

<style>
  code {
    padding: 0 3px;
    border-radius: 4px;
    background: color-mix(in srgb, var(--ink) 8%, transparent);
    font-size: 0.9em;
    overflow-wrap: anywhere;
  }
</style>
