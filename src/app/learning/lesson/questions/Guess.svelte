<script lang="ts">
  /** The learner's answer to a prediction and, once it is known, what really happened. */
  import type { PredictionView, StepWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson.svelte.ts';
  import RichText from '../text/RichText.svelte';
  import { messages } from '../messages.ts';

  let {
    words,
    hasQuestion = false,
  }: { words: NonNullable<StepWords['predict']>; hasQuestion?: boolean } = $props();

  const { answer, outcome, isOpen } = $derived(
    lesson.prediction ?? ({} as Partial<PredictionView>),
  );
  const right = $derived(lesson.rightOption);
  const isRight = $derived(answer !== undefined && answer === right);
</script>

{#if answer !== undefined || outcome !== undefined || isOpen}
  <div class="guess">
    {#if hasQuestion}<p class="question"><RichText spans={words.question} /></p>{/if}
    {#if !isRight && (answer !== undefined || isOpen)}
      <p>
        <span>
          {answer === undefined ? messages.current.notGuessed : messages.current.youGuessed}
        </span>
        {#if answer !== undefined}<RichText spans={words.options[answer] ?? [answer]} />{/if}
        {#if isOpen && !lifecycle.isInPast}
          <button onclick={() => lesson.guessAgain()}>
            {answer === undefined ? messages.current.guessNow : messages.current.changeGuess}
          </button>
        {/if}
      </p>
    {/if}
    {#if right !== undefined}
      <p class="true">
        <span>{isRight ? messages.current.guessedRight : messages.current.itWas}</span>
        <RichText spans={words.options[right] ?? [right]} />
      </p>
    {/if}
    {#if outcome !== undefined && outcome !== right}
      <p>
        <span>{messages.current.otherOutcome}</span>
        <RichText spans={words.options[outcome] ?? [outcome]} />
      </p>
    {/if}
  </div>
{/if}

<style>
  .guess {
    display: grid;
    gap: 2px;
    font-size: 0.93em;
  }
  .guess p {
    margin: 0;
    line-height: 1.45;
  }
  .question,
  span {
    color: var(--quiet);
  }
  .true {
    font-weight: 600;
  }
  span {
    font-weight: 400;
  }
  button {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
