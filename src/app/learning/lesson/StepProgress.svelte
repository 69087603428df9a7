<script lang="ts">
  /** The lesson's progress, with one bar per step. The bar of an earlier step opens its text. */
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';
  import { solvedStepsOf } from '../../../worker/for-lessons.ts';

  let { canReread = false }: { canReread?: boolean } = $props();

  /** The index of the step that has begun, or -1. */
  const begun = $derived(lifecycle.isSettingUp ? -1 : lesson.stepIndex);
</script>

<ol>
  {#each lesson.steps as { id }, index (id)}
    {@const isHere = index === begun && !lesson.isAtEnd}
    {@const isSolved = lesson.view !== undefined && solvedStepsOf(lesson.view).includes(id)}
    {@const position = messages.current.stepOf(index + 1, lesson.steps.length)}
    {@const name = isSolved ? `${position}, ${messages.current.solved}` : position}
    <li class:solved={isSolved} class:here={isHere} aria-current={isHere ? 'step' : undefined}>
      {#if canReread && index <= begun && (!isHere || lesson.rereadIndex !== undefined)}
        <button
          class="segment"
          title={isHere ? position : messages.current.reread(index + 1)}
          aria-pressed={isHere ? undefined : lesson.rereadIndex === index}
          onclick={() =>
            (lesson.rereadIndex = isHere || lesson.rereadIndex === index ? undefined : index)}
        >
          <span class="unseen">{name}</span>
        </button>
      {:else}<span class="segment"><span class="unseen">{name}</span></span>{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    flex: 1;
    margin: 0 -2px;
    padding: 0;
    list-style: none;
  }
  li {
    position: relative;
    flex: 1;
  }
  .segment {
    display: flex;
    align-items: center;
    width: 100%;
    height: 24px;
    padding: 0 2px;
    outline-offset: -2px;
  }
  .segment::before {
    content: '';
    flex: 1;
    height: 5px;
    border-radius: 5px;
    background: linear-gradient(90deg, var(--accent) 50%, var(--hairline) 50%) no-repeat;
    background-size: 204% 100%;
    background-position: 100% 0;
    transition:
      background-position 500ms var(--ease),
      height 150ms var(--ease);
  }
  .here .segment::before {
    background-position: 50% 0;
  }
  .solved .segment::before {
    background-position: 0 0;
  }
  button.segment:is(:hover, [aria-pressed='true'])::before {
    height: 11px;
  }
</style>
