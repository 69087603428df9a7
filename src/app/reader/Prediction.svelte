<script lang="ts">
  /** A guess before the action; then what came true, beside what one had guessed. */
  import type { StepWords } from '../../worker/protocol.ts';
  import { lesson } from './lesson.svelte.ts';
  import Said from './Said.svelte';
  import { said } from './words/index.ts';

  let { question }: { question: NonNullable<StepWords['predict']> } = $props();

  const prediction = $derived(lesson.prediction);
  const outcome = $derived(prediction?.outcome);
  const verdict = $derived.by(() => {
    if (outcome === undefined) return said.now.watch;
    if (prediction?.answer === undefined) return said.now.notGuessed;
    return prediction.answer === outcome ? said.now.guessedRight : said.now.guessedWrong;
  });

  /** A Chinese character has the width of two letters. */
  const lengthOf = (option: string): number =>
    (question.options[option] ?? [])
      .map((span) => (typeof span === 'string' ? span : Object.values(span).join('')))
      .join('')
      .replaceAll(/[\u3000-\uffef]/g, '__').length;
  /** A word or two stand beside one another; more are read line by line. */
  const isShort = $derived(prediction?.options.every((option) => lengthOf(option) <= SHORT));
  const SHORT = 9;

  /** What is over needs less room: what came true, and what one had thought. */
  const shown = $derived(
    prediction?.options.filter(
      (option) => outcome === undefined || option === outcome || option === prediction.answer,
    ) ?? [],
  );
</script>

{#if prediction}
  <div class="card" class:waits={lesson.isAsking} role="group" aria-labelledby="question">
    <p class="question" id="question"><Said spans={question.question} /></p>
    <div class="options" class:short={isShort}>
      {#each shown as option (option)}
        {@const isTrue = outcome === option}
        <button
          class="option"
          class:true={isTrue}
          aria-pressed={prediction.answer === option}
          disabled={!prediction.isOpen || lesson.isInPast}
          onclick={() => lesson.answer(option)}
        >
          <span><Said spans={question.options[option] ?? [option]} isInControl /></span>
          {#if isTrue}<small>{said.now.cameTrue}</small>
          {:else if outcome !== undefined && prediction.answer === option}
            <small>{said.now.yourGuess}</small>
          {/if}
        </button>
      {/each}
    </div>
    {#if !prediction.isOpen}<p class="verdict" role="status">{verdict}</p>
    {:else if lesson.isAsking}
      <button class="skip" onclick={() => lesson.skip()}>{said.now.skip}</button>
    {/if}
  </div>
{/if}

<style>
  .card {
    padding: 13px 14px 12px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
  }
  .card.waits {
    border-color: color-mix(in srgb, var(--accent) 60%, transparent);
  }
  .question {
    margin: 0 0 10px;
    font-weight: 620;
  }
  .options {
    display: grid;
    gap: 6px;
  }
  .short {
    grid-template-columns: repeat(auto-fit, minmax(84px, 1fr));
    gap: 8px;
  }
  .option {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    min-height: 36px;
    padding: 6px 12px;
    text-align: left;
    border: 1px solid var(--rim);
    border-radius: 9px;
    font-size: 14px;
    line-height: 1.35;
    transition:
      border-color 150ms var(--ease),
      background 150ms var(--ease);
  }
  .short .option {
    flex-direction: column;
    justify-content: center;
    gap: 0;
  }
  .option:hover:enabled {
    border-color: var(--accent);
  }
  .option[aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
    font-weight: 640;
  }
  .option:disabled {
    opacity: 1;
    border-color: var(--hairline);
    color: var(--quiet);
  }
  .option[aria-pressed='true']:disabled {
    border-color: var(--rim);
    box-shadow: none;
    color: var(--ink);
  }
  .option.true:disabled {
    border-color: var(--ready);
    background: color-mix(in srgb, var(--ready) 12%, transparent);
    color: var(--ink);
    font-weight: 640;
  }
  small {
    flex: none;
    color: var(--quiet);
    font-size: 11px;
    font-weight: 400;
  }
  .true small {
    color: var(--ready);
  }
  .skip {
    margin-top: 8px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .skip:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  .verdict {
    margin: 10px 0 0;
    color: var(--quiet);
    font-size: 14px;
  }
</style>
