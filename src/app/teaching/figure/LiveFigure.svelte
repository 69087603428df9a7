<script lang="ts">
  /** A figure: the picture, the author's buttons, and a line with the last result and the controls. */
  import { onMount, untrack } from 'svelte';
  import { nodeObstacleIn } from '../../../lib/node-unavailable.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { linkTo } from '../../route/address.ts';
  import { workerDownload } from '../../state/connection/worker-download.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { stall } from '../../state/stall-recovery.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { formatClock } from '../../ui/format-time.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { currentNotice } from '../../ui/notices.svelte.ts';
  import { ButtonError } from './button-error.ts';
  import FigurePicture from './FigurePicture.svelte';
  import { buttonText, type Figure } from './link.ts';
  import { messages } from './messages.ts';
  import type { FigurePlayer } from './player.svelte.ts';

  let { figure, player }: { figure: Figure; player: FigurePlayer } = $props();

  let element: HTMLElement;
  let visibilityState = $state(document.visibilityState);

  const words = $derived(messages.current);
  const notice = $derived(currentNotice());
  const isOpen = $derived(player.state === 'open' && !lifecycle.isOpening);
  const isPlaying = $derived(world.playback.isPlaying);
  const shouldPlay = $derived(
    player.isInView && visibilityState === 'visible' && !player.isPaused && !lifecycle.crash,
  );
  const pauseText = $derived(player.isPaused ? i18n.current.play : i18n.current.pause);
  const alert = $derived.by((): FigurePlayer['failure'] => {
    const { crash } = lifecycle;
    if (crash)
      return { title: nodeObstacleIn(crash.message) ? words.nodeUnavailable : words.crashed };
    if (notice?.kind !== 'bad') return player.failure;
    return { title: stall.isStalled ? words.stalled : notice.text };
  });

  onMount(() => player.observe(element));

  $effect(() => {
    // An opening or an input starts playback by itself.
    void isPlaying;
    if (!isOpen) return;
    if (shouldPlay) world.play();
    else world.pause();
  });
  $effect(() => {
    if (lifecycle.hasStarted) world.setPace(figure.pace);
    selection.expandOnly(figure.expanded);
  });
  $effect(() => {
    if (world.openFiles.length > 0) untrack(() => player.fail(new ButtonError('editor')));
  });

  function startAgain(): void {
    if (lifecycle.crash || notice?.kind === 'bad') location.reload();
    else if (isOpen) void player.open();
  }
</script>

<svelte:document bind:visibilityState />

<div
  class="figure"
  data-state={isOpen ? (isPlaying ? 'playing' : 'paused') : 'waiting'}
  bind:this={element}
>
  <div class="view">
    {#if world.version > 0}<FigurePicture view={figure.view} />{/if}
    {#if !isOpen}
      <p class="starting">
        {#if workerDownload.percent !== undefined}{i18n.current.downloading}
          {workerDownload.percent}%
        {:else if workerDownload.failures > 0}{i18n.current.downloadFailed}
        {:else}{i18n.current.starting}{/if}
      </p>
    {/if}
    {#if alert}
      <div class="failure" role="alert">
        <p><b>{alert.title}</b> {alert.detail}</p>
        {#if alert === player.failure}
          <Button
            icon="close"
            aria-label={i18n.current.dismiss}
            onclick={() => (player.failure = undefined)}
          />
        {/if}
      </div>
    {/if}
  </div>
  <div class="actions">
    {#each figure.buttons as button, i (i)}
      <Button
        variant="strong"
        title={`${button.label}\n${button.action}`.trim()}
        disabled={!isOpen}
        onclick={() => void player.press(button)}
      >
        <span>{buttonText(button)}</span>
      </Button>
    {/each}
  </div>
  <p class="result" class:long={player.isAfterFault} role="status" title={player.line}>
    {#if player.isPaused}{words.paused}
    {:else if figure.pace === 'explain' || player.isAfterFault}
      <Lazy
        load={() => import('./FigureSentence.svelte')}
        since={player.pressedAt}
        line={player.line}
        hasReason={player.isAfterFault}
      />
    {:else}<code>{player.line}</code>{/if}
  </p>
  <div class="controls">
    <span class="clock">{formatClock(world.now)}</span>
    <Button
      icon={player.isPaused ? 'play' : 'pause'}
      label={pauseText}
      disabled={!isOpen}
      onclick={() => (player.isPaused = !player.isPaused)}
    />
    <Button icon="undo" label={words.startAgain} onclick={startAgain} />
    {#if player.fragment}
      <Button
        icon="external"
        href={linkTo(player.fragment)}
        target="_blank"
        rel="noopener"
        label={words.openFull}
      />
    {/if}
  </div>
</div>

<style>
  .figure {
    display: grid;
    grid-template:
      'view view' minmax(0, 1fr) 'actions controls' auto 'result result' minmax(20px, auto)
      / minmax(0, 1fr)
      auto;
  }
  p {
    margin: 0;
  }
  .view {
    position: relative;
    grid-area: view;
    margin-bottom: 5px;
    border-bottom: 1px solid var(--hairline);
    background: var(--sea);
  }
  .starting {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    padding: var(--s4);
    background: color-mix(in srgb, var(--paper) 85%, transparent);
    color: var(--quiet);
  }
  .failure {
    position: absolute;
    inset: auto var(--s2) var(--s2);
    display: flex;
    max-height: 60%;
    padding: var(--s1) var(--s1) var(--s1) var(--s3);
    overflow: clip;
    border: 1px solid var(--failed);
    border-radius: var(--radius);
    background: var(--raised);
  }
  .failure p {
    flex: 1;
    padding-block: var(--s1);
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .actions {
    display: flex;
    grid-area: actions;
    gap: 6px;
    padding-inline: var(--s2);
  }
  .actions > :global(.button) {
    min-width: 64px;
    height: auto;
    min-height: 28px;
    padding: 2px 10px;
    line-height: 1.2;
    white-space: normal;
  }
  .actions span,
  .result {
    display: -webkit-box;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines, 2);
    line-clamp: var(--lines, 2);
  }
  .result {
    --lines: 1;
    grid-area: result;
    align-self: center;
    padding-inline: var(--s2);
    color: var(--quiet);
    font-size: 12px;
    line-height: 1.25;
  }
  .result.long {
    --lines: 4;
  }
  .controls {
    display: flex;
    grid-area: controls;
    align-items: center;
    padding-right: var(--s1);
  }
  .clock {
    padding-inline: var(--s1);
    color: var(--quiet);
    font-size: 12px;
    font-variant-numeric: tabular-nums;
  }
  @media (--upright-phone) {
    .figure {
      grid-template:
        'view view' minmax(0, 1fr)
        'actions actions' auto 'result controls' minmax(36px, auto) / minmax(0, 1fr) auto;
    }
    .actions > :global(.button) {
      flex: 1;
      min-height: 36px;
      padding-inline: var(--s1);
    }
    .result {
      --lines: 2;
    }
  }
</style>
