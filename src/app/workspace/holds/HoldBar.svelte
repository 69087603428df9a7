<script lang="ts">
  /** The bar above the timeline while components are held: their queues, and the buttons for them. */
  import { allComponents } from '../../../lib/holds.ts';
  import Button from '../../ui/Button.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { actOnHold, currentHolds, mayHold } from './holds.ts';
  import { messages } from './messages.ts';

  /** With more holds, their items are only counted. A tooltip still names them. */
  const MAX_LISTED_HOLDS = 2;
  const MAX_ITEMS = 4;

  const words = $derived(messages.current);
  const holds = $derived(currentHolds());
  const isListed = $derived(holds.length <= MAX_LISTED_HOLDS);
</script>

<section aria-label={words.title}>
  <b class="title"><Icon name="pause" />{words.held}</b>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="holds" role="group" aria-label={words.held} tabindex="0">
    {#each holds as hold (`${hold.cluster} ${hold.component}`)}
      {@const { cluster, machine, size, items } = hold}
      {@const name = cluster ? `${hold.component} (${cluster})` : hold.component}
      <div class="hold" class:brief={!isListed} title={[words.queueOf(name), ...items].join('\n')}>
        <code>{name}</code>
        <!-- The buttons come first, so that they stay in place while the queue changes. -->
        {#if mayHold()}
          <Button
            size="tiny"
            variant={isListed ? 'outlined' : 'plain'}
            icon="forward"
            label={words.stepOf(name)}
            aria-disabled={size === 0}
            onclick={() => size > 0 && actOnHold('step', hold)}
          >
            {#if isListed}{words.step}{/if}
          </Button>
          <Button
            size="tiny"
            variant={isListed ? 'outlined' : 'plain'}
            icon="play"
            label={words.releaseOf(name)}
            onclick={() => actOnHold('release', hold)}
          >
            {#if isListed}{words.release}{/if}
          </Button>
        {/if}
        {#if isListed && size > 0}
          <ol aria-label={words.queueOf(name)}>
            {#each items.slice(0, MAX_ITEMS) as item, index (index)}
              <li><code>{item.replace(/^default\//, '')}</code></li>
            {/each}
          </ol>
          {#if size > MAX_ITEMS}<span>{words.more(size - MAX_ITEMS)}</span>{/if}
        {:else if size > 0}<span class="count">{words.waiting(size)}</span>
        {:else if machine === undefined}<span class="quiet">{words.notRunning}</span>
        {:else if isListed}<span class="quiet">{words.empty}</span>{/if}
      </div>
    {/each}
  </div>
  {#if holds.length > 1 && mayHold()}
    <Button
      size="tiny"
      variant="outlined"
      onclick={() => actOnHold('release', { component: allComponents })}
    >
      {words.releaseAll}
    </Button>
  {/if}
</section>

<style>
  section,
  .holds,
  .hold,
  .title,
  ol {
    display: flex;
    align-items: center;
    gap: 2px var(--s1);
  }
  section {
    gap: var(--s2);
    padding: 2px var(--s1) 2px var(--s2);
    border-top: 1px solid var(--warning);
    background: color-mix(in srgb, var(--warning) 9%, var(--paper));
    font-size: var(--type-small);
    white-space: nowrap;
  }
  .title {
    flex: none;
  }
  .title :global(svg) {
    width: 14px;
    height: 14px;
    stroke: var(--warning);
    stroke-width: 2.5;
  }
  .holds {
    flex: 1;
    flex-wrap: wrap;
    column-gap: var(--s3);
    min-width: 0;
    max-height: 116px;
    overflow: hidden auto;
  }
  .hold,
  ol {
    flex-wrap: wrap;
    min-width: 0;
  }
  .hold > code {
    font-weight: 600;
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li,
  .count {
    max-width: 100%;
    padding: 0 6px;
    overflow: hidden;
    border: 1px solid var(--rim);
    border-radius: 6px;
    background: var(--paper);
    text-overflow: ellipsis;
  }
  .quiet {
    color: var(--quiet);
  }
  /* The timeline's ruler covers the bar when the pointer comes from below. */
  section :global(.button) {
    position: relative;
    z-index: 20;
    flex: none;
  }
  .brief :global(.button) {
    width: 24px;
    min-width: 0;
    padding: 0;
    gap: 0;
  }
  section :global(.button[aria-disabled='true']) {
    opacity: 0.5;
    cursor: default;
  }
</style>
