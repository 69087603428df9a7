<script lang="ts">
  /** The end of a graded assignment: the points, what earned none, and the button for handing in. */
  import { gradeKey, type Grade } from '../../../lib/grade.ts';
  import { gradedItemsOf } from '../../../worker/for-lessons.ts';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { openHandIn } from '../progress/open-hand-in.ts';
  import { restartLesson } from '../progress/resets.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';
  import PlanNext from './PlanNext.svelte';
  import Blocks from './text/Blocks.svelte';
  import RichText from './text/RichText.svelte';
  import ScrollingText from './text/ScrollingText.svelte';

  let { grade, onact }: { grade: Grade; onact: (action: Action) => void } = $props();
  let heading: HTMLElement;

  const words = $derived(messages.current.graded);
  const missed = $derived(
    (lesson.module ? gradedItemsOf(lesson.module.lesson) : []).filter(
      ({ step, goal, points }) => points > 0 && !grade.earned.includes(gradeKey(step, goal)),
    ),
  );
  $effect(() => {
    if (lesson.rereadIndex === undefined) heading.focus();
  });
</script>

<ScrollingText isReadAloud>
  <h3 class="result" tabindex="-1" bind:this={heading}>
    {words.result(grade.points, grade.maxPoints)}
  </h3>
  {#if missed.length > 0}
    <p>{words.missed}</p>
    <ul>
      {#each missed as { step, goal, points } (gradeKey(step, goal))}
        {@const texts = lesson.words?.steps[step]}
        <li>
          <RichText spans={texts?.goals[goal] ?? texts?.questions?.[goal]?.question ?? [goal]} />
          <small>({words.points(points)})</small>
        </li>
      {/each}
    </ul>
    <p>{words.bestCounts}</p>
  {/if}
  <Blocks blocks={lesson.words?.end ?? []} {onact} />
  <Blocks blocks={lesson.words?.recap?.blocks ?? []} {onact} />
  <div class="others" data-unspoken>
    <Button onclick={() => (lesson.isAtEnd = false)}>{words.back}</Button>
    <Button onclick={() => void restartLesson()}>{messages.current.anew}</Button>
  </div>
</ScrollingText>
{#if lesson.plan}<div class="foot"><PlanNext /></div>
{:else if can.handIn}
  <div class="foot">
    <Button variant="strong" size="big" onclick={() => void openHandIn()}>
      {messages.current.handIn}
    </Button>
  </div>
{/if}

<style>
  h3.result {
    margin: 0;
    color: var(--ink);
    font-size: 16px;
    font-weight: 700;
    outline: none;
  }
  ul {
    margin: 0;
    padding-left: 20px;
  }
  small {
    color: var(--quiet);
    white-space: nowrap;
  }
  .others {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    margin: 0 -8px;
  }
  .foot > :global(.big) {
    flex: 1;
  }
</style>
