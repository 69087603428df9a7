<script lang="ts">
  /**
   * The current sentence, shown under the cluster view when there is no room for the whole list.
   */
  import { isNarrow } from '../layout/breakpoints.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import SentenceButton from './SentenceButton.svelte';
  import NarrationSteps from './NarrationSteps.svelte';
  import { visibleNarration } from './visible-narration.ts';

  const newest = $derived.by(() => {
    void world.version;
    return visibleNarration().at(-1);
  });
</script>

<section class="line" aria-label={i18n.current.narration}>
  <div>
    {#if newest === undefined}<span>{i18n.current.noEvents}</span>
    {:else}{#key newest.id}<SentenceButton activity={newest} />{/key}{/if}
  </div>
  <!-- On wider screens the timeline has these buttons. -->
  {#if isNarrow()}<NarrationSteps />{/if}
</section>

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 2px;
    /* A fixed height of two lines, so that the cluster view does not move with each sentence. */
    height: calc(2 * 1.45em + 12px);
    padding: 0 12px 0 18px;
    border-top: 1px solid var(--hairline);
    background: var(--paper);
    font-size: var(--story-size, 16px);
    line-height: 1.45;
  }
  div {
    flex: 1;
    min-width: 0;
    max-height: 100%;
    overflow: hidden auto;
    scrollbar-width: none;
  }
  span {
    color: var(--quiet);
  }
  @media (max-height: 500px) {
    .line {
      font-size: 14px;
    }
  }
  @media (max-width: 640px) {
    .line {
      height: calc(3 * 1.4em + 10px);
      padding: 0 4px 0 12px;
      font-size: 14px;
      line-height: 1.4;
    }
  }
</style>
