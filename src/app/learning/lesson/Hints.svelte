<script lang="ts">
  /** The hints that the learner has requested, and advice that appears automatically. */
  import type { StepWords } from '../../../worker/protocol.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { world } from '../../state/world.svelte.ts';
  import Blocks from './text/Blocks.svelte';
  import { lesson } from './lesson.svelte.ts';
  import Note from './text/Note.svelte';
  import DiagnosisNote from '../diagnosis/DiagnosisNote.svelte';
  import { messages } from './messages.ts';

  let { words, onact }: { words: StepWords['hints']; onact: (action: Action) => void } = $props();

  const advice = $derived(world.lesson?.advice.at(-1));
  const count = $derived(world.lesson?.hints.length ?? 0);
  /** A cause could give away a prediction, and a note written for the mistake says it better. */
  const isQuiet = $derived(lesson.isAsking || lesson.awaitsOutcome || advice !== undefined);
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
  {/if}
  <DiagnosisNote {isQuiet} />
</div>

<style>
  /* Without notes, it must not add a gap. */
  .hints {
    display: contents;
  }
</style>
