<script lang="ts">
  /** Explains one state and the transitions that leave it, with the timers that are running. */
  import type { ChartInstanceView, ChartShape } from '../../../worker/protocol.ts';
  import { world } from '../../state/world.svelte.ts';
  import { messages } from './messages.ts';
  import type { ChartDictionary } from './dictionary.ts';

  let {
    shape,
    words,
    state,
    instance,
  }: {
    shape: ChartShape;
    words: ChartDictionary;
    state: ChartShape['states'][number];
    instance: ChartInstanceView | undefined;
  } = $props();

  const { name, about } = $derived(words.state(state.id));
  const timers = $derived(instance?.steps.at(-1)?.to === state.id ? instance.timers : {});
</script>

<h3>{name} <code>{state.id}</code></h3>
<p>{about} {state.isFinal ? messages.current.finalState : ''}</p>
<ul aria-label={messages.current.exits}>
  {#each shape.arrows.filter(({ from }) => from === state.id) as { to, type, event } (`${type} ${to}`)}
    {@const cause = words.event(event, to)}
    {@const dueAt = timers[type]}
    <li>
      {cause.name} <code>{event}</code> → <b>{words.state(to).name}</b>
      {#if dueAt !== undefined}
        <span class="number">
          {messages.current.dueIn(
            (Math.max(0, dueAt - world.now) / 1000).toFixed(world.playback.isResting ? 0 : 1),
          )}
        </span>
      {/if}
      <p>{cause.about}</p>
    </li>
  {/each}
</ul>

<style>
  p {
    margin: 0;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
    font-size: 0.92em;
  }
  li {
    margin-top: 0.4em;
  }
  code,
  li p {
    color: var(--quiet);
    font-weight: 400;
  }
  b {
    font-weight: 600;
  }
</style>
