<script lang="ts">
  /** Keeps `shownDiagram` current: it asks for the diagram of the selection or the lesson's step. */
  import { onDestroy, untrack } from 'svelte';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { panes } from '../layout/panes.svelte.ts';
  import { chartChoices } from '../statecharts/choices.svelte.ts';
  import { choices } from './choices.svelte.ts';
  import { shownDiagram } from './shown.svelte.ts';
  import { titleOf } from './words.ts';

  const isOpen = $derived(panes.main === 'diagram');
  const query = new LiveQuery({
    about: () => ({
      request: {
        selected: selection.selected,
        preferred: choices.preferred,
        option: choices.option,
        chart: chartChoices.of(undefined),
      },
      step: panes.step,
      isOpen,
    }),
    ask: async (director, { request }) => ({
      resets: world.resets,
      view: await director.diagram(request),
    }),
    // A hidden diagram needs only its tab.
    get follows(): 'time' | 'objects' {
      return isOpen ? 'time' : 'objects';
    },
    intervalMs: 250,
  });
  const view = $derived(query.last?.view);
  /** The last diagram stays during a change of its options, but not after a seek. */
  const isStale = $derived(query.last?.resets !== world.resets);

  onDestroy(() => {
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
    shownDiagram.current = view && {
      view,
      isStale,
      option: choices.option,
      title: titleOf(view.kind),
    };
  });
</script>
