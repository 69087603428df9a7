<script lang="ts">
  /** The text of code. It wraps at spaces, and after the separators in a long word. */
  import { splitAtBreaks, staysWhole } from './code-breaks.ts';

  let { text }: { text: string } = $props();
</script>

{#each splitAtBreaks(text) as parts, word (word)}
  {#each parts as part, index (index)}
    {#if index > 0}<wbr />{/if}{#if staysWhole(part)}<span>{part}</span>{:else}{part}{/if}
  {/each}
{/each}

<style>
  span {
    white-space: nowrap;
  }
</style>
