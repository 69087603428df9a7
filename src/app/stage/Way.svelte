<script lang="ts">
  /**
   * While there is no world yet: that it starts; and how far a replay is, where it takes long. The
   * console is there before its world is: one may type, and nothing is lost.
   */
  import type { ReplayProgress } from '../../worker/protocol.ts';
  import { formatClock } from '../ui/format-time.ts';
  import { words } from '../words/index.svelte.ts';
  import { world } from '../state/world.svelte.ts';

  /** Real ms before anything is said, and between two looks. */
  const PATIENCE_MS = 700;
  const LOOK_MS = 200;

  let isLong = $state(false);
  let way = $state.raw<ReplayProgress | undefined>();
  const isComing = $derived(!world.isOpen || world.isOpening);
  const isAway = $derived(isComing || world.playback.isSeeking);
  /** Whoever comes for the first time has nothing that could be replayed. */
  const isStarting = $derived(isLong && isComing && world.isNew);

  $effect(() => {
    if (!isAway) return;
    let isOver = false;
    let timer = setTimeout(() => {
      isLong = true;
      void look();
    }, PATIENCE_MS);
    async function look(): Promise<void> {
      const found = await world.director?.replayProgress().catch(() => undefined);
      if (isOver) return;
      way = found;
      timer = setTimeout(look, LOOK_MS);
    }
    return () => {
      isOver = true;
      clearTimeout(timer);
      way = undefined;
      isLong = false;
    };
  });
</script>

<!-- It is there before it has something to say: so screen readers say it. -->
<div class="said" role="status" data-open={!isComing}>
  {#if isStarting}
    <div class="way">
      {words.now.starting}
      <p>{words.now.startingType}</p>
    </div>
  {/if}
</div>
{#if way && !isStarting}
  {@const text = words.now.replayed(formatClock(way.now, 1), formatClock(way.until))}
  <div
    class="way number"
    role="progressbar"
    aria-label={words.now.seeking}
    aria-valuemin="0"
    aria-valuemax={Math.round(way.until)}
    aria-valuenow={Math.round(way.now)}
    aria-valuetext={text}
  >
    {text}
    <div class="rail"><div style:width="{(100 * way.now) / way.until}%"></div></div>
  </div>
{:else if world.version === 0 && !isStarting}
  <div class="opening">{words.now.loading}</div>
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
    color: var(--quiet);
    font-size: var(--type-large);
    pointer-events: none;
  }
  .way {
    position: absolute;
    left: 50%;
    top: 50%;
    min-width: 280px;
    padding: 10px 16px 12px;
    transform: translate(-50%, -50%);
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    box-shadow: 0 8px 28px var(--shade);
    text-align: center;
    white-space: nowrap;
    animation: come 300ms var(--ease);
    z-index: 10;
  }
  p {
    margin: 2px 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .rail {
    height: 3px;
    margin-top: 8px;
    border-radius: 2px;
    background: var(--hairline);
    overflow: hidden;
  }
  .rail div {
    height: 100%;
    border-radius: 2px;
    background: var(--accent);
    transition: width 240ms linear;
  }
  @keyframes come {
    from {
      opacity: 0;
    }
  }
</style>
