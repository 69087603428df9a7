<script lang="ts">
  /** The hints that the learner has requested. */
  import type { StepWords } from '../../../worker/protocol.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import Blocks from './text/Blocks.svelte';
  import { lesson } from './lesson.svelte.ts';
  import Note from './text/Note.svelte';
  import { messages } from './messages.ts';
  import { readChanges } from '../../ui/read-aloud.ts';

  let { words, onact }: { words: StepWords['hints']; onact: (action: Action) => void } = $props();

  const count = $derived(lesson.view?.hints.length ?? 0);
</script>

<div class="hints" {@attach readChanges}>
  {#each lesson.hints as hint, index (hint)}
    <Note kind="hint" title={messages.current.hintOf(index + 1, count)}>
      <Blocks blocks={words[hint] ?? []} {onact} />
    </Note>
  {/each}
</div>

<style>
  /* Without notes, it must not add a gap. */
  .hints {
    display: contents;
  }
</style>
