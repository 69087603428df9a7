<script lang="ts">
  /** Says that a stored session runs an earlier Kubernetes than the lesson, and offers the lesson's. */
  import { can } from '../../route/capabilities.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import { restore } from './restore.svelte.ts';

  const gap = $derived(lesson.versionGap);
  const canMove = $derived(!lesson.isSandbox && !lesson.isGraded && !lesson.isSolved && can.save);
</script>

{#if gap}
  <p class="version-note">
    {messages.current.versionGap(gap.session, gap.lesson)}
    {#if canMove}
      <Button
        variant="underlined"
        disabled={lifecycle.isInPast || lesson.isPreparing}
        onclick={() => void restore.ask()}
      >
        {messages.current.continueOn(gap.lesson)}
      </Button>
    {/if}
  </p>
{/if}

<style>
  p.version-note {
    color: var(--quiet);
    font-size: var(--type-small);
  }
</style>
