<script lang="ts">
  /** The lesson's progress bar, with one segment per step. */
  import { world } from '../../state/world.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';
</script>

<ol>
  {#each lesson.steps as { id, solvedAt }, index (id)}
    {@const isHere = index === lesson.stepIndex && !lesson.isAtEnd}
    {@const isSolved = solvedAt !== undefined && !(isHere && world.lesson?.isShown)}
    <li class:solved={isSolved} class:here={isHere} aria-current={isHere ? 'step' : undefined}>
      <span class="unseen">
        {messages.current.stepOf(index + 1, lesson.steps.length)}{isSolved
          ? `, ${messages.current.solved}`
          : ''}
      </span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    gap: 4px;
    margin: 9px -28px 0 0;
    padding: 0;
    list-style: none;
  }
  :global(.page:not(.tall)) ol {
    flex: none;
    gap: 3px;
    /* Leaves room for the title. */
    max-width: 15vw;
    margin: 0;
  }
  :global(.page:not(.tall)) li {
    width: 11px;
  }
  li {
    position: relative;
    flex: 1;
    height: 4px;
    border-radius: 2px;
    background: linear-gradient(90deg, var(--accent) 50%, var(--hairline) 50%);
    background-size: 204% 100%;
    background-position: 100% 0;
    transition: background-position 500ms var(--ease);
  }
  .here {
    background-position: 50% 0;
  }
  .solved {
    background-position: 0 0;
  }
</style>
