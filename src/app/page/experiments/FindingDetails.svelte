<script lang="ts">
  /** One finding: the loss, its cause, the assumptions and the remedy. */
  import type { Finding } from '../../../lib/experiments/report.ts';
  import { courseOf } from '../../learning/library/lessons.ts';
  import type { FindingText } from '../../locales/describe-test-report.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { addressOfLesson } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { messages } from '../../workspace/experiments/messages.ts';
  import RemedyDiff from './RemedyDiff.svelte';
  import { reportActions } from './report-actions.svelte.ts';
  import { reportWords } from './report-words.ts';

  interface Props {
    text: FindingText;
    isApplied: boolean;
    /** The findings with this weakness whose remedy is not applied yet. */
    open: readonly Finding[];
  }

  let { text, isApplied, open }: Props = $props();

  const words = $derived(messages.current);
  const { labels, noPremises } = $derived(reportWords.current);
  const { experiment, moment, loss, remedy } = $derived(text.finding);
  const lesson = $derived(courseOf(text.lesson)?.lessons.find(({ id }) => id === text.lesson));
</script>

<h3><CodeText text={text.title} /></h3>
<dl>
  <dt>{labels.loss}</dt>
  <dd>
    <p><CodeText text={text.loss} /></p>
    {#if text.alsoIn}<p class="aside"><CodeText text={text.alsoIn} /></p>{/if}
    <Button
      variant="outlined"
      icon="branch"
      onclick={() => void reportActions.show(experiment, moment, loss)}
    >
      {words.showMoment}
    </Button>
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
    {#if remedy}
      <div class="buttons">
        <Button
          variant="strong"
          disabled={isApplied}
          onclick={() => void reportActions.apply([text.finding])}
        >
          {isApplied ? words.applied : words.apply}
        </Button>
        {#if open.length > 1}
          <Button
            variant="outlined"
            title={words.applyAllAbout}
            onclick={() => void reportActions.apply(open)}
          >
            {words.applyAll(open.length)}
          </Button>
        {/if}
        <Button
          variant="outlined"
          icon="branch"
          onclick={() => void reportActions.show(experiment, remedy.passed)}
        >
          {words.showRemedy}
        </Button>
      </div>
      <RemedyDiff {remedy} />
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
  dd .premise {
    margin: 0;
  }
  a {
    color: var(--accent);
    text-underline-offset: 3px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
    margin-bottom: var(--s2);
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
