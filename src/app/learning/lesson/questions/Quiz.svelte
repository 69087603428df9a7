<script lang="ts">
  /** A quiz question. A wrong answer gets feedback, and the learner can try again, unless it is graded. */
  import './question.css';
  import { untrack } from 'svelte';
  import { plainText } from '../../../../worker/for-lessons.ts';
  import type { QuizView, QuizWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { world } from '../../../state/world.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import { lesson } from '../lesson.svelte.ts';
  import { reveal } from '../text/reveal.ts';
  import RichText from '../text/RichText.svelte';
  import { firstAnswers } from '../../progress/first-answers.ts';
  import { offerFocus } from '../focus.ts';
  import { messages } from '../messages.ts';
  import { announcer } from '../../../ui/announcer.ts';
  import { spokenText } from '../../../ui/read-aloud.ts';

  let {
    quiz,
    words,
    label,
    isRevealed = false,
  }: {
    quiz: QuizView;
    words: QuizWords;
    label: string;
    /** Whether the panel scrolls to it at once. */
    isRevealed?: boolean;
  } = $props();

  const uid = $props.id();
  const points = $derived(lesson.pointsFor(quiz.id));
  const isGraded = $derived(points !== undefined);
  const isOver = $derived(
    (isGraded ? quiz.tries > 0 : quiz.isRight === true) || lifecycle.isInPast,
  );
  const textOf = (option: string) => words.options[option] ?? [option];
  const plain = (option: string): string => lesson.fillNames(plainText(textOf(option)));

  /** The selection that is not submitted yet: options, an order, or each option's partner. */
  let draft = $state<string[]>(
    untrack(() => [...(quiz.answer ?? (quiz.type === 'order' ? quiz.options : []))]),
  );
  const isWhole = $derived(
    quiz.type === 'match'
      ? quiz.options.every((_, index) => Boolean(draft[index]))
      : draft.length > 0,
  );
  /** The submitted options that have feedback. The current selection gets none. */
  const withFeedback = $derived((quiz.answer ?? []).filter((option) => words.feedback[option]));

  let card: HTMLElement;
  let verdict: HTMLElement;
  const tries = $derived(quiz.tries);
  $effect(() => {
    if (tries > 0) reveal(verdict);
    else if (isRevealed) reveal(card);
  });

  $effect(() => {
    const news = tries > 0 ? verdict : card;
    announcer.say(() => spokenText(news), 'question');
  });

  const answer = (options: readonly string[]): void =>
    void world.move({ do: 'quiz', quiz: quiz.id, answer: [...options] });

  function choose(option: string): void {
    draft = [option];
    if (!isGraded) answer(draft);
  }

  // After a restart or an undo, a graded question gets its first answer again.
  const isOwn = $derived(lifecycle.isOpen && !lifecycle.isForeign && !lifecycle.isInPast);
  const key = $derived(`${lesson.stepKey}/${quiz.id}`);
  $effect(() => {
    const first = isGraded && isOwn ? firstAnswers.find(key) : undefined;
    const given = tries > 0 ? untrack(() => quiz.answer) : undefined;
    untrack(() => {
      if (given && isGraded && isOwn) firstAnswers.add(key, given);
      else if (first) answer((draft = [...first]));
    });
  });

  function toggle(option: string): void {
    draft = draft.includes(option) ? draft.filter((each) => each !== option) : [...draft, option];
  }

  function shift(index: number, by: 1 | -1): void {
    const next = [...draft];
    const [moved = ''] = next.splice(index, 1);
    next.splice(index + by, 0, moved);
    draft = next;
  }
</script>

<div
  class="ask"
  tabindex="-1"
  data-below={messages.current.questionBelow}
  {@attach offerFocus}
  role="group"
  aria-labelledby={uid}
  bind:this={card}
>
  <header>
    {label}{points === undefined ? '' : ` · ${messages.current.graded.points(points)}`}
  </header>
  <p class="question" id={uid}><RichText spans={words.question} /></p>
  {#if quiz.type === 'single'}
    {#each quiz.options as option (option)}
      {@const isChosen = (quiz.answer ?? (isGraded ? draft : []))[0] === option}
      <button
        class="option"
        class:right={isChosen && quiz.isRight}
        class:pending={isChosen && tries === 0}
        aria-pressed={isChosen}
        disabled={isOver}
        onclick={() => choose(option)}
      >
        <span><RichText spans={textOf(option)} isInControl /></span>
      </button>
    {/each}
  {:else if quiz.type === 'multi'}
    {#each quiz.options as option (option)}
      <label class="option">
        <input
          type="checkbox"
          checked={draft.includes(option)}
          disabled={isOver}
          onchange={() => toggle(option)}
        />
        <span><RichText spans={textOf(option)} isInControl /></span>
      </label>
    {/each}
  {:else if quiz.type === 'order'}
    <ol>
      {#each draft as option, index (option)}
        <li class="option">
          <span><RichText spans={textOf(option)} isInControl /></span>
          <Button
            aria-label={messages.current.earlier(plain(option))}
            disabled={isOver || index === 0}
            onclick={() => shift(index, -1)}
          >
            ↑
          </Button>
          <Button
            aria-label={messages.current.later(plain(option))}
            disabled={isOver || index === draft.length - 1}
            onclick={() => shift(index, 1)}
          >
            ↓
          </Button>
        </li>
      {/each}
    </ol>
  {:else}
    {#each quiz.options as option, index (option)}
      <label class="pair">
        <span><RichText spans={textOf(option)} isInControl /></span>
        <select bind:value={draft[index]} disabled={isOver}>
          <option value={undefined}>…</option>
          {#each quiz.partners ?? [] as partner (partner)}
            <option value={partner}>{plain(partner)}</option>
          {/each}
        </select>
      </label>
    {/each}
  {/if}
  {#if isGraded && !isOver}<p class="rule">{messages.current.graded.oneAnswer}</p>{/if}
  {#if (quiz.type !== 'single' || isGraded) && !isOver}
    <Button variant="strong" disabled={!isWhole} onclick={() => answer(draft)}>
      {messages.current.answer}
    </Button>
  {/if}
  <div class="verdict" bind:this={verdict}>
    {#if quiz.answer !== undefined}
      <p class="word" class:good={quiz.isRight}>
        {quiz.isRight
          ? messages.current.quizRight
          : isGraded
            ? messages.current.graded.wrong
            : messages.current.quizWrong}
      </p>
      {#each withFeedback as option (option)}<p>
          <RichText spans={words.feedback[option] ?? []} />
        </p>{/each}
    {/if}
  </div>
</div>

<style>
  ol {
    display: grid;
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .pair {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 36px;
    padding: 6px 12px;
    border: 1px solid var(--rim);
    border-radius: 9px;
    font-size: 14px;
    line-height: 1.35;
    text-align: left;
  }
  .ask li.option {
    padding-right: 4px;
  }
  .pair {
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 4px 10px;
    padding: 4px 4px 4px 12px;
  }
  li span {
    flex: 1;
  }
  .ask .option[aria-pressed='true'] {
    border-color: var(--warning);
  }
  .ask .option.pending {
    border-color: var(--accent);
    background: color-mix(in srgb, var(--accent) 12%, transparent);
  }
  .rule {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .ask .option.right {
    border-color: var(--ready);
    background: color-mix(in srgb, var(--ready) 12%, transparent);
    color: var(--ink);
    font-weight: 640;
    opacity: 1;
  }
  input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--accent);
  }
  select {
    min-height: 30px;
    max-width: 100%;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--screen);
    color: var(--ink);
    font: inherit;
  }
  .ask > :global(.strong) {
    justify-self: start;
  }
  .verdict:not(:has(p)) {
    margin-top: -6px;
  }
  .verdict {
    display: grid;
    font-size: 14px;
  }
  .word {
    color: var(--warning);
    font-weight: 620;
  }
  .good {
    color: var(--ready);
  }
</style>
