<script lang="ts">
  /** A statechart that fills the window. It covers the timeline, so it has its own playback controls. */
  import { onDestroy } from 'svelte';
  import type { StatechartData } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { shownDiagram } from '../diagrams/shown.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import LoadingNote from '../../ui/LoadingNote.svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import ChartBody from './ChartBody.svelte';
  import { messages } from './messages.ts';

  let {
    data,
    selected,
    onclose,
  }: { data: StatechartData; selected: string | undefined; onclose: () => void } = $props();

  let height = $state(0);
  let isText = $state(false);
  /** The slider's value while it is dragged. */
  let dragged = $state<number | undefined>();

  const { isPlaying, openAt, until } = $derived(world.playback);
  const playLabel = $derived(isPlaying ? i18n.current.pause : i18n.current.play);

  onDestroy(() => (shownDiagram.enlarged = undefined));
  $effect(() => {
    const view = { kind: 'statechart', kinds: ['statechart'], data } as const;
    shownDiagram.enlarged = { view, option: undefined };
  });
</script>

<Dialog title="{i18n.current.chart}: {data.owner.name}" width="full" mirror="own" {onclose}>
  {#snippet heading()}
    <h2>{data.owner.name}</h2>
    <Button icon={isPlaying ? 'pause' : 'play'} label={playLabel} onclick={world.toggle} />
    <input
      type="range"
      min={openAt}
      max={until}
      step="any"
      value={dragged ?? world.now}
      aria-label={messages.current.position}
      aria-valuetext={formatClock(dragged ?? world.now, 1)}
      oninput={({ currentTarget }) => (dragged = currentTarget.valueAsNumber)}
      onchange={({ currentTarget }) => {
        world.seek(currentTarget.valueAsNumber);
        dragged = undefined;
      }}
    />
    <span class="number">{formatClock(dragged ?? world.now, 1)}</span>
    <Button
      icon="text"
      aria-pressed={isText}
      label={messages.current.asText}
      onclick={() => (isText = !isText)}
    />
  {/snippet}
  <div class="content" aria-busy={lifecycle.isPreviewing} bind:clientHeight={height}>
    {#if lifecycle.isPreviewing}<LoadingNote />{/if}
    <ChartBody {data} {selected} {isText} maxHeight={Math.max(360, height - 8)} />
  </div>
</Dialog>

<style>
  h2 {
    flex: 1;
    min-width: 0;
    margin: 0;
    overflow: hidden;
    font: 600 1.08em var(--mono);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  input {
    width: 22vw;
    accent-color: var(--accent);
  }
  .content {
    padding-inline: 1em;
    font-size: max(13px, min(1.25vw, 2.2223vh));
    overflow: hidden auto;
  }
</style>
