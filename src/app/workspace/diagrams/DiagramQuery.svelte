<script lang="ts">
  /** Keeps `shownDiagram` current: it asks for the diagram of the selection or the lesson's step. */
  import { onDestroy, untrack } from 'svelte';
  import type { DiagramView } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { panes } from '../layout/panes.svelte.ts';
  import { chartChoices } from '../statecharts/choices.svelte.ts';
  import { choices } from './choices.svelte.ts';
  import { diagrams } from './index.ts';
  import { shownDiagram } from './shown.svelte.ts';

  /** The minimum interval between two refreshes while time passes. */
  const REFRESH_MS = 250;

  let view = $state.raw<DiagramView | undefined>();
  /** The value of `world.resets` for which the director has answered. */
  let answeredFor = $state(0);
  const isStale = $derived(answeredFor !== world.resets);
  let requestCount = 0;
  let isAsking = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const isOpen = $derived(panes.main === 'diagram');

  async function refresh(): Promise<void> {
    const turn = (requestCount += 1);
    const request = {
      selected: selection.selected,
      preferred: choices.preferred,
      chart: chartChoices.of(undefined),
    };
    const { resets } = world;
    isAsking = true;
    // The page reports a lost connection elsewhere.
    const answer = await world.director?.diagram(request).catch(() => view);
    if (turn !== requestCount) return;
    isAsking = false;
    view = answer;
    answeredFor = resets;
  }

  function refreshSoon(): void {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (isAsking) refreshSoon();
      else void refresh();
    }, REFRESH_MS);
  }

  onDestroy(() => {
    clearTimeout(timer);
    shownDiagram.current = undefined;
    panes.closeDiagram();
  });

  $effect(() => {
    // An earlier request must not hide the one that a new step or selection is about.
    void [selection.selected, panes.step];
    choices.option = undefined;
  });
  $effect(() => {
    void panes.step;
    untrack(() => chartChoices.clear(undefined));
  });
  $effect(() => {
    void [
      selection.selected,
      choices.preferred,
      panes.step,
      isOpen,
      world.resets,
      chartChoices.of(undefined),
    ];
    if (!lifecycle.isPreviewing) void untrack(refresh);
  });
  $effect(() => {
    void [world.version, isOpen && world.now];
    if (!lifecycle.isPreviewing) refreshSoon();
  });
  $effect(() => {
    shownDiagram.current = view && {
      view,
      isStale,
      option: choices.option,
      title: diagrams[view.kind].messages.current.title,
      isLegend: diagrams[view.kind].isLegend === true,
    };
  });
</script>
