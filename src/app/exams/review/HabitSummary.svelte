<script lang="ts">
  /** The habits in a whole exam, with their tasks and the points at stake. */
  import { type Exam, type ExamFile, habitKinds } from '../../../worker/for-lessons.ts';
  import LessonLink from '../../learning/practice/LessonLink.svelte';
  import { reviewMessages } from './messages.ts';

  let { exam, scores }: { exam: Exam; scores: ExamFile['scores'] } = $props();

  const words = $derived(reviewMessages.current);
  const found = $derived(
    exam.tasks.flatMap(({ id }, index) =>
      (scores[id]?.habits ?? []).map(({ is, points }) => ({ is, points, number: index + 1 })),
    ),
  );
</script>

{#if found.length > 0}
  <h2>{words.habitsTitle}</h2>
  <p>{words.habitsAbout}</p>
  <ul>
    {#each habitKinds as kind (kind)}
      {@const own = found.filter(({ is }) => is === kind)}
      {#if own.length > 0}
        <li>
          <b>{words.habits[kind].title}</b> · {words.inTasks(own.map(({ number }) => number))} ·
          {words.habits[kind].cost(own.reduce((sum, { points }) => sum + points, 0))}
          {#if kind === 'ordinaryEditor'}<LessonLink
              id="edit-yaml-with-vim"
              label={words.lesson}
            />{/if}
        </li>
      {/if}
    {/each}
  </ul>
{/if}

<style>
  p {
    color: var(--quiet);
    font-size: 14px;
  }
  ul {
    display: grid;
    gap: 4px;
    margin: 8px 0 32px;
    padding-left: 1.35em;
  }
  b {
    font-weight: 620;
  }
</style>
