<script lang="ts" module>
  /** Kept while the learner visits a lesson. */
  let onlyMissed = $state(false);
</script>

<script lang="ts">
  /** The questions of a reviewed exam, each with the chosen and the right option, and its explanation. */
  import { domainOf, type Exam, type ExamFile, rightOption } from '../../../worker/for-lessons.ts';
  import RichText from '../../learning/lesson/text/RichText.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import LessonLink from '../../learning/practice/LessonLink.svelte';
  import { reviewMessages } from './messages.ts';

  let { exam, answers }: { exam: Exam; answers: ExamFile['answers'] } = $props();

  const words = $derived(reviewMessages.current);
  const language = $derived(i18n.lessonLanguage);
  const missed = $derived(exam.questions.filter(({ id }) => answers[id] !== rightOption));
  const shown = $derived(onlyMissed ? missed : exam.questions);
</script>

<div class="top">
  <h2>{words.questions}</h2>
  <label>
    <input
      type="checkbox"
      checked={onlyMissed}
      onchange={({ currentTarget }) => (onlyMissed = currentTarget.checked)}
    />
    {words.onlyMissed(missed.length)}
  </label>
</div>
{#if shown.length === 0}<div class="empty"><p>{words.noneMissed}</p></div>{/if}
{#each shown as question (question.id)}
  {@const chosen = answers[question.id]}
  <article>
    <span class="quiet number">{exam.questions.indexOf(question) + 1}</span>
    <div>
      <h3><RichText spans={question.text[language]} /></h3>
      <ul>
        {#each question.options as { id, text } (id)}
          {@const isRight = id === rightOption}
          <li class:right={isRight} class:wrong={id === chosen && !isRight}>
            {#if isRight || id === chosen}<Icon name={isRight ? 'tick' : 'close'} />{/if}
            <span>
              <RichText spans={text[language]} />
              {#if id === chosen}<small>{words.yourAnswer}</small>
              {:else if isRight}<small>{words.rightAnswer}</small>{/if}
            </span>
          </li>
        {/each}
      </ul>
    </div>
    <div class="about">
      <p class="quiet">
        {#if chosen === rightOption}<b class="right">{words.right}</b>
        {:else}<b class="wrong">{chosen === undefined ? words.unanswered : words.wrong}</b>{/if}
        · {domainOf(exam.exam, question.bullet)?.title[language]}
      </p>
      <p><RichText spans={question.explanation[language]} /></p>
      <p><LessonLink id={question.lessonId} label={words.relatedLesson} /></p>
      <p><a href={question.link} target="_blank" rel="noopener">{words.officialDocs}</a></p>
    </div>
  </article>
{/each}

<style>
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 16px;
    padding-bottom: 12px;
    border-bottom: 1px solid var(--hairline);
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 28px;
    cursor: pointer;
  }
  input {
    width: 18px;
    height: 18px;
    margin: 0;
    accent-color: var(--accent);
  }
  article {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr) minmax(0, 1fr);
    align-items: baseline;
    gap: 10px 12px;
    padding: 18px 0;
    border-bottom: 1px solid var(--hairline);
  }
  article:last-child {
    margin-bottom: 48px;
  }
  h3 {
    margin: 0 0 8px;
    font-size: inherit;
    font-weight: 600;
  }
  ul {
    display: grid;
    gap: 4px;
    margin: 0;
    padding: 0;
    color: var(--quiet);
    font-size: 14px;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 14px minmax(0, 1fr);
    gap: 8px;
  }
  li :global(svg) {
    margin-top: 0.3em;
    stroke-width: 2;
  }
  li > span {
    grid-column: 2;
  }
  li:is(.right, .wrong) > span {
    color: var(--ink);
  }
  .right,
  .right small {
    color: var(--ready);
  }
  .wrong,
  .wrong small {
    color: var(--failed);
  }
  small {
    margin-left: 4px;
    font-size: var(--type-small);
    font-weight: 600;
    white-space: nowrap;
  }
  .about {
    display: grid;
    gap: 4px;
    padding-left: 28px;
    font-size: 14px;
  }
  .quiet {
    color: var(--quiet);
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
  @media (--tablet) {
    article {
      grid-template-columns: 24px minmax(0, 1fr);
      column-gap: 6px;
    }
    .about {
      grid-column: 2;
      padding: 0;
    }
  }
</style>
