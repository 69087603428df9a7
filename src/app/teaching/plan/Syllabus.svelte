<script lang="ts">
  /** A plan as a document, to read or to print. */
  import { type CoursePlan, tasksOf } from '../../../worker/for-plans.ts';
  import { factsOf } from '../../learning/plan/task-facts.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { editorMessages } from './messages.ts';
  import { addressOfTask } from './task-address.ts';
  import { totalsOf } from './totals.ts';

  let { plan, hasNotes = false }: { plan: CoursePlan; hasNotes?: boolean } = $props();

  const words = $derived(editorMessages.current);
  const format = $derived(
    new Intl.DateTimeFormat(i18n.tag, { dateStyle: 'full', timeZone: 'UTC' }),
  );
</script>

<div class="syllabus">
  <header>
    <h1>{plan.title}</h1>
    <p>{plan.about}</p>
    <p class="quiet">{totalsOf(tasksOf(plan))}</p>
  </header>
  {#each plan.weeks as week, index (week.id)}
    {@const outcomes = week.outcomes.filter((outcome) => outcome.trim() !== '')}
    <section>
      <div class="title">
        <h2>{index + 1}. {week.title}</h2>
        <p class="quiet">
          {#if week.due}{words.dueOn(format.format(Date.parse(week.due)))} ·{/if}
          {totalsOf(week.tasks)}
        </p>
      </div>
      <table>
        <tbody>
          {#each week.tasks as task (task.id)}
            {@const { kind, title, minutes } = factsOf(task)}
            <tr>
              <td class="task-type">{kind}</td>
              <th scope="row"><a href={addressOfTask(task)} target="_blank">{title}</a></th>
              <td class="quiet number">{words.duration(minutes)}</td>
              <td class="quiet number">
                {#if task.points > 0}{words.pointCount(
                    task.points,
                  )}{:else if task.kind !== 'demo'}{words.optional}{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
      <div>
        {#if outcomes.length > 0}
          <h3>{words.outcomes}</h3>
          <ul>
            {#each outcomes as outcome, at (at)}<li>{outcome}</li>{/each}
          </ul>
        {/if}
        {#if hasNotes && week.notes}<h3>{words.notes}</h3>
          <p>{week.notes}</p>{/if}
      </div>
    </section>
  {/each}
</div>

<style>
  .syllabus {
    padding-bottom: 48px;
    overflow-wrap: anywhere;
  }
  header {
    display: none;
  }
  section {
    display: grid;
    grid-template-columns: 3fr 2fr;
    align-items: start;
    gap: 8px 32px;
    padding: 20px 0;
    border-bottom: 1px solid var(--hairline);
    font-size: 14px;
    break-inside: avoid;
  }
  .title {
    grid-column: 1 / -1;
  }
  p {
    white-space: pre-line;
  }
  h3 {
    margin: 0;
    color: var(--quiet);
    font-size: var(--type);
  }
  ul {
    margin: 0 0 8px;
    padding-left: 1.2em;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th {
    width: 100%;
    padding: 3px 8px;
    font-weight: inherit;
    text-align: left;
  }
  td {
    min-width: 64px;
    white-space: nowrap;
  }
  td:first-child {
    min-width: 76px;
  }
  .number {
    padding-left: 8px;
    text-align: right;
  }
  a {
    color: inherit;
    text-decoration-color: var(--rim);
    text-underline-offset: 3px;
  }
  @media screen and (--tablet) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  @media screen and (--phone) {
    tr {
      display: flex;
      flex-wrap: wrap;
      align-items: baseline;
      padding-bottom: 6px;
    }
    th {
      order: -1;
      padding: 0;
    }
  }
  @media print {
    header {
      display: block;
    }
    section {
      padding: 8px 0;
      font-size: 9pt;
    }
    h2 {
      font-size: 12pt;
    }
    a {
      text-decoration: none;
    }
  }
</style>
