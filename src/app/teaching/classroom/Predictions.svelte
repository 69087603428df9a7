<script lang="ts">
  /** How the class answered each prediction of one lesson. */
  import type { BoardState } from '../../../lib/classroom.ts';
  import { allStepsOf } from '../../../worker/for-lessons.ts';
  import { shownOptions } from '../shown-options.ts';
  import { moduleOf, sentenceOf, stepWordsOf, titleOf } from './lesson-texts.svelte.ts';
  import { messages } from './messages.ts';

  let { board, onchoose }: { board: BoardState; onchoose: (lesson: string) => void } = $props();

  /** Off at first, so that a board on a projector does not give the answers away. */
  let showsOutcomes = $state(false);

  const words = $derived(messages.current);
  const lesson = $derived(board.lesson ?? '');

  /** The answered predictions, in the lesson's order. */
  const predictions = $derived.by(() => {
    const answered = new Set(board.counts.map(({ prediction }) => prediction));
    if (answered.size === 0) return [];
    const module = moduleOf(lesson);
    const steps = module && allStepsOf(module.lesson);
    // A step and its retired predecessor may share a prediction, which is listed once.
    const known = steps?.flatMap(({ id, predict }) =>
      predict && answered.delete(predict.id) ? [{ id: predict.id, step: id }] : [],
    );
    return (known ?? [...answered].map((id) => ({ id, step: '' }))).map(({ id, step }) => {
      const texts = stepWordsOf(lesson, step)?.predict;
      const counts = board.counts.filter(({ prediction }) => prediction === id);
      const all = texts
        ? shownOptions(texts)
        : counts.map(({ option }) => [option, [option]] as const);
      const options = all.map(([option, spans]) => {
        const { chosen = 0, cameTrue = 0 } = counts.find((one) => one.option === option) ?? {};
        return { option, text: sentenceOf(lesson, spans), chosen, cameTrue };
      });
      const total = options.reduce((sum, { chosen }) => sum + chosen, 0);
      const mostTrue = Math.max(1, ...options.map(({ cameTrue }) => cameTrue));
      return {
        id,
        question: sentenceOf(lesson, texts?.question ?? [id]),
        options,
        total,
        mostTrue,
      };
    });
  });
</script>

<section aria-labelledby="predictions">
  <header>
    <h2 id="predictions">{words.predictions}</h2>
    <label><input type="checkbox" bind:checked={showsOutcomes} /> {words.showOutcomes}</label>
  </header>
  {#if board.lessons.length > 0}
    <select
      aria-label={words.lesson}
      value={lesson}
      onchange={({ currentTarget }) => onchoose(currentTarget.value)}
    >
      {#each board.lessons as id (id)}<option value={id}>{titleOf(id)}</option>{/each}
    </select>
  {/if}
  {#each predictions as { id, question, options, total, mostTrue } (id)}
    <article>
      <h3>{question}</h3>
      <ul>
        {#each options as { option, text, chosen, cameTrue } (option)}
          <li style:--share="{(100 * chosen) / (total || 1)}%">
            <span>
              {text}
              {#if showsOutcomes && cameTrue === mostTrue}<em>✓ {words.happened}</em>{/if}
            </span>
            <b class="number">{chosen}</b>
          </li>
        {/each}
      </ul>
    </article>
  {:else}<p>{words.noPredictions}</p>{/each}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    color: var(--quiet);
  }
  article {
    padding: var(--s3);
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
    background: var(--paper);
  }
  h3,
  p,
  ul {
    margin: 0;
    padding: 0;
    font-size: inherit;
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding: 6px 0 8px;
    background: linear-gradient(90deg, var(--accent) var(--share), var(--hairline) 0) bottom / 100%
      5px no-repeat;
  }
  b {
    white-space: nowrap;
  }
  em {
    color: var(--ready);
    font-style: normal;
    font-weight: 600;
    white-space: nowrap;
  }
</style>
