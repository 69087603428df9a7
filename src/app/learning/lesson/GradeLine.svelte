<script lang="ts">
  /** The learner's points in a graded assignment. */
  import type { Grade } from '../../../lib/grade.ts';
  import { messages } from './messages.ts';

  let { grade }: { grade: Grade } = $props();
  const words = $derived(messages.current.graded);
</script>

<p class="grade" role="status">
  <span>{words.kind}</span>
  <b class="number">{words.pointsOf(grade.points, grade.maxPoints)}</b>
</p>

<style>
  p.grade {
    display: flex;
    flex: none;
    justify-content: space-between;
    gap: var(--s2);
    margin: 0;
    padding: 3px var(--inset);
    background: color-mix(in srgb, var(--accent) 9%, transparent);
    font-size: var(--type-small);
  }
  b {
    font-weight: 640;
  }
  :global(.keyboard) p.grade {
    display: none;
  }
</style>
