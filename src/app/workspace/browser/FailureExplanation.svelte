<script lang="ts">
  /** Explains in one sentence why an address does not respond, and offers an alternative. */
  import type { LoadFailureCause } from '../../../worker/protocol.ts';
  import { messages } from './messages.ts';

  let { why, onvisit }: { why: LoadFailureCause; onvisit: (url: string) => void } = $props();

  const pieces = $derived(messages.current.whys[why.because](why.names).split('`'));
</script>

<div class="why">
  <h3>{messages.current.why}</h3>
  <p>
    {#each pieces as piece, index (index)}{#if index % 2 === 1}<code>
          {piece}
        </code>{:else}{piece}{/if}{/each}
  </p>
  {#if why.instead !== undefined}
    {@const { instead } = why}
    <button class="button strong" onclick={() => onvisit(instead)}>
      {messages.current.instead(instead)}
    </button>
  {/if}
</div>

<style>
  .why {
    flex: 1 1 280px;
    max-width: 60ch;
    padding-left: 16px;
    border-left: 2px solid var(--accent);
    user-select: text;
  }
  h3 {
    margin: 0 0 4px;
    color: var(--accent);
    font-size: var(--type);
    font-weight: 560;
  }
  p {
    margin: 0;
    font-size: clamp(var(--type), 2.4cqw, var(--type-large));
  }
  code {
    overflow-wrap: anywhere;
  }
  .button {
    margin-top: 12px;
  }
</style>
