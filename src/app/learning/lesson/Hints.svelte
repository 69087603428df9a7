<script lang="ts">
  /** The hints that the learner has requested. */
  import { untrack } from 'svelte';
  import { blocksOfHint, goalOfHint, plainText } from '../../../worker/for-lessons.ts';
  import type { StepWords } from '../../../worker/protocol.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import Blocks from './text/Blocks.svelte';
  import { lesson } from './lesson.svelte.ts';
  import Note from './text/Note.svelte';
  import { messages } from './messages.ts';
  import { readChanges } from '../../ui/read-aloud.ts';

  let { words, onact }: { words: StepWords; onact: (action: Action) => void } = $props();

  const numbered = $derived([...lesson.hints, ...lesson.nextHints].filter((id) => !goalOfHint(id)));
  /** The hints from before this text was opened. Only a new one scrolls into view. */
  const earlier = untrack(() => lesson.hints);

  function titleOf(hint: string): string {
    const goal = words.goals[goalOfHint(hint) ?? ''];
    return goal
      ? messages.current.hintFor(lesson.fillNames(plainText(goal)))
      : messages.current.hintOf(numbered.indexOf(hint) + 1, numbered.length);
  }
</script>

<div class="hints" {@attach readChanges}>
  {#each lesson.hints as hint (hint)}
    <Note kind="hint" title={titleOf(hint)} isRevealed={!earlier.includes(hint)}>
      <Blocks blocks={blocksOfHint(hint, words)} {onact} />
    </Note>
  {/each}
</div>

<style>
  /* Without notes, it must not add a gap. */
  .hints {
    display: contents;
  }
</style>
