<script lang="ts">
  /** The place of the class button in a top bar. Only a page in a class loads the button. */
  import { can } from '../../route/capabilities.ts';
</script>

{#if can.joinClass}
  {#await import('./start.ts').then(({ loadButton }) => loadButton()) then ClassButton}<ClassButton
    />{/await}
{/if}
