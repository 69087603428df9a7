<script lang="ts">
  /** The verdict on a repair, and the answers to the review's four questions. */
  import type { RepairReview } from '../../../worker/for-lessons.ts';
  import type { Span } from '../../../worker/protocol.ts';
  import { toSpans } from '../../locales/describe-finding.ts';
  import { describeAnswers, describeVerdict } from '../../locales/describe-review.ts';
  import Button from '../../ui/Button.svelte';
  import RichText from '../lesson/text/RichText.svelte';
  import { reviewWords } from './messages.ts';

  interface Props {
    /** Undefined until it has been requested. */
    review: Promise<RepairReview> | undefined;
    textOf: (goal: string, edition: number) => readonly Span[] | undefined;
    onagain?: () => void;
  }

  let { review, textOf, onagain }: Props = $props();

  const FOLDED_LINES = 4;

  const words = $derived(reviewWords.current);
  let isUnfolded = $state(false);
</script>

{#snippet again()}
  {#if onagain}<Button variant="underlined" onclick={onagain}>{words.again}</Button>{/if}
{/snippet}

<div class="repair-review" role="group" aria-label={words.title} aria-live="polite">
  {#await review}<p class="quiet">{words.running}</p>
  {:then result}
    {#if result === undefined}<p class="quiet">{words.running}</p>
    {:else}
      <p class="summary {result.verdict}">{describeVerdict(result, words)}</p>
      {#each describeAnswers(result, words) as { question, answer, tone, lines } (question)}
        <p>{question} <b class={tone}>{answer}</b></p>
        {#if lines.length > 0}
          <ul>
            {#each isUnfolded ? lines : lines.slice(0, FOLDED_LINES) as line (line)}
              {@const goal = line.goal ? (textOf(line.goal, result.edition) ?? [line.goal]) : []}
              <li class:quiet={line.isHarmless}>
                <RichText spans={[...toSpans(line.text), ...goal]} />
              </li>
            {/each}
          </ul>
          {#if !isUnfolded && lines.length > FOLDED_LINES}
            <Button variant="underlined" onclick={() => (isUnfolded = true)}>
              {words.more(lines.length - FOLDED_LINES)}
            </Button>
          {/if}
        {/if}
      {/each}
      {@render again()}
    {/if}
  {:catch}
    <p class="quiet">{words.failed}</p>
    {@render again()}
  {/await}
</div>

<style>
  .repair-review {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: start;
    gap: 3px;
    padding: 8px 12px;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    font-size: var(--type);
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
  div.repair-review :is(p, ul, li) {
    margin: 0;
  }
  div.repair-review :global(code) {
    display: inline;
    white-space: normal;
  }
  ul {
    padding-left: 18px;
  }
  li:not(.quiet)::marker,
  .bad {
    color: var(--failed);
  }
  .summary {
    color: var(--warning);
    font-weight: 650;
  }
  .clean,
  .good {
    color: var(--ready);
  }
  .quiet,
  .neutral {
    color: var(--quiet);
  }
</style>
