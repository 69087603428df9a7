<script lang="ts">
  /** Shows the last fault that the lesson injected in this step, so that the learner notices it. */
  import { SCRIPTED_FAULT_USER } from '../../locales/phrases.ts';
  import { world } from '../../state/world.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import Note from './text/Note.svelte';
  import { visibleNarration } from './visible-narration.ts';
  import SentenceText from '../../workspace/narration/SentenceText.svelte';

  const latest = $derived.by(() => {
    void world.version;
    return visibleNarration().findLast(
      ({ at, by }) => by === SCRIPTED_FAULT_USER && at >= lesson.begunAt,
    );
  });
</script>

{#if latest}
  {#key latest.at}<Note kind="trouble">
      <p role="status"><SentenceText activity={latest} /></p>
    </Note>{/key}
{/if}
