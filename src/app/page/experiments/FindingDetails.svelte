<script lang="ts">
  /** One finding: the loss, its cause and the proof, the assumptions and the remedy. */
  import type { Finding } from '../../../lib/experiments/report.ts';
  import { courseOf } from '../../learning/library/lessons.ts';
  import type { FindingText } from '../../locales/describe-test-finding.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { addressOfLesson } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { applicationTest } from '../../workspace/experiments/application-test.svelte.ts';
  import { messages } from '../../workspace/experiments/messages.ts';
  import BeforeAndAfter from '../../workspace/picture/BeforeAndAfter.svelte';
  import Changes from './Changes.svelte';
  import type { RemedyProgress } from './remedy-progress.ts';
  import RemedyButtons from './RemedyButtons.svelte';
  import { reportActions } from './report-actions.svelte.ts';
  import { reportWords } from './report-words.ts';
  import ShowRun from './ShowRun.svelte';

  interface Props {
    text: FindingText;
    /** Undefined without a remedy. */
    progress: RemedyProgress | undefined;
    /** The findings with this weakness whose remedy is not applied yet. */
    open: readonly Finding[];
  }

  let { text, progress, open }: Props = $props();

  const words = $derived(messages.current);
  const { labels, noPremises } = $derived(reportWords.current);
  const { experiment, moment, loss, proof, remedy } = $derived(text.finding);
  /** The lines that the proof added, as a preview of its diff. */
  const added = $derived(
    proof?.diffs
      .flatMap(({ lines }) => lines.filter((line) => line.startsWith('+')))
      .map((line) => line.slice(1).trim())
      .join(' '),
  );
  const runs = $derived(applicationTest.progress?.lanes?.[text.finding.id]);
  const lesson = $derived(courseOf(text.lesson)?.lessons.find(({ id }) => id === text.lesson));
</script>

<h3><CodeText text={text.title} /></h3>
<dl>
  <dt>{labels.loss}</dt>
  <dd>
    <p><CodeText text={text.loss} /></p>
    {#if text.alsoIn}<p class="aside"><CodeText text={text.alsoIn} /></p>{/if}
    <ShowRun {experiment} {moment} shows={loss}>{words.showMoment}</ShowRun>
  </dd>
  <dt>{labels.why}</dt>
  <dd>
    <p><CodeText text={text.why} /></p>
    {#if text.detail}<p class="aside"><CodeText text={text.detail} /></p>{/if}
    {#if lesson && can.navigate}
      <a href={addressOfLesson(lesson.id)} target="_blank" rel="noopener">
        {words.lesson(lesson.title[i18n.lessonLanguage])}
      </a>
    {/if}
  </dd>
  {#if text.proof}
    <dt>{labels.proof}</dt>
    <dd>
      <p>
        <CodeText text={text.proof} />
        {#if proof}<ShowRun {experiment} moment={proof.passed} shows="proof" isInText>
            {words.showProof}
          </ShowRun>{/if}
      </p>
      {#if proof}
        <details>
          <summary>
            {words.provingChange}
            {#if added}<code>{added}</code>{/if}
          </summary>
          <Changes diffs={proof.diffs} />
        </details>
      {/if}
    </dd>
  {/if}
  {#if runs}
    <dt class="wide">{words.inTime}</dt>
    <dd class="wide">
      <BeforeAndAfter
        title={words.inTime}
        {runs}
        labels={runs.length > 1 ? [words.withoutRemedy, words.withRemedy] : []}
      />
    </dd>
  {/if}
  <dt>{labels.premises}</dt>
  <dd>
    {#each text.premises as premise, index (index)}
      <p class="premise">
        <CodeText text={premise.text} />
        <Button variant="underlined" onclick={() => void reportActions.correct(premise)}>
          {premise.field ? words.correct : words.showImage}
        </Button>
      </p>
    {:else}<p>{noPremises}</p>{/each}
  </dd>
  <dt>{labels.remedy}</dt>
  <dd>
    <p><CodeText text={text.remedy} /></p>
    {#each text.questions as question (question.image)}
      <div class="question">
        <p><CodeText text={question.text} /></p>
        <Button variant="strong" onclick={() => void reportActions.correct(question)}>
          {words.answer}
        </Button>
      </div>
    {/each}
    {#if text.conditions.length > 0}
      <ul aria-label={words.conditions}>
        {#each text.conditions as condition, index (index)}<li>
            <CodeText text={condition} />
          </li>{/each}
      </ul>
    {/if}
    {#if remedy && progress}
      <RemedyButtons finding={text.finding} {progress} {open}>
        <ShowRun {experiment} moment={remedy.passed} shows="remedy">{words.showRemedy}</ShowRun>
      </RemedyButtons>
      <Changes diffs={remedy.diffs} commands={remedy.commands} />
    {/if}
  </dd>
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    align-items: baseline;
    gap: var(--s2) var(--s3);
    margin: 0;
    line-height: 1.4;
  }
  dt {
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 600;
  }
  dd {
    margin: 0;
  }
  .wide {
    grid-column: 1 / -1;
  }
  dd .premise {
    margin: 0;
  }
  summary {
    min-height: 24px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    color: var(--quiet);
    font-size: var(--type);
    cursor: pointer;
  }
  summary code {
    margin-left: var(--s1);
    color: var(--ink);
    font: var(--type-small) var(--mono);
  }
  .question {
    margin-bottom: var(--s2);
  }
  a {
    color: var(--accent);
    text-underline-offset: 3px;
  }
  @media (--phone) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dd {
      margin-bottom: var(--s3);
    }
  }
</style>
