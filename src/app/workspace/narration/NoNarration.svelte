<script lang="ts">
  /** Says why the narration is empty. */
  import { incidentPhase } from '../../learning/on-call/phase.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
</script>

{#if incidentPhase(world.lesson) === 'open'}
  {#await import('../../learning/on-call/messages.ts') then { messages }}{messages.current
      .noNarration}{/await}
{:else}{i18n.current.noEvents}{/if}
