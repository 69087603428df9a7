<script lang="ts">
  /** The report of an incident that is over. */
  import { incidentCodeOf } from '../../../lib/incident-name.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import type { Incident } from '../../../worker/for-lessons.ts';
  import type { IncidentReport } from '../../../worker/protocol.ts';
  import { onNavigate } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import LessonLink from '../practice/LessonLink.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { showFailedRequest } from '../failed-request/show-failed-request.ts';
  import { outcomeLabel } from '../../workspace/traffic/labels.ts';
  import Blocks from '../lesson/text/Blocks.svelte';
  import { prepareRandomIncident, startRandomIncident } from './actions.ts';
  import CommandChart from './CommandChart.svelte';
  import { messages } from './messages.ts';
  import Repair from './Repair.svelte';
  import OpenReview from '../review/OpenReview.svelte';

  interface Props {
    incident: Incident;
    report: IncidentReport;
    onact: (action: Action) => void;
    onclose: () => void;
  }

  let { incident, report, onact, onclose }: Props = $props();

  let dialog: Dialog;
  const words = $derived(messages.current);
  const { begunAt, recoveredAt, served, failed, failures, actions } = $derived(report);

  function showFailure(request: VisitorRequest): void {
    dialog.close();
    void showFailedRequest(request);
  }

  function next(): void {
    dialog.close();
    startRandomIncident(incident.name.level);
  }

  $effect(() => prepareRandomIncident(incident.name.level));

  $effect(() => onNavigate(() => dialog.close()));
</script>

<Dialog
  title={words.report(incidentCodeOf(incident.name))}
  width={1200}
  mirror="over"
  bind:this={dialog}
  {onclose}
>
  {#snippet tools()}
    <span class="verdict" class:solved={!report.isGivenUp}>
      {words.outcomes[report.isGivenUp ? 'given-up' : 'solved']}
    </span>
    {#if can.save}<Button variant="strong" onclick={next}>
        {words.next}
      </Button>{/if}
  {/snippet}
  <div class="content">
    <dl class="number">
      <div>
        <dt>{words.recovery}</dt>
        <dd>
          {recoveredAt === undefined ? words.notRecovered : formatClock(recoveredAt - begunAt)}
        </dd>
      </div>
      <div>
        <dt>{words.failedRequests}</dt>
        <dd>{words.countOf(failed, served + failed)}</dd>
      </div>
      <div>
        <dt>{words.changingCommands}</dt>
        <dd>{words.countOf(actions.filter(({ isChange }) => isChange).length, actions.length)}</dd>
      </div>
    </dl>
    <div class="causes">
      <section><OpenReview /></section>
      {#each incident.causes as cause, index (cause)}
        <section>
          <h3>
            <small>{words.cause(index + 1, incident.causes.length)}</small>
            {cause.title[i18n.lessonLanguage]}
          </h3>
          <Blocks blocks={cause.explanation[i18n.lessonLanguage]} {onact} />
          <h4>{words.repair}</h4>
          <Repair actions={cause.repair} />
          <LessonLink id={cause.lesson} label={words.lesson} />
          {#if cause.challenge}<LessonLink id={cause.challenge} label={words.challenge} />{/if}
        </section>
      {/each}
    </div>
    <section>
      <CommandChart {report} onFailure={showFailure} />
      <h3>{words.failedRequests}</h3>
      {#if failures.length === 0}<p>{words.noFailures}</p>
      {:else}
        <table class="number">
          <thead>
            <tr><th>{words.path}</th><th>{words.error}</th><th colspan="2">{words.count}</th></tr>
          </thead>
          <tbody>
            {#each failures as { count, first } (first)}
              <tr>
                <td><code>{first.path}</code></td>
                <td>{outcomeLabel(first)}</td>
                <td>{count}</td>
                <td>
                  <Button variant="underlined" onclick={() => showFailure(first)}>
                    {words.showFirst}
                  </Button>
                </td>
              </tr>
            {/each}
          </tbody>
        </table>
      {/if}
    </section>
  </div>
</Dialog>

<style>
  .verdict {
    color: var(--quiet);
    font-weight: 600;
  }
  .solved {
    color: var(--ready);
  }
  .content {
    display: grid;
    grid-template: auto 1fr / minmax(0, 5fr) minmax(0, 6fr);
    gap: 12px 32px;
  }
  .causes {
    grid-area: 1 / 1 / 3;
  }
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 6px;
  }
  section + section {
    margin-top: 12px;
    padding-top: 12px;
    border-top: 1px solid var(--hairline);
  }
  .content section :global(:is(h3, h4, p)) {
    margin: 0;
  }
  .content section :global(h3) {
    color: var(--ink);
    font-size: 15px;
  }
  small,
  h4,
  dt,
  th {
    color: var(--quiet);
    font-size: var(--type-small);
    font-weight: 500;
  }
  small {
    display: block;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 32px;
    margin: 0;
  }
  dd {
    margin: 0;
    font-size: 19px;
    font-weight: 650;
    line-height: 1.3;
  }
  table {
    border-collapse: collapse;
    font-size: var(--type);
    text-align: left;
  }
  td {
    border-top: 1px solid var(--hairline);
  }
  td:last-child {
    text-align: right;
  }
  @media (--tablet) {
    .content {
      grid-template: none / minmax(0, 1fr);
      gap: 18px;
    }
    .causes {
      grid-area: auto;
    }
  }
</style>
