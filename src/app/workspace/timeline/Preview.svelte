<script lang="ts">
  /** The preview of another time: a miniature of the cluster, and the events at that time. */
  import type { ClusterPreview, Tick } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';

  let {
    at,
    ticks,
    preview,
  }: { at: number; ticks: readonly Tick[]; preview: ClusterPreview | undefined } = $props();

  const TICKS = 4;
</script>

<div class="head">
  <b class="number">{formatClock(at, 1)}</b>
  {#each preview?.owners ?? [] as owner, index (index)}
    <span class="owner" class:whole={owner.ready === owner.wanted}>
      {owner.name} <span class="number">{owner.ready}/{owner.wanted}</span>
    </span>
  {/each}
</div>
{#if preview}
  <div class="tanks">
    {#each preview.machines as machine (machine.name)}
      <div class="tank" class:off={!machine.isOn}>
        {#each machine.pods as look, index (index)}<i data-look={look}></i>{/each}
      </div>
    {/each}
    {#if preview.waiting.length > 0}
      <div class="tank waiting">
        {#each preview.waiting as look, index (index)}<i data-look={look}></i>{/each}
      </div>
    {/if}
  </div>
{/if}
{#each ticks.slice(0, TICKS) as tick, index (index)}
  <div class="tick">{tick.what}</div>
{/each}
{#if ticks.length > TICKS}<small>{i18n.current.more(ticks.length - TICKS)}</small>{/if}

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    gap: 0 10px;
  }
  .owner {
    color: var(--quiet);
  }
  .owner .number {
    color: var(--waiting);
  }
  .owner.whole .number {
    color: var(--ready);
  }
  .tanks {
    display: flex;
    gap: 4px;
    margin: 5px 0 4px;
  }
  .tank {
    display: flex;
    flex-wrap: wrap;
    align-content: flex-start;
    gap: 3px;
    flex: 1 1 64px;
    min-width: 64px;
    max-width: 110px;
    min-height: 34px;
    padding: 5px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--glass);
  }
  .tank.off {
    background: var(--dark-glass);
    border-style: dashed;
  }
  .tank.waiting {
    flex: 0 1 auto;
    min-width: 0;
    border-color: transparent;
    background: none;
  }
  i {
    width: 13px;
    height: 7px;
    border: 1.5px solid var(--state);
    border-radius: 4px;
  }
  i[data-look='ready'],
  i[data-look='failed'] {
    background: var(--state);
  }
  i[data-look='pending'],
  i[data-look='creating'],
  i[data-look='terminating'] {
    border-style: dashed;
    border-width: 1px;
  }
  .tick {
    font-family: var(--mono);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
