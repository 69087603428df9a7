<script lang="ts">
  /** Says that a stored session runs an earlier Kubernetes than the lesson, and offers the lesson's. */
  import { can } from '../../route/capabilities.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from './messages.ts';
  import { restore } from './restore.svelte.ts';

  const gap = $derived(lesson.versionGap);
  const canMove = $derived(!lesson.isSandbox && !lesson.isSolved && can.save);
</script>

{#if gap}
  <p class="version-note">
    {messages.current.versionGap(gap.session, gap.lesson)}
    {#if canMove}
      <button
        disabled={lifecycle.isInPast || lesson.isPreparing}
        onclick={() => void restore.ask()}
      >
        {messages.current.continueOn(gap.lesson)}
      </button>
    {/if}
  </p>
{/if}

<style>
  p.version-note {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  button {
    min-height: 24px;
    padding: 0;
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  button:disabled {
    opacity: 0.5;
  }
</style>
