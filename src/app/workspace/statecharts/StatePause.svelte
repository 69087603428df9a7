<script lang="ts">
  /** In the timeline: says on which state playback has paused, and opens that chart. */
  import { untrack } from 'svelte';
  import type { StateHit } from '../../../worker/protocol.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { guide } from '../guide.ts';
  import { panes } from '../layout/panes.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { disarm } from './breakpoints.ts';
  import { chartChoices } from './choices.svelte.ts';
  import { messages } from './messages.ts';
  import { dictionaryOf } from './dictionary.ts';

  let { hit }: { hit: StateHit } = $props();

  const { scope, state, owner, selected } = $derived(hit.breakpoint);
  const sentence = $derived(
    messages.current.paused(
      hit.instance.name,
      dictionaryOf(scope.chart, i18n.language).state(state).name,
    ),
  );
  /** Every update brings a new copy of the hit. */
  const identity = $derived(JSON.stringify(hit));

  function show(): void {
    const { chart, isOwnOnly, subjects } = scope;
    const controller =
      chart === 'work-queue-key' ? subjects?.[0]?.replace('controller ', '') : undefined;
    chartChoices.change(selected, {
      owner,
      chart,
      controller,
      isOwnOnly,
      instance: hit.instance.id,
    });
    chartChoices.requested = selected;
    selection.select(selected);
    if (selected === undefined && guide.current.step) panes.show('diagram');
  }

  $effect(() => {
    void identity;
    untrack(() => {
      disarm(hit.breakpoint);
      show();
    });
  });
</script>

<button title="{sentence} {messages.current.showPause}" onclick={show}>{sentence}</button>

<style>
  button {
    max-width: min(220px, 24vw);
    overflow: hidden;
    color: var(--warning);
    font-size: var(--type-small);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
