<script lang="ts">
  /** Draws a machine as a stack of layers, and marks those that a cloud provider would run. */
  import type { MachineData } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import { machineMessages } from './machine-messages.ts';
  import PodName from './PodName.svelte';

  let { data, option }: DrawingProps<MachineData> = $props();

  const words = $derived(machineMessages.current);
  /** The first grid row that the provider runs, in each service model. */
  const PROVIDER_ROWS: Readonly<Record<string, number>> = { iaas: 4, paas: 2, saas: 1 };
  const providerRow = $derived(PROVIDER_ROWS[option ?? '']);
</script>

<div class="layers">
  <div class="machine frame" class:dashed={!data.isOn}></div>
  {#if data.isOn}
    <div class="inner top" style:grid-row="1">
      <div class="row quiet small">
        {words.containers}
        {#if data.moreContainers > 0}
          <span class="end">{words.moreContainers(data.moreContainers)}</span>
        {/if}
      </div>
      <div class="containers">
        {#each data.containers as container (container.id)}
          <div class="container">
            <PodName name={container.pod || container.name} />
            <span class="quiet small cut">
              {container.distribution.replace(/ GNU\/Linux| \(.*/g, '') || container.image}
            </span>
            <div class="process small number">
              <span class="command mono cut">
                {container.command}{#if container.moreProcesses > 0}<span class="quiet">
                    &nbsp;+{container.moreProcesses}
                  </span>{/if}
              </span>
              <span class="pid">{words.inside} <b>{container.pidInside}</b></span>
              <span class="pid">{words.onHost} <b>{container.pidOnHost}</b></span>
            </div>
          </div>
        {:else}<div class="box dashed quiet small">{words.noContainers}</div>{/each}
      </div>
    </div>
    <div class="inner box host row" style:grid-row="2">
      <span class="quiet small">{words.host}</span>
      <div class="daemons">
        {#each data.daemons as { name, pid } (pid)}<span class="mono">{name}</span>{/each}
      </div>
      <span class="end quiet small">{data.distribution}</span>
    </div>
    <div class="inner kernel row" style:grid-row="3">
      <b class="label">{words.kernel}</b><span class="cut right small">
        Linux {data.kernel.split('-')[0]}
      </span>
    </div>
  {:else}<div class="inner top off quiet" style:grid-row="1 / 4">{words.off}</div>{/if}
  <div class="inner vm row" style:grid-row="4">
    <span class="label quiet small">{words.vm}</span><b class="cut">{data.name}</b>
    <span class="end quiet small">{words.size(data)}</span>
  </div>
  <div class="base box row" style:grid-row="5">
    {words.hypervisor}<span class="end quiet small">{data.hypervisor}</span>
  </div>
  <div class="base box hardware" style:grid-row="6">{words.hardware}</div>
  {#if providerRow !== undefined}
    {#if providerRow > 1}
      <div class="share you" style:grid-row="1 / {providerRow}">{words.you}</div>
    {/if}
    <div class="share provider" style:grid-row="{providerRow} / 7">{words.provider}</div>
  {/if}
</div>

<style>
  .layers {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    row-gap: 0.25em;
  }
  .frame {
    grid-area: 1 / 1 / 5;
  }
  .inner,
  .base {
    grid-column: 1;
  }
  .inner {
    margin-inline: 0.5em;
  }
  .top {
    margin-top: 0.25em;
  }
  .off {
    padding: 3em 0;
    text-align: center;
  }
  .label {
    flex: none;
  }
  .right {
    margin-left: auto;
  }
  .containers {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.25em;
  }
  .container {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: 0.2em 0.55em;
    border: 1.5px solid var(--ready);
    border-radius: 0.7em;
    background: color-mix(in srgb, var(--lit) 35%, var(--capsule));
    line-height: 1.25;
  }
  .process {
    display: grid;
    margin-top: 0.15em;
    padding-top: 0.15em;
    border-top: 1px solid var(--hairline);
  }
  .process .command {
    font-size: 1em;
  }
  .pid {
    display: flex;
    justify-content: space-between;
    max-width: 10em;
    gap: 0.3em;
    white-space: nowrap;
  }
  /* Without room for columns, each container is a row. */
  @container (max-width: 36em) {
    .containers {
      grid-auto-flow: row;
    }
    .container {
      grid-template-columns: minmax(0, 1fr) auto;
      align-items: baseline;
      column-gap: 0.5em;
    }
    .process {
      grid-column: 1 / -1;
      grid-template-columns: minmax(0, 1fr) auto auto;
      gap: 0.6em;
      margin: 0;
      padding: 0;
      border: 0;
    }
  }
  .daemons {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.9em;
  }
  .inner.host,
  .base.box {
    padding-block: 0.2em;
  }
  .kernel {
    padding: 0.3em 0.7em;
    border-radius: 0.4em;
    background: var(--waiting);
    color: var(--paper);
  }
  .vm {
    padding: 0 0.3em 0.3em;
  }
  .base.box {
    border-radius: 0.3em;
  }
  .base.hardware {
    background: var(--sunken);
  }
  .share {
    grid-column: 2;
    display: grid;
    place-content: center;
    width: 1.8em;
    margin-left: 0.35em;
    border: 1.5px solid var(--accent);
    border-radius: 0.4em;
    color: var(--accent);
    font-weight: 600;
    white-space: nowrap;
    writing-mode: vertical-rl;
  }
  .provider {
    background: var(--accent);
    color: var(--on-accent);
  }
</style>
