<script lang="ts">
  /** Lists a chart's running and recent instances, and the path of the highlighted one. */
  import type { ChartInstanceView, StatechartData } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import Button from '../../ui/Button.svelte';
  import { eventOf } from './describe.ts';
  import { messages } from './messages.ts';
  import type { ChartDictionary } from './dictionary.ts';

  let {
    data,
    words,
    instance,
    chosen,
    onchoose,
  }: {
    data: StatechartData;
    words: ChartDictionary;
    /** The highlighted instance. */
    instance: ChartInstanceView | undefined;
    /** The id of the instance that the user chose. */
    chosen: string | undefined;
    onchoose: (id: string | undefined) => void;
  } = $props();

  const text = $derived(messages.current);
  const hasSeveralMachines = $derived(
    new Set(data.instances.map(({ machine }) => machine)).size > 1,
  );

  /** A key can run through its chart many times, so the time tells its instances apart. */
  const hasRepeats = $derived(
    new Set(data.instances.map(({ name }) => name)).size < data.instances.length,
  );

  function statusOf({ steps, isRunning }: ChartInstanceView): string {
    const state = data.shape.states.find(({ id }) => id === steps.at(-1)?.to);
    return isRunning || state?.isFinal ? words.state(state?.id ?? '').name : text.stopped;
  }
</script>

{#if data.instances.length > 0}
  <h3>{words.instances}</h3>
  <ul aria-label={words.instances}>
    {#each data.instances as each (each.id)}
      <li>
        <button
          class:shown={each.id === instance?.id}
          aria-pressed={each.id === chosen}
          title="{each.name} ({each.machine})"
          onclick={() => onchoose(each.id === chosen ? undefined : each.id)}
        >
          <code><bdi>{each.name}</bdi></code>
          {#if hasSeveralMachines}<span class="quiet">{each.machine}</span>{/if}
          {#if hasRepeats && !hasSeveralMachines}<time class="number quiet">
              {formatClock(each.steps.at(-1)?.at ?? 0, 1)}
            </time>{/if}
          <span class:quiet={!each.isRunning}>{statusOf(each)}</span>
        </button>
      </li>
    {/each}
    {#if data.omitted > 0}<li class="quiet">{text.omitted(data.omitted)}</li>{/if}
  </ul>
  {#if chosen === instance?.id && data.instances.length > 1}
    <Button class="follow" onclick={() => onchoose(undefined)}>{text.latest}</Button>
  {/if}
{/if}
{#if instance}
  <details>
    <summary>{text.path}</summary>
    {#if instance.steps[0]?.from !== ''}<p class="quiet">{text.earlier}</p>{/if}
    <ol>
      {#each instance.steps as step, index (index)}
        {@const event =
          step.from === '' ? text.start : words.event(eventOf(data.shape, step), step.to).name}
        <li>
          <time class="number quiet">{formatClock(step.at, 3)}</time>
          <span>
            {event} → <b>{words.state(step.to).name}</b>
            <code class="quiet">{step.detail}</code>
          </span>
        </li>
      {/each}
    </ol>
  </details>
{/if}

<style>
  ul,
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
    font-size: 0.92em;
  }
  ul {
    max-height: 11em;
    overflow: hidden auto;
  }
  ul button {
    display: flex;
    align-items: center;
    gap: 0.6em;
    width: 100%;
    min-height: 2em;
    padding: 0 0.4em;
    border-left: 3px solid transparent;
    outline-offset: -2px;
    text-align: left;
    white-space: nowrap;
  }
  ul button:hover,
  ul button[aria-pressed='true'] {
    background: color-mix(in srgb, var(--ink) 9%, transparent);
  }
  ul .shown {
    border-color: var(--accent);
  }
  /* Names differ at their end, so their start is cut. */
  ul code {
    direction: rtl;
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .quiet {
    color: var(--quiet);
  }
  :global(.button.follow) {
    height: 2em;
    font-size: 0.92em;
  }
  summary {
    margin-top: 0.6em;
    font-weight: 600;
    cursor: pointer;
  }
  p {
    margin: 0;
  }
  ol li {
    display: flex;
    gap: 0.6em;
    overflow-wrap: anywhere;
  }
  time {
    flex: none;
  }
  b {
    font-weight: 600;
  }
</style>
