<script lang="ts">
  /**
   * A sentence as a button. Hovering highlights its object in the cluster view; a click selects it.
   */
  import type { Activity } from '../../../worker/protocol.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import SentenceText from './SentenceText.svelte';

  let { activity, tabindex = 0 }: { activity: Activity; tabindex?: 0 | -1 } = $props();

  /** Returns the key of the object under the pointer, or else of the sentence's first object. */
  function keyAt(event: Event): string | undefined {
    const sign = (event.target as Element).closest('[data-thing]');
    return sign?.getAttribute('data-thing') ?? activity.things[0]?.key;
  }
</script>

<button
  class="sentence"
  {tabindex}
  onclick={(event) => selection.select(keyAt(event) ?? selection.selected)}
  onpointerover={(event) => selection.hover(keyAt(event))}
  onpointerleave={() => selection.hover(undefined)}
>
  <!-- Directly in the clamped box, a space between two words could be dropped. -->
  <span class="lines"><span><SentenceText {activity} /></span></span>
</button>

<style>
  .sentence {
    display: block;
    width: 100%;
    min-width: 0;
    text-align: left;
    text-wrap: pretty;
    color: inherit;
    font: inherit;
  }
  /* The playback bar limits the number of lines. */
  .lines {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines, none);
    line-clamp: var(--lines, none);
    overflow: hidden;
  }
  :global(:lang(zh)) .sentence {
    text-wrap: wrap;
  }
  .sentence:hover {
    color: var(--ink);
  }
</style>
