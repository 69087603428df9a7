<script lang="ts">
  /** The details of a mark: the goals that were missed, the review's verdict, and the help that was used. */
  import type { ResultRow } from '../../../worker/for-lessons.ts';
  import { describeHelp, goalSentence, reviewedStepOf } from '../../../worker/for-marks.ts';
  import type { LessonModule } from '../../../worker/protocol.ts';
  import { reviewWords } from '../../learning/review/messages.ts';
  import { describeFindings, describeVerdict } from '../../locales/describe-review.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { struggleMessages } from '../struggle/messages.ts';

  let { row, module }: { row: ResultRow; module: LessonModule | undefined } = $props();

  const words = $derived(struggleMessages.current);
  const { mark } = $derived(row);
  const steps = $derived(module?.lesson.steps ?? []);

  function nameOf(step: string): string {
    const number = steps.findIndex(({ id }) => id === step) + 1;
    return number > 0 ? words.step(number) : step;
  }

  function sentenceOf(step: string, goal: string): string {
    const { earlierEdition } = mark?.records?.find((each) => each.step === step) ?? {};
    const stepWords = module?.words[i18n.lessonLanguage].steps[step];
    return goalSentence(stepWords, goal, earlierEdition) || goal;
  }
</script>

{#if mark}
  {@const review = mark.review ?? (module && reviewedStepOf(mark, module.lesson) && 'waiting')}
  <dl class="mark-details">
    {#if mark.missed.length > 0}
      <dt>{words.missedGoals}</dt>
      <dd>
        <ul>
          {#each mark.missed as { step, goal, points } (`${step}/${goal}`)}
            {@const text = sentenceOf(step, goal)}
            <li>
              {steps.length > 1 ? words.help.inStep(nameOf(step), text) : text}
              {#if points > 0}<span class="quiet">· {words.points(points)}</span>{/if}
            </li>
          {/each}
        </ul>
      </dd>
    {/if}
    {#if review}
      <dt>{words.review}</dt>
      <dd>
        {#if typeof review === 'string'}<span class="quiet">{words.notReviewed[review]}</span>
        {:else}
          <span class:warning={review.verdict !== 'clean'}>
            {describeVerdict(review, reviewWords.current)}
          </span>
          {#if review.verdict !== 'clean'}
            <ul>
              {#each describeFindings(review, reviewWords.current) as line (line)}
                <li>
                  {line.text.replaceAll('`', '')}{line.goal && sentenceOf(review.step, line.goal)}
                </li>
              {/each}
            </ul>
            <small>{words.reviewAbout}</small>
          {/if}
          {#if !review.hasSolution}<small>{words.withoutSolution}</small>{/if}
        {/if}
      </dd>
    {/if}
    <dt>{words.helpUsed}</dt>
    <dd>
      {#each describeHelp(mark.help, words.help, nameOf) as part (part)}
        <div class:warning={mark.help.used.length > 0}>{part}</div>
      {/each}
      {#if mark.help.used.length + mark.help.unaided > 0}<small>{words.unverified}</small>{/if}
    </dd>
  </dl>
{/if}

<style>
  dl,
  dd,
  ul {
    margin: 0;
  }
  dl {
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  dt {
    margin-top: 8px;
    font-weight: 620;
  }
  ul {
    padding-left: 18px;
  }
  small {
    display: block;
    font-size: var(--type-small);
  }
  small,
  .quiet {
    color: var(--quiet);
  }
  .warning {
    color: var(--warning);
  }
</style>
