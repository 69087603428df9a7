<script lang="ts">
  /** The text of code. It wraps at spaces, and after the separators in a long word. */
  import { splitAtBreaks, staysWhole } from './code-breaks.ts';

  let { text }: { text: string } = $props();
</script>

{#each splitAtBreaks(text) as parts, word (word)}
  {#each parts as part, index (index)}
    {#if index > 0}<wbr />{/if}{#if staysWhole(part)}<span class="unbroken">
        {part}
      </span>{:else if part === ' '}<span class="gap">{part}</span>{:else}{part}{/if}
  {/each}
{/each}

<style>
  /* Chromium hides a collapsible space between Svelte's comments from screen readers. */
  .gap {
    white-space-collapse: preserve;
  }
  .unbroken {
    white-space: nowrap;
  }
</style>
