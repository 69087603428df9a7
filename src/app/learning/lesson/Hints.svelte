<script lang="ts">
  /** The hints that the learner has requested, and advice that appears automatically. */
  import type { StepWords } from '../../../worker/protocol.ts';
  import type { Action } from '../../state/actions.ts';
  import { world } from '../../state/world.svelte.ts';
  import Blocks from './Blocks.svelte';
  import Command from './Command.svelte';
  import { lesson } from './lesson.svelte.ts';
  import Note from './Note.svelte';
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

<div class="hints" aria-live="polite">
  {#each lesson.hints as hint, index (hint)}
    <Note kind="hint" title={messages.current.hintOf(index + 1, count)}>
      <Blocks blocks={words[hint] ?? []} {onact} />
    </Note>
  {/each}
  {#if advice !== undefined}
    {#key advice}
      <Note kind="advice" title={messages.current.advice}>
        <Blocks blocks={words[advice] ?? []} {onact} />
      </Note>
    {/key}
  {:else if stuck.current !== undefined && !wouldSpoil}
    {@const { text, command = '' } = suggestionForStuck(stuck.current, messages.current)}
    <Note kind="stuck" title={messages.current.advice}>
      <p>{text}</p>
      {#key command}<Command {command} look="over" {onact} />{/key}
    </Note>
  {/if}
</div>

<style>
  /* Without notes, it must not add a gap. */
  .hints {
    display: contents;
  }
</style>
