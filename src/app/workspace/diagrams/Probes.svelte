<script lang="ts">
  /** Draws each probe as a time axis with its attempts, and a counter of consecutive failures. */
  import type { ProbeAttempt, ProbesData, ProbeTrack } from '../../../worker/protocol.ts';
  import type { DrawingProps } from './definition.ts';
  import { messages } from './messages.ts';
  import PodBox from './PodBox.svelte';
  import { probesMessages } from './probes-messages.ts';

  let { data, now }: DrawingProps<ProbesData> = $props();

  const words = $derived(probesMessages.current);
  const TONES: Partial<Record<ProbeTrack['state'], string>> = {
    passing: 'good',
    failing: 'warn',
    failed: 'bad',
  };
  /** A higher threshold is drawn as a bar, not as one cell for each failure. */
  const MAX_CELLS = 6;

  const left = (at: number): string => `${(100 * (at - data.from)) / (now - data.from)}%`;
  const containers = $derived(data.pods.flatMap((pod) => pod.containers));
  const hasErrors = $derived(
    containers.some(({ probes }) =>
      probes.some(({ attempts }) => attempts.some(({ result }) => result === 'error')),
    ),
  );
</script>

{#snippet sign(result: ProbeAttempt['result'])}
  <svg class="sign {result}" viewBox="-6 -6 12 12">
    {#if result === 'failure'}<path d="M-4-4 4 4M4-4-4 4" />{:else}<circle r="3.6" />{/if}
  </svg>
{/snippet}

<div class="pods">
  {#each data.pods as pod (pod.uid)}
    <PodBox {pod}>
      {#each pod.containers as container (container.name)}
        {#if pod.containers.length > 1 || container.restarts > 0}
          <div class="row small">
            {#if pod.containers.length > 1}<span class="mono cut">{container.name}</span>{/if}
            {#if container.restarts > 0}
              <span class="end warn toned">↻ {words.restarts(container.restarts)}</span>
            {/if}
          </div>
        {/if}
        {#each container.probes as track (track.type)}
          {@const { failures, failureThreshold: threshold } = track}
          <div class="probe {TONES[track.state] ?? ''}">
            <div class="row type">
              <b>{words.types[track.type]}</b><span class="quiet small">
                {words.every(track.periodSeconds)}
              </span>
            </div>
            <span class="check mono cut quiet" title={track.check}>{track.check}</span>
            <div class="axis" style:--slots={(now - data.from) / 1000 / track.periodSeconds}>
              {#each container.starts as { at }, i (i)}
                <span class="start" style:left={left(at)}></span>
              {/each}
              {#each track.attempts as { at, result } (at)}
                <span class="attempt" style:left={left(at)}>{@render sign(result)}</span>
              {/each}
            </div>
            <div class="counter" class:toned={failures > 0} class:quiet={failures === 0}>
              <span class="cells">
                {#if threshold > MAX_CELLS}
                  <i style:--filled="{(100 * failures) / threshold}%"></i>
                {:else}
                  {#each { length: threshold }, i (i)}
                    <i style:--filled={i < failures ? '100%' : '0%'}></i>
                  {/each}
                {/if}
              </span>
              <span class="small number">
                {words.failures}
                {Math.min(failures, threshold)}/{threshold}
              </span>
            </div>
            <div class="verdict row small">
              {#if words.state(track)}<span class="toned">{words.state(track)}</span>{/if}
              {#if track.message}<span class="quiet cut" title={track.message}>
                  {track.message}
                </span>{/if}
            </div>
          </div>
        {/each}
      {/each}
    </PodBox>
  {/each}
  <div class="scale quiet small">
    <span>{messages.current.ago((now - data.from) / 1000)}</span><span>{messages.current.now}</span>
  </div>
  <div class="legend quiet small">
    <span>{@render sign('success')}{words.results.success}</span>
    <span>{@render sign('failure')}{words.results.failure}</span>
    {#if hasErrors}<span>{@render sign('error')}{words.results.error}</span>{/if}
    {#if containers.some(({ starts }) => starts.length > 0)}
      <span><span class="start"></span>{words.start}</span>
    {/if}
    {#if data.morePods > 0}<span class="end">{messages.current.morePods(data.morePods)}</span>{/if}
  </div>
</div>

<style>
  .pods {
    --counter: 6.4em;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.25em;
  }
  .probe {
    display: grid;
    grid-template: 'type type' 'check check' 'axis counter' 'verdict verdict' / minmax(0, 1fr) var(
        --counter
      );
    align-items: baseline;
    margin-top: 0.15em;
    padding-top: 0.15em;
    border-top: 1px solid var(--hairline);
  }
  b {
    flex: none;
    font-weight: 600;
  }
  .type {
    grid-area: type;
  }
  .check {
    grid-area: check;
  }
  .verdict {
    grid-area: verdict;
  }
  .axis {
    position: relative;
    grid-area: axis;
    align-self: center;
    height: 1.3em;
    margin: 0 0.8em 0 0.3em;
    background: linear-gradient(var(--rim), var(--rim)) center / 100% 1px no-repeat;
  }
  .attempt {
    position: absolute;
    top: 50%;
    display: flex;
    width: clamp(0.45em, 110% / var(--slots), 1.1em);
    transform: translate(-50%, -50%);
  }
  .sign {
    width: 100%;
    stroke-width: 2.2;
    stroke-linecap: round;
  }
  .success {
    fill: var(--ready);
  }
  .failure {
    stroke: var(--failed);
  }
  .error {
    fill: var(--paper);
    stroke: var(--warning);
    stroke-width: 1.5;
  }
  .start {
    height: 100%;
    border-left: 2px solid var(--waiting);
  }
  .axis .start {
    position: absolute;
  }
  .counter {
    grid-area: counter;
    align-self: start;
    line-height: 1.2;
    text-align: right;
    white-space: nowrap;
  }
  .cells {
    display: flex;
    gap: 2px;
    margin: 0.25em 0 0.1em 0.6em;
  }
  i {
    flex: 1;
    height: 0.55em;
    border: 1px solid currentColor;
    border-radius: 2px;
    background: linear-gradient(90deg, currentColor var(--filled), transparent 0);
  }
  .scale {
    display: flex;
    justify-content: space-between;
    margin: 0 calc(var(--counter) + 2.3em) 0 1.2em;
  }
  .legend,
  .legend > span {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 1em;
  }
  .legend > span {
    gap: 0.3em;
  }
  .legend .sign {
    width: 1em;
  }
  .legend .start {
    height: 1em;
  }
  @container (min-width: 40em) {
    .probe {
      grid-template: 'type axis counter' 'check verdict counter' / 26cqw minmax(0, 1fr) var(
          --counter
        );
    }
    .scale {
      margin-left: calc(26cqw + 1.2em);
    }
  }
</style>
