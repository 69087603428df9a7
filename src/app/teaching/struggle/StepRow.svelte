<script lang="ts" generics="Work extends MarkedWork">
  /** One step's counts, and below them its most common problems. */
  import { type MarkedWork, stepSentence, type StepStruggle } from '../../../worker/for-marks.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { stepLabel, struggleMessages } from './messages.ts';
  import ProblemItem from './ProblemItem.svelte';

  interface Props {
    id: string;
    step: StepStruggle<Work>;
    /** The number of learners who handed in the lesson. */
    learners: number;
    isOpen: boolean;
    ontoggle: () => void;
    onopen: (entry: Work, at: number | undefined) => void;
  }

  let { id, step, learners, isOpen, ontoggle, onopen }: Props = $props();

  const FOLDED_PROBLEMS = 6;

  let isUnfolded = $state(false);
  const words = $derived(struggleMessages.current);
  const { reached, solved, helped, unrecorded, mistaken, struggled, problems } = $derived(step);
  const stepWords = $derived(step.words[i18n.lessonLanguage]);
  const shown = $derived(isUnfolded ? problems : problems.slice(0, FOLDED_PROBLEMS));
  const parts = $derived({
    unsolved: reached - solved,
    helped: struggled - (reached - solved),
    solved: reached - struggled,
  });
</script>

<tbody>
  <tr>
    <th scope="row">
      <button {id} aria-expanded={isOpen} onclick={ontoggle}>
        <b>{stepLabel(step)}</b>
        {stepSentence(step.step, stepWords)}
      </button>
    </th>
    <td class="chart" aria-hidden="true">
      <span class="bar">
        {#each Object.entries(parts) as [part, count] (part)}
          <i class={part} style:width="{(100 * count) / learners}%"></i>
        {/each}
      </span>
    </td>
    <td>{reached}</td>
    <td class:short={solved < reached}>{solved}</td>
    <td class:some={helped > 0}>
      {step.isTask || (unrecorded > 0 && unrecorded === reached) ? '–' : helped}
      {#if unrecorded > 0}<small>{words.unrecorded(unrecorded)}</small>{/if}
    </td>
    <td>{step.isTask ? '–' : mistaken}</td>
  </tr>
  {#if isOpen}
    <tr>
      <td class="problems" colspan="6">
        {#if problems.length === 0}<p>{words.noProblems}</p>{/if}
        <ul>
          {#each shown as counted (JSON.stringify(counted.problem))}
            <ProblemItem {counted} step={step.step} {stepWords} {onopen} />
          {/each}
        </ul>
        {#if shown.length < problems.length}
          <Button variant="underlined" onclick={() => (isUnfolded = true)}>
            {words.more(problems.length - shown.length)}
          </Button>
        {/if}
      </td>
    </tr>
  {/if}
</tbody>

<style>
  tbody {
    border-bottom: 1px solid var(--hairline);
  }
  th {
    padding: 0;
    font-weight: inherit;
  }
  th button {
    position: relative;
    width: 100%;
    padding: 8px 8px 8px 22px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  th button::before {
    content: '';
    position: absolute;
    top: 14px;
    left: 6px;
    width: 6px;
    height: 6px;
    border: solid var(--accent);
    border-width: 0 2px 2px 0;
    rotate: -45deg;
  }
  th button[aria-expanded='true']::before {
    rotate: 45deg;
  }
  b {
    margin-right: 4px;
    color: var(--accent);
    font-weight: 620;
  }
  th button:hover b {
    text-decoration: underline;
  }
  td {
    padding: 8px;
    font-variant-numeric: tabular-nums;
    text-align: right;
  }
  .short {
    color: var(--failed);
    font-weight: 650;
  }
  .some {
    color: var(--warning);
    font-weight: 650;
  }
  small {
    display: block;
    font-size: var(--type-small);
    font-weight: 400;
  }
  small,
  p {
    margin: 0;
    color: var(--quiet);
  }
  .bar {
    display: flex;
    height: 10px;
    border-radius: 3px;
    background: var(--hairline);
    overflow: hidden;
  }
  .problems {
    padding: 0 0 10px 22px;
    text-align: left;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  @media (--tablet) {
    td {
      padding-inline: 2px;
    }
    .chart {
      padding: 0;
    }
    .problems {
      padding-inline: 0;
    }
  }
</style>
