<script lang="ts">
  /** In free play, the narration takes the rest of the panel. */
  import { hasColumn } from '../../ui/breakpoints.ts';
  import Lazy from '../../ui/Lazy.svelte';
</script>

{#if hasColumn()}
  <div class="below"><Lazy load={() => import('./NarrationList.svelte')} /></div>
{/if}

<style>
  .below {
    flex: 1;
    /* The heading, and a sentence of four lines. */
    min-height: min(160px, 27%);
    padding: 10px 12px 8px 20px;
    border-top: 1px solid var(--hairline);
  }
</style>
