<script lang="ts">
  /** The progress of judging, and then the exam's score, in all and by domain, beside the advice. */
  import { domainsOf, type Exam } from '../../../worker/for-lessons.ts';
  import { progress } from '../../learning/progress/progress.svelte.ts';
  import MarkNotes from '../../learning/marking/MarkNotes.svelte';
  import { noteMessages } from '../../learning/marking/note-messages.ts';
  import { can } from '../../route/capabilities.ts';
  import { download } from '../../ui/download.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { isWeakScore } from '../practice/topics.ts';
  import { fileNameOf, textOf } from './exam-result.ts';
  import { addressOfNewAttempt } from '../sitting/attempts.ts';
  import { reviewMessages } from './messages.ts';
  import NextSteps from './NextSteps.svelte';
  import type { Review } from './review.svelte.ts';

  let { review, exam }: { review: Review; exam: Exam } = $props();

  const words = $derived(reviewMessages.current);
  const { file, shownScore: score, pending, unjudged, comparison, isUnverified } = $derived(review);
  const started = $derived(exam.tasks.filter(({ id }) => file.sessions[id]).length);
  const isSet = $derived(exam.draw !== undefined);
  const isJudging = $derived(pending.length > 0);
  const domains = $derived(domainsOf({ certification: exam.exam, domains: score?.domains ?? [] }));

  async function save(): Promise<void> {
    const named = { ...file, name: file.name || progress.name.trim() };
    download(fileNameOf(named), await textOf(named));
  }
</script>

<div class="score">
  <div class="total">
    <div role="status">
      {#if isJudging}
        <p class="verdict number">{words.judging(started - pending.length, started)}</p>
      {:else if score && isSet}
        <p class="result">
          <b class="number">{score.points}</b>
          <span class="verdict">{words.ofPoints(score.maxPoints)}</span>
          {#if unjudged.length > 0}<span class="verdict warning">{words.incomplete}</span>{/if}
          {#if isUnverified}<span class="verdict warning">
              {noteMessages.current.notVerified}
            </span>{/if}
        </p>
      {:else if score}
        <p class="result">
          <b class="number">{score.percent}%</b>
          {#if score.isPassed}<span class="verdict passed">{words.passed}</span>
          {:else if unjudged.length > 0}<span class="verdict warning">{words.incomplete}</span>
          {:else}<span class="verdict failed">{words.notPassed}</span>{/if}
          {#if isUnverified}<span class="verdict warning">
              {noteMessages.current.notVerified}
            </span>{/if}
        </p>
        <p class="quiet">
          {words[exam.tasks.length > 0 ? 'points' : 'answers'](
            score.points,
            score.maxPoints,
            exam.pass,
          )}
        </p>
      {/if}
    </div>
    {#if isJudging}
      <span class="bar">
        <i class="busy" style:width="{100 - (100 * pending.length) / started}%"></i>
      </span>
      <p class="quiet">{words.judgingAbout}</p>
    {:else if unjudged.length > 0}
      <p class="warning" role="alert">{words.notJudged(unjudged.length)}</p>
      <Button variant="outlined" size="medium" onclick={() => void review.start()}>
        {words.retry}
      </Button>
    {/if}
    {#if !isJudging}<p class="quiet">{words.noPrediction}</p>{/if}
    {#if comparison}<MarkNotes {comparison} />{/if}
    {#if review.isUnsaved && can.handIn}<p class="warning" role="alert">{words.unsaved}</p>{/if}
    {#if can.handIn}
      <div class="tools screen-only">
        {#if file.name === ''}
          <label>
            <span class="quiet">{words.name}</span>
            <input autocomplete="name" maxlength="80" bind:value={progress.name} />
          </label>
        {/if}
        <Button variant="outlined" size="medium" onclick={save}>{words.download}</Button>
        {#if !isSet}
          <Button variant="outlined" size="medium" href={addressOfNewAttempt(exam.id)}>
            {words.again}
          </Button>
        {/if}
      </div>
    {/if}
  </div>
  <div class="advice"><NextSteps {review} {exam} /></div>
  <table>
    <caption>{words.domains}</caption>
    <tbody>
      {#each domains as { id, title, points, maxPoints } (id)}
        <tr>
          <th scope="row">{title[i18n.lessonLanguage]}</th>
          <td class="share">
            <span class="bar">
              <i
                class:busy={isJudging}
                class:weak={isWeakScore(points, maxPoints)}
                style:width="{(100 * points) / maxPoints}%"
              ></i>
            </span>
          </td>
          <td class="number">{isJudging ? '…' : points}/{maxPoints}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .score {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr));
    grid-template-rows: auto 1fr;
    align-items: start;
    gap: 24px 56px;
    margin: 28px 0 36px;
  }
  .advice {
    grid-row: span 2;
  }
  .total {
    display: grid;
    justify-items: start;
    gap: 10px;
  }
  .result {
    display: flex;
    align-items: baseline;
    gap: 14px;
  }
  b {
    font-size: 56px;
    font-weight: 700;
    letter-spacing: -0.03em;
    line-height: 1.1;
  }
  .verdict {
    font-size: 21px;
    font-weight: 680;
  }
  .passed {
    color: var(--ready);
  }
  .failed {
    color: var(--failed);
  }
  .warning {
    color: var(--warning);
  }
  .quiet {
    color: var(--quiet);
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: 8px;
    margin-top: 6px;
  }
  label {
    display: grid;
    gap: 2px;
    font-size: var(--type);
  }
  input {
    width: 170px;
    height: 34px;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: 9px;
    background: var(--raised);
    font-size: 16px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 14px;
  }
  caption {
    padding-bottom: 4px;
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 600;
    text-align: left;
  }
  th {
    padding: 5px 0;
    font-weight: inherit;
    text-align: left;
  }
  .share {
    width: 40%;
    padding: 0 12px;
  }
  td.number {
    width: 1%;
    text-align: right;
  }
  .bar {
    display: flex;
    width: 100%;
    height: 6px;
    border-radius: 3px;
    background: var(--hairline);
    overflow: hidden;
  }
  i {
    background: var(--ready);
    transition: width 300ms var(--ease);
  }
  .weak {
    background: var(--warning);
  }
  .busy {
    background: var(--accent);
  }
</style>
