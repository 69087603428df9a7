<script lang="ts">
  /**
   * Shows the progress of the simulation's download, its start, or a long replay. The user can
   * already type in the console, and no input is lost.
   */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { workerDownload } from '../../state/connection/worker-download.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { replayProgressQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';

  /** Real ms before anything is shown. */
  const DELAY_MS = 700;

  let isLong = $state(false);
  const query = replayProgressQuery(() => isLong);
  // The side panel shows the progress of a working cluster.
  const progress = $derived(query.current?.steps === undefined ? query.current : undefined);
  const isLoading = $derived((!lifecycle.isOpen || lifecycle.isSettingUp) && !lifecycle.crash);
  const isBusy = $derived(isLoading || (world.playback.isSeeking && !world.playback.isKept));
  const isDownloading = $derived(
    workerDownload.percent !== undefined || workerDownload.failures > 0,
  );
  /** A new session has nothing to replay, so it shows only that it is starting. */
  const isStarting = $derived(
    isLong &&
      (lifecycle.snapshot
        ? workerDownload.failures > 0
        : isDownloading || (isLoading && lifecycle.session.isNew)),
  );

  $effect(() => {
    if (!isBusy) return;
    const timer = setTimeout(() => (isLong = true), DELAY_MS);
    return () => {
      clearTimeout(timer);
      isLong = false;
    };
  });
</script>

<!-- A live region must exist before its text appears, or screen readers do not announce it. -->
<div class="said" role="status" data-open={!isLoading}>
  {#if isStarting}
    <div class="way" class:aside={lifecycle.isDemo}>
      {#if workerDownload.percent !== undefined}
        {i18n.current.downloading}
        <span class="number" aria-hidden="true">{workerDownload.percent}%</span>
        <div
          class="rail"
          role="progressbar"
          aria-label={i18n.current.downloading}
          aria-valuenow={workerDownload.percent}
        >
          <div style:width="{workerDownload.percent}%"></div>
        </div>
      {:else if workerDownload.failures > 0}
        {i18n.current.downloadFailed}
      {:else}
        {i18n.current.starting}
      {/if}
      {#if isLoading && !lifecycle.isDemo}<p>{i18n.current.startingType}</p>{/if}
      <!-- The server may have a newer release by now, with other file names. -->
      {#if workerDownload.failures > 1 && workerDownload.percent === undefined}
        <Button variant="strong" onclick={() => location.reload()}>{i18n.current.reload}</Button>
      {/if}
    </div>
  {:else if isLong && isLoading}
    <span class="unseen">{i18n.current.seeking} {i18n.current.startingType}</span>
  {/if}
</div>
{#if progress && !isStarting}
  <Lazy load={() => import('./ReplayLine.svelte')} {progress} />
{/if}
{#if lifecycle.showsLastSession}<div class="opening"></div>
{:else if world.version === 0 && !isStarting}
  <div class="opening">{i18n.current.loading}</div>
{/if}

<style>
  .said {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .opening {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    background: var(--paper);
    color: var(--quiet);
    font-size: var(--type-large);
    pointer-events: none;
  }
  .way {
    position: absolute;
    left: 50%;
    top: 50%;
    width: max-content;
    min-width: 280px;
    max-width: calc(100% - 24px);
    padding: 10px 16px 12px;
    transform: translate(-50%, -50%);
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    box-shadow: 0 8px 28px var(--shade);
    text-align: center;
    animation: come 300ms var(--ease);
    z-index: 10;
  }
  /* It leaves the demo's picture free. */
  .aside {
    top: auto;
    bottom: 0;
    padding: 4px 12px 6px;
    transform: translate(-50%, 50%);
    box-shadow: none;
  }
  p {
    margin: 4px 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .way > :global(.button) {
    pointer-events: auto;
    margin-top: 8px;
  }
  .rail {
    height: 4px;
    margin-top: 8px;
    border-radius: 2px;
    background: var(--hairline);
    overflow: hidden;
  }
  /* No transition: drawing it would take CPU time from the replay. */
  .rail div {
    height: 100%;
    border-radius: 2px;
    background: var(--accent);
  }
  @keyframes come {
    from {
      opacity: 0;
    }
  }
</style>
