<script lang="ts">
  /** Shows a running exam, or else the catalogue. */
  import { route } from '../state/navigation.svelte.ts';
  import Catalogue from '../learning/catalogue/Catalogue.svelte';

  let { onclosed }: { onclosed: () => void } = $props();
</script>

{#if route.page === 'attempt'}
  {#await import('../exams/sitting/Room.svelte') then { default: Room }}<Room />{/await}
{:else}<Catalogue {onclosed} />{/if}
