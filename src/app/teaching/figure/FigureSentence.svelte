<script lang="ts">
  /** The latest sentence of the narration, for which the speed “explain” waits. */
  import { world } from '../../state/world.svelte.ts';
  import { plain } from '../../workspace/narration/phrases.ts';
  import { sentences } from '../../workspace/narration/sentences.ts';

  const activity = $derived.by(() => {
    void world.version;
    return world.model.story.at(-1);
  });
</script>

{#if activity}{plain(sentences.current[activity.did](activity).what)}{/if}
