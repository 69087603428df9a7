<script lang="ts">
  /** Warns a learner who hands in while their last command has not taken effect yet. */
  import { world } from '../../state/world.svelte.ts';
  import { hasStartingPods } from '../free-play/starting-pods.ts';
  import { messages } from '../lesson/messages.ts';

  const isUnsettled = $derived.by(() => {
    void world.version;
    const hasOpenGoal = world.lesson?.goals.some(({ isMet }) => !isMet) ?? false;
    return hasOpenGoal && hasStartingPods(world.model);
  });
</script>

{#if isUnsettled}<p role="status">{messages.current.handInUnsettled}</p>{/if}

<style>
  p {
    margin: 0;
    font-weight: 600;
  }
</style>
