<script lang="ts">
  /** The inspector's tab with the selection's statecharts. It asks for them again while time passes. */
  import { untrack } from 'svelte';
  import type { StatechartData } from '../../../worker/protocol.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { chartChoices } from './choices.svelte.ts';
  import Statechart from './Statechart.svelte';

  let { selected, onshown }: { selected: string; onshown: () => void } = $props();

  const query: LiveQuery<unknown, StatechartData> = new LiveQuery({
    about: (): unknown => [selected, chartChoices.of(selected), world.playback.stateHit],
    async ask(director) {
      // The last answer keeps the controller from changing by itself, and the charts of a deleted object.
      const { last } = query;
      const chart = {
        controller: last?.controller,
        ...chartChoices.of(selected),
        ...(last && { owner: last.owner }),
      };
      const answer = await director.diagram({ selected, preferred: 'statechart', chart });
      return (answer?.data as StatechartData | undefined) ?? last;
    },
    intervalMs: 200,
  });
  const data = $derived(query.last);
  const isShown = $derived(data !== undefined);

  $effect(() => {
    if (isShown) untrack(onshown);
  });
</script>

{#if data}<Statechart {data} {selected} />{/if}
