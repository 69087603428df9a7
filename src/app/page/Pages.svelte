<script lang="ts">
  /** Shows a running exam, or else the catalogue. */
  import Catalogue from '../learning/catalogue/Catalogue.svelte';
  import { navigation } from '../state/navigation.svelte.ts';

  let { onclosed }: { onclosed: () => void } = $props();
</script>

{#if navigation.page === 'attempt'}
  {#await import('../exams/sitting/Room.svelte') then { default: Room }}<Room />{/await}
{:else}<Catalogue {onclosed} />{/if}
