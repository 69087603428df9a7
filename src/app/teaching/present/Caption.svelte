<script lang="ts">
  /**
   * The caption for the audience: first the task and its question, then the cue, then the outcome.
   * It is derived from the lesson's state, so each window computes it by itself.
   */
  import type { Block } from '../../../worker/protocol.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { isButton } from '../../learning/lesson/actions/is-button.ts';
  import Blocks from '../../learning/lesson/text/Blocks.svelte';
  import Cue from '../../learning/lesson/Cue.svelte';
  import { lesson } from '../../learning/lesson/lesson.svelte.ts';
  import RichText from '../../learning/lesson/text/RichText.svelte';
  import { world } from '../../state/world.svelte.ts';
  import { shownOptions } from '../shown-options.ts';
  import { messages } from './messages.ts';

  let { onact }: { onact: (action: Action) => void } = $props();

  const step = $derived(lesson.step);
  const cue = $derived(world.lesson?.cue);
  /** For a step with only questions: the last answered question, or else the first. */
  const asked = $derived(
    world.lesson?.questions?.findLast(({ answer }) => answer) ?? world.lesson?.questions?.[0],
  );
  const question = $derived(step?.predict ?? step?.questions?.[asked?.id ?? '']);
  const prediction = $derived(world.lesson?.prediction);
  const right = $derived(
    asked?.isRight ? asked.answer : prediction?.outcome && [prediction.outcome],
  );
  const options = $derived(shownOptions(question));

  const LETTERS = 'ABCDEFGH';
</script>

<!-- Buttons are left out, because the audience sees their effect. -->
{#snippet text(blocks: readonly Block[], isMain: boolean)}
  {#each blocks as block, index (index)}
    {#if 'text' in block}<p class:main={isMain}><RichText spans={block.text} isInControl /></p>
    {:else if !isButton(block)}<Blocks blocks={[block]} {onact} />{/if}
  {/each}
{/snippet}

{#snippet optionList()}
  {#if options.length > 0}
    <ol class:known={right}>
      {#each options as [id, spans], index (id)}
        <li class:true={right?.includes(id)}>
          <b>{LETTERS[index]}</b><span><RichText {spans} /></span>
        </li>
      {/each}
    </ol>
  {/if}
{/snippet}

<section class="caption" aria-live="polite">
  {#if lesson.isAtEnd}
    {@const { end = [], recap } = lesson.words ?? {}}
    {@render text(end.length > 0 ? end : (recap?.blocks ?? []), true)}
  {:else if step === undefined}
    <p class="main">{lesson.words?.title ?? '…'}</p>
    <p>{lesson.words?.about ?? messages.current.preparing}</p>
  {:else}
    {#if lesson.isOver}
      <!-- Below the explanation, the options would seem to answer its closing question. -->
      {@render optionList()}
      {@render text(step.done, true)}
    {:else if cue}
      {#key cue.id}<div class="main"><Cue {cue} words={step.cues} {onact} /></div>{/key}
    {:else if question}
      {@render text(step.task, false)}
      <p class="main"><RichText spans={question.question} /></p>
    {:else}
      {@render text(step.task, true)}
    {/if}
    {#if !lesson.isOver}{@render optionList()}{/if}
  {/if}
</section>

<style>
  .caption {
    display: grid;
    align-content: center;
    gap: 0.35em;
    box-sizing: border-box;
    /*
     * Room for a question with its context, so that the cluster view does not move between steps.
     */
    min-height: 7.9em;
    padding: 0.7em 1.2em 0.8em;
    background: var(--paper);
    border-bottom: 1px solid var(--hairline);
    color: var(--ink);
    font-size: var(--letter, 24px);
    line-height: 1.4;
  }
  p {
    margin: 0;
    text-wrap: balance;
  }
  .main {
    font-size: 1.5em;
    font-weight: 620;
    letter-spacing: -0.012em;
    line-height: 1.3;
  }
  .main :global(.cue) {
    margin: 0;
    padding: 0;
    border: 0;
    font-weight: inherit;
  }
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4em 0.8em;
    margin: 0.15em 0 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.55em;
    padding: 0.2em 0.8em 0.25em 0.25em;
    border: 2px solid var(--hairline);
    border-radius: 1.4em;
    transition:
      opacity 400ms var(--ease),
      border-color 400ms var(--ease);
  }
  b {
    display: grid;
    place-items: center;
    flex: none;
    width: 1.6em;
    height: 1.6em;
    border-radius: 50%;
    background: var(--sunken);
    font-weight: 680;
  }
  .known li {
    opacity: 0.55;
  }
  .known .true {
    border-color: var(--ready);
    opacity: 1;
  }
  .true b {
    background: var(--ready);
    color: var(--paper);
  }
</style>
