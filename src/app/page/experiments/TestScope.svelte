<script lang="ts">
  /** The parts of the application that a test has covered and left out, or its obstacle. */
  import {
    type ExperimentResult,
    experimentKinds,
    type TestReport,
  } from '../../../lib/experiments/report.ts';
  import type { ListText, ReportText } from '../../locales/describe-test-report.ts';
  import CodeText from '../../ui/CodeText.svelte';
  import { messages } from '../../workspace/experiments/messages.ts';
  import { reportWords } from './report-words.ts';

  let { report, text }: { report: TestReport; text: ReportText } = $props();

  const words = $derived(messages.current);
  const rows = $derived(
    experimentKinds
      .map((kind) => ({
        kind,
        results: report.results.filter(({ experiment }) => experiment.kind === kind),
      }))
      .filter(({ results }) => results.length > 0),
  );

  const targetsOf = (results: readonly ExperimentResult[]): string =>
    results
      .flatMap(({ experiment }) => experiment.target || [])
      .join(reportWords.current.separator);
</script>

{#snippet list({ text: sentence, items }: ListText)}
  <p><CodeText text={sentence} /></p>
  {#if items.length > 0}
    <ul>
      {#each items as item, index (index)}<li><CodeText text={item} /></li>{/each}
    </ul>
  {/if}
{/snippet}

{#if text.obstacle}{@render list(text.obstacle)}
{:else}
  <h3>{reportWords.current.labels.scope}</h3>
  {#if rows.length > 0}
    <table>
      <tbody>
        {#each rows as { kind, results } (kind)}
          {@const passed = results.filter(({ findings }) => findings.length === 0)}
          <tr>
            <th scope="row">{words.kinds[kind].name}</th>
            <td class:failed={passed.length < results.length}>
              {words.passed(passed.length, results.length)}
            </td>
            <td class="aside">{targetsOf(passed)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if text.leftOut}{@render list(text.leftOut)}{/if}
  {#each text.scope as sentence, index (index)}<p><CodeText text={sentence} /></p>{/each}
{/if}

<style>
  table {
    width: 100%;
    margin-bottom: var(--s3);
    border-collapse: collapse;
  }
  th,
  td {
    padding: var(--s1) var(--s3) var(--s1) 0;
    border-bottom: 1px solid var(--hairline);
    text-align: left;
    vertical-align: baseline;
    white-space: nowrap;
  }
  th {
    font-weight: 600;
  }
  td.aside {
    width: 100%;
    overflow-wrap: anywhere;
    white-space: normal;
  }
  .failed {
    color: var(--failed);
  }
</style>
