<script lang="ts">
  /** The list of events, newest first. Clicking one seeks to its time. */
  import type { Tick } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  const SHOWN_MAX = 300;
  let ticks = $state.raw<readonly Tick[]>([]);
  let total = $state(0);
  let timer: ReturnType<typeof setTimeout> | undefined;

  $effect(() => {
    void [world.now, world.version];
    timer ??= setTimeout(() => {
      timer = undefined;
      ticks = world.model.ticks.slice(-SHOWN_MAX).toReversed();
      total = world.model.ticks.length;
    }, 200);
  });
</script>

<div class="events" data-mirror="main">
  {#if ticks.length === 0}<p>{i18n.current.noEvents}</p>{/if}
  <ol>
    <!-- Keys count from the oldest tick, so that a new one does not replace every row. -->
    {#each ticks as tick, index (`${tick.at}/${total - index}`)}
      <li class:ahead={tick.at > world.now}>
        <button title={i18n.current.goThere} onclick={() => world.seek(tick.at)}>
          <time class="number">{formatClock(tick.at, 1)}</time>
          <span class="kind" data-kind={tick.kind}>{i18n.current.tickKind(tick.kind)}</span>
          <code>{tick.what}</code>
        </button>
      </li>
    {/each}
  </ol>
</div>

<style>
  .events {
    position: absolute;
    inset: 0;
    overflow: auto;
    padding: 4px 8px;
  }
  ol {
    list-style: none;
    margin: 0;
    padding: 0;
  }
  button {
    display: flex;
    gap: var(--s3);
    width: 100%;
    padding: 4px 8px;
    border-radius: 6px;
    text-align: left;
  }
  button:hover {
    background: color-mix(in srgb, var(--ink) 7%, transparent);
  }
  time {
    min-width: 62px;
    text-align: right;
    color: var(--quiet);
  }
  .kind {
    min-width: 62px;
    color: var(--quiet);
  }
  .kind[data-kind='failed'],
  .kind[data-kind='fault'] {
    color: var(--failed);
  }
  .kind[data-kind='warning'] {
    color: var(--warning);
  }
  .kind[data-kind='ready'],
  .kind[data-kind='node'] {
    color: var(--ready);
  }
  .kind[data-kind='input'] {
    color: var(--accent);
  }
  .ahead {
    opacity: 0.5;
  }
  p {
    color: var(--quiet);
    padding: 0 8px;
  }
  code {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
