<script lang="ts">
  /** Asks for a guess before the action. */
  import './question.css';
  import type { StepWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson.svelte.ts';
  import { reveal } from '../text/reveal.ts';
  import RichText from '../text/RichText.svelte';
  import { offerFocus } from '../focus.ts';
  import { messages } from '../messages.ts';
  import { announcer } from '../../../ui/announcer.ts';
  import { spokenText } from '../../../ui/read-aloud.ts';

  let { question }: { question: NonNullable<StepWords['predict']> } = $props();

  const uid = $props.id();
  let card: HTMLElement;

  $effect(() => {
    if (lesson.guessRequests > 0) reveal(card);
    offerFocus(card);
  });
  $effect(() => announcer.say(() => spokenText(card), 'question'));
</script>

<div
  class="ask prediction"
  tabindex="-1"
  data-below={messages.current.guessBelow}
  role="group"
  aria-labelledby={uid}
  bind:this={card}
>
  <header>{messages.current.guess}</header>
  <p class="question" id={uid}><RichText spans={question.question} /></p>
  {#each lesson.prediction?.options ?? [] as option (option)}
    <button
      class="option"
      aria-pressed={lesson.prediction?.answer === option}
      disabled={lifecycle.isInPast}
      onclick={() => void lesson.answer(option)}
    >
      <span><RichText spans={question.options[option] ?? [option]} isInControl /></span>
    </button>
  {/each}
  <button class="skip" data-unspoken onclick={() => lesson.skip()}>{messages.current.skip}</button>
</div>

<style>
  .option[aria-pressed='true'] {
    border-color: var(--accent);
  }
  .skip {
    position: absolute;
    top: 5px;
    right: 8px;
    padding: 4px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .skip:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  @container (max-width: 299px) {
    .skip {
      position: static;
    }
  }
</style>
