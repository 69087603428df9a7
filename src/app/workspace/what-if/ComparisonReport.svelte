<script lang="ts">
  /** Two branches' charts on equal scales, beside their different inputs and objects. */
  import type { BranchComparison, InputNote } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import { guide } from '../guide.ts';
  import BeforeAndAfter from '../picture/BeforeAndAfter.svelte';
  import BranchChart from './BranchChart.svelte';
  import FieldDifferences from './FieldDifferences.svelte';
  import InputDifferences from './InputDifferences.svelte';
  import { isNotApplied, isOverwrite, letterOf, secondsOf } from './labels.ts';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  let { comparison }: { comparison: BranchComparison } = $props();

  const words = $derived(messages.current);
  const { branches, inputs, fields, lanes } = $derived(comparison);
  const [a, b] = $derived(branches);
  const chartCount = $derived(branches.filter(({ buckets }) => buckets.length > 0).length);
  const unfinished = $derived(
    branches.flatMap(({ isFinal }, side) => (isFinal ? [] : letterOf(side))),
  );
  const verdict = $derived(unfinished.length > 0 ? words.verdictSoFar : words.verdict);

  const inputsWith = (test: (note: InputNote) => boolean): number =>
    inputs.filter(({ notes }) => notes.some(test)).length;

  async function tryAnother(): Promise<void> {
    await whatIf.switchTo(a.id);
    whatIf.open('moments');
  }
</script>

<p class="verdict">
  {#if chartCount === 2}<b>{verdict(a.total.failed, b.total.failed)}</b>{/if}
  {#if unfinished.length > 0}<span>{words.notFinal(unfinished)}</span>{/if}
  {#if inputsWith(isNotApplied) > 0}<span>{words.notApplied(inputsWith(isNotApplied))}</span>{/if}
  {#if inputsWith(isOverwrite) > 0}<span>{words.overwritten}</span>{/if}
  {#if !whatIf.isSettled}<span>{words.notSettled}</span>{/if}
</p>
<div class="columns">
  <div class="charts">
    <BranchChart {comparison} side={0} />
    <BranchChart {comparison} side={1} />
    <p class="aside">
      {#if chartCount === 0}{words.noVisitors}
      {:else}
        {words.span(secondsOf(a.until - a.from))}
        {#if b.from > a.from}{words.shifted(secondsOf(b.from - a.from))}{/if}
      {/if}
    </p>
    {#each branches as { failedEarlier, extendedMs }, side (side)}
      {#if failedEarlier > 0}<p class="aside">
          {words.failedEarlier(letterOf(side), failedEarlier)}
        </p>{/if}
      {#if secondsOf(extendedMs) > 0}<p class="aside">
          {words.extended(letterOf(side), secondsOf(extendedMs))}
        </p>{/if}
    {/each}
    <!-- Their gaps name the settings that a challenge asks the learner to find. -->
    {#if lanes.length > 0 && !guide.current.hidesCauses}
      <h3>{words.inTime}</h3>
      <BeforeAndAfter
        title={words.inTime}
        runs={lanes}
        labels={[0, 1].map((side) => words.branch(letterOf(side)))}
      />
    {/if}
  </div>
  <div class="differences">
    <FieldDifferences {fields} />
    <InputDifferences {inputs} />
    <Button onclick={() => void tryAnother()}>{words.tryAnother}</Button>
  </div>
</div>

<style>
  .verdict {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s4);
    margin: 0;
  }
  b {
    font-size: 18px;
    text-wrap: balance;
  }
  span {
    color: var(--warning);
    font-weight: 600;
  }
  .columns {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s6);
  }
  .charts {
    flex: 3 1 480px;
    min-width: 0;
  }
  .differences {
    flex: 1 1 340px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .columns :global(.button) {
    border: 1px solid var(--hairline);
    color: var(--ink);
  }
  .differences > :global(.button) {
    margin-top: var(--s3);
  }
</style>
