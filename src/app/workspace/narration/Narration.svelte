<script lang="ts">
  /**
   * The narration below the cluster view: its newest sentence, or all of them on request. In a lesson it
   * takes no room until something has happened.
   */
  import Icon from '../../ui/Icon.svelte';
  import { isNarrow } from '../layout/breakpoints.ts';
  import { world } from '../../state/world.svelte.ts';
  import NarrationList from './NarrationList.svelte';
  import CurrentSentence from './CurrentSentence.svelte';
  import { visibleNarration } from './visible-narration.ts';
  import WaitCountdown from './WaitCountdown.svelte';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import { messages } from '../../learning/lesson/messages.ts';

  let { isPresenting }: { isPresenting: boolean } = $props();

  let isOpen = $state(false);
  const newest = $derived((void world.version, visibleNarration().at(-1)));
  const label = $derived(isOpen ? messages.current.narrationLess : messages.current.narrationMore);
</script>

{#if isPresenting}<CurrentSentence />
{:else if newest !== undefined || lesson.isInPast || world.lessonId === undefined}
  {#if isNarrow()}<CurrentSentence />
  {:else}
    <div class="narration" class:open={isOpen}>
      {#if isOpen}<NarrationList />
      {:else}
        <CurrentSentence />
        {#if newest?.dueAt !== undefined}<div class="wait">
            <WaitCountdown activity={newest} />
          </div>{/if}
      {/if}
      <button
        class="button"
        aria-expanded={isOpen}
        aria-label={label}
        title={label}
        onclick={() => (isOpen = !isOpen)}
      >
        <Icon name="down" />
      </button>
    </div>
  {/if}
{/if}

<style>
  .narration {
    --story-size: 15px;
    display: flex;
    align-items: center;
    min-width: 0;
    padding-right: 8px;
    border-top: 1px solid var(--hairline);
    background: var(--paper);
  }
  .narration > :global(section) {
    flex: 1;
    min-width: 0;
    border: 0;
  }
  .wait:has(:global(p)) {
    flex: none;
    width: 150px;
    margin: -4px 8px 0 0;
  }
  .open {
    align-items: start;
    height: clamp(130px, 22vh, 240px);
    padding: 8px 8px 6px 18px;
  }
  .button {
    flex: none;
  }
  .button[aria-expanded='false'] :global(svg) {
    transform: scaleY(-1);
  }
</style>
