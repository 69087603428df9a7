<script lang="ts">
  /** The buttons that hold, step and release the component whose queue a statechart shows. */
  import type { StatechartData } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { actionsOfComponent } from '../actions/hold-actions.ts';
  import { currentHolds, mayHold } from '../holds/holds.ts';

  let { data }: { data: StatechartData } = $props();

  const actions = $derived(
    data.component !== undefined && mayHold()
      ? actionsOfComponent(data.component, data.owner.cluster, currentHolds(), i18n.current)
      : [],
  );
</script>

{#if actions.length > 0}
  <div>
    {#each actions as { id, text, fault } (id)}
      <Button
        size="tiny"
        variant="outlined"
        onclick={() => fault && world.act({ type: 'fault', fault })}
      >
        {text}
      </Button>
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
</style>
