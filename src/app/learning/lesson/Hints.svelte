<script lang="ts">
  /** The hints that the learner has requested, and advice that appears automatically. */
  import type { StepWords } from '../../../worker/protocol.ts';
  import type { Action } from '../../state/actions.ts';
  import { world } from '../../state/world.svelte.ts';
  import Blocks from './Blocks.svelte';
  import Command from './Command.svelte';
  import { lesson } from './lesson.svelte.ts';
  import { reveal } from './reveal.ts';
  import { watchStuck } from '../free-play/stuck-watch.svelte.ts';
  import { suggestionForStuck } from '../free-play/stuck.ts';
  import { messages } from './messages.ts';

  let { words, onact }: { words: StepWords['hints']; onact: (action: Action) => void } = $props();

  const advice = $derived(world.lesson?.advice.at(-1));
  const count = $derived(world.lesson?.hints.length ?? 0);
  const stuck = watchStuck();
  /** Whether explaining a stuck object would give away a challenge or a prediction. */
  const wouldSpoil = $derived(lesson.isChallenge || lesson.isAsking || lesson.awaitsOutcome);
</script>

<div class="spread hints" aria-live="polite">
  {#each lesson.hints as hint, index (hint)}
    <div class="spread together hint">
      <h4 class="numbered" {@attach reveal}>{messages.current.hintOf(index + 1, count)}</h4>
      <Blocks blocks={words[hint] ?? []} {onact} />
    </div>
  {/each}
  {#if advice !== undefined}
    {#key advice}
      <div class="advice" {@attach reveal}>
        <h4>{messages.current.advice}</h4>
        <Blocks blocks={words[advice] ?? []} {onact} />
      </div>
    {/key}
  {:else if stuck.current !== undefined && !wouldSpoil}
    {@const { text, command = '' } = suggestionForStuck(stuck.current, messages.current)}
    <div class="stuck" {@attach reveal}>
      <p>{text}</p>
      {#key command}<Command {command} look="over" {onact} />{/key}
    </div>
  {/if}
</div>

<style>
  .advice,
  .stuck {
    display: grid;
    gap: 12px;
    padding: 2px 0 2px 13px;
    border-left: 2px solid var(--warning);
    animation: come 260ms var(--ease);
  }
  h4 {
    margin: 0 0 -8px;
    color: var(--warning);
    font-size: var(--type-small);
    font-weight: 620;
  }
  .numbered {
    display: flex;
    align-items: center;
    gap: 10px;
    color: var(--accent);
  }
  .numbered::after {
    content: '';
    flex: 1;
    border-top: 1px solid var(--hairline);
  }
  @keyframes come {
    from {
      opacity: 0;
    }
  }
</style>
