<script lang="ts">
  /** Shows a running exam, or else the catalogue. */
  import Catalogue from '../learning/catalogue/Catalogue.svelte';
  import { navigation } from '../state/navigation.svelte.ts';
  import Lazy from '../ui/Lazy.svelte';

  let { onclosed }: { onclosed: () => void } = $props();
</script>

{#if navigation.page === 'attempt'}
  <Lazy load={() => import('../exams/sitting/Room.svelte')} />
{:else}<Catalogue {onclosed} />{/if}
