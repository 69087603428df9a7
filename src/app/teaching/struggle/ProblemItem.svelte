<script lang="ts" generics="Work extends MarkedWork">
  /** One problem of a step: how many learners had it, and the replay of one of them. */
  import { sanitize } from '../../../worker/for-lessons.ts';
  import {
    type CountedProblem,
    describeProblem,
    type MarkedWork,
    type StepStruggle,
  } from '../../../worker/for-marks.ts';
  import type { StepWords } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import { struggleMessages } from './messages.ts';

  interface Props {
    counted: CountedProblem<Work>;
    step: StepStruggle<Work>['step'];
    stepWords: StepWords | undefined;
    onopen: (entry: Work, at: number | undefined) => void;
  }

  let { counted, step, stepWords, onopen }: Props = $props();

  let turn = $state(0);
  const words = $derived(struggleMessages.current);
  const { examples, problem } = $derived(counted);
  const { kind, question, text } = $derived(
    describeProblem(problem, step, stepWords, words.problems),
  );
  const example = $derived(examples[turn % examples.length]);
  const name = $derived(
    sanitize(example?.work.row.name ?? '') || sanitize(example?.work.row.file ?? ''),
  );
</script>

<li>
  <b>{words.learners(examples.length)}</b>
  <div>
    <span class="kind">{kind}</span>
    {text}
    {#if question}<small>{question}</small>{/if}
    {#if example?.line}<small><code>{example.line}</code></small>{/if}
  </div>
  <div class="replay">
    <span class="name" aria-live="polite">{name}</span>
    <Button
      variant="outlined"
      aria-label={words.replayOf(name, text)}
      onclick={() => example && onopen(example.work, example.at)}
    >
      {words.replay}
    </Button>
    <Button variant="underlined" disabled={examples.length < 2} onclick={() => (turn += 1)}>
      {words.nextLearner}
    </Button>
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 84px minmax(0, 1fr) auto;
    align-items: baseline;
    gap: 2px 10px;
    padding: 5px 10px;
    background: color-mix(in srgb, var(--ink) 4%, transparent);
    overflow-wrap: anywhere;
  }
  b,
  .kind {
    font-weight: 620;
  }
  .kind {
    margin-right: 4px;
  }
  small {
    display: block;
    font-size: var(--type-small);
  }
  small,
  .kind,
  .name {
    color: var(--quiet);
  }
  .replay {
    display: flex;
    align-items: baseline;
    gap: 8px;
    white-space: nowrap;
  }
  .replay > :global(.button:disabled) {
    visibility: hidden;
  }
  .name {
    max-width: 130px;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  @media (--tablet) {
    li {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
