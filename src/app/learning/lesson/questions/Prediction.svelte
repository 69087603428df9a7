<script lang="ts">
  /** Asks for a guess before the action. */
  import './question.css';
  import type { StepWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson.svelte.ts';
  import RichText from '../text/RichText.svelte';
  import { offerFocus } from '../focus.ts';
  import { messages } from '../messages.ts';
  import { announcer } from '../../../ui/announcer.ts';
  import { spokenText } from '../../../ui/read-aloud.ts';

  interface Props {
    question: NonNullable<StepWords['predict']>;
    /** Whether it is below the panel's text, and not inside it. */
    isPinned?: boolean;
  }

  let { question, isPinned = false }: Props = $props();

  const uid = $props.id();
  let card: HTMLElement;

  let width = $state(0);
  $effect(() => {
    void [question, width];
    lesson.guessHeight = card.scrollHeight;
    return () => (lesson.guessHeight = 0);
  });
  $effect(() => offerFocus(card));
  $effect(() => announcer.say(() => spokenText(card), 'question'));
</script>

<div
  class="ask prediction"
  class:docked={isPinned}
  tabindex="-1"
  role="group"
  aria-labelledby={uid}
  bind:this={card}
  bind:offsetWidth={width}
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
  <button
    class="skip"
    data-unspoken
    aria-label={messages.current.skip}
    onclick={() => lesson.skip()}
  >
    {messages.current.skipBriefly}
  </button>
</div>

<style>
  .option[aria-pressed='true'] {
    border-color: var(--accent);
  }
  .ask.prediction {
    grid-template-columns: minmax(0, 1fr) auto var(--corner, 0px);
    grid-auto-rows: max-content;
    overflow: auto;
    scrollbar-width: thin;
    gap: 4px 0;
    max-height: 58cqh;
    padding: 2px 8px 8px;
  }
  .ask.docked {
    max-height: none;
    padding: 2px var(--inset) 8px;
    border-width: 1px 0 0;
    border-color: var(--accent);
    border-radius: 0;
  }
  header {
    align-self: center;
  }
  .question,
  .option {
    grid-column: 1 / -1;
  }
  .skip {
    grid-area: 1 / 2;
    height: 26px;
    padding: 0 8px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .skip:hover {
    color: var(--ink);
    text-decoration: underline;
  }
</style>
