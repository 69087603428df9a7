<script lang="ts">
  /** A difficulty as one to three filled bars. */
  import type { Difficulty } from '../../../worker/protocol.ts';
  import { DIFFICULTIES } from './path.ts';

  let { difficulty }: { difficulty: Difficulty } = $props();
</script>

<svg viewBox="0 0 16 16" aria-hidden="true">
  {#each DIFFICULTIES as each, at (each)}
    <path
      d="M{3.5 + at * 4.5} 13v-{3 + at * 3.5}"
      stroke-width="2.4"
      opacity={at <= DIFFICULTIES.indexOf(difficulty) ? 1 : 0.25}
    />
  {/each}
</svg>
