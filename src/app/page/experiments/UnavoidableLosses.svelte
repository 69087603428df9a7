<script lang="ts">
  /** The losses that are no findings, each with its moment. */
  import type { Moment, TestReport } from '../../../lib/experiments/report.ts';
  import type { ReportText } from '../../locales/describe-test-report.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { messages } from '../../workspace/experiments/messages.ts';
  import { reportActions } from './report-actions.svelte.ts';
  import { reportWords } from './report-words.ts';

  let { report, text }: { report: TestReport; text: ReportText } = $props();

  function show(moment: Moment): void {
    const found = report.unavoidable.find((each) => each.moment === moment);
    if (found) void reportActions.show(found.experiment, moment, found.loss);
  }
</script>

<h3>{reportWords.current.labels.unavoidable}</h3>
{#each text.unavoidable as { why, losses }, index (index)}
  <p><CodeText text={why} /></p>
  <ul>
    {#each losses as loss, number (number)}
      <li>
        <CodeText text={loss.text} />
        <Button variant="underlined" onclick={() => show(loss.moment)}>
          {messages.current.showMoment}
        </Button>
      </li>
    {/each}
  </ul>
{/each}

<style>
  li:last-child {
    margin-bottom: var(--s4);
  }
</style>
