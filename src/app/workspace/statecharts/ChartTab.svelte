<script lang="ts">
  /** The inspector's tab with the selection's statecharts. It asks for them again while time passes. */
  import { untrack } from 'svelte';
  import type { StatechartData } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { chartChoices } from './choices.svelte.ts';
  import Statechart from './Statechart.svelte';

  let { selected, onshown }: { selected: string; onshown: () => void } = $props();

  /** The minimum interval between two refreshes while time passes. */
  const REFRESH_MS = 200;

  let data = $state.raw<StatechartData | undefined>();
  const isShown = $derived(data !== undefined);
  let requestCount = 0;
  let isAsking = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function refresh(): Promise<void> {
    const turn = (requestCount += 1);
    // The last answer keeps the controller from changing by itself, and the charts of a deleted object.
    const chart = {
      controller: data?.controller,
      ...chartChoices.of(selected),
      ...(data && { owner: data.owner }),
    };
    isAsking = true;
    // The page reports a lost connection elsewhere.
    const answer = await world.director
      ?.diagram({ selected, preferred: 'statechart', chart })
      .catch(() => undefined);
    if (turn !== requestCount) return;
    isAsking = false;
    data = (answer?.data as StatechartData | undefined) ?? data;
  }

  function refreshSoon(): void {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (isAsking) refreshSoon();
      else void refresh();
    }, REFRESH_MS);
  }

  $effect(() => {
    void [chartChoices.of(selected), world.resets];
    if (!lifecycle.isPreviewing) void untrack(refresh);
  });
  $effect(() => {
    void [world.now, world.playback];
    if (!lifecycle.isPreviewing) refreshSoon();
  });
  $effect(() => {
    if (isShown) untrack(onshown);
  });
  $effect(() => () => clearTimeout(timer));
</script>

{#if data}<Statechart {data} {selected} />{/if}
