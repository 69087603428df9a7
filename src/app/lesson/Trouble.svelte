<script lang="ts">
  /** What the lesson itself has let break in this step: whoever reads here would not see it elsewhere. */
  import { CHANCE } from '../words/story.ts';
  import { world } from '../state/world.svelte.ts';
  import { lesson } from './lesson.svelte.ts';
  import { reveal } from './reveal.ts';
  import { toldStory } from '../narration/story-told.ts';
  import StoryPhrase from '../narration/StoryPhrase.svelte';

  const latest = $derived.by(() => {
    void world.version;
    return toldStory().findLast(({ at, by }) => by === CHANCE && at >= lesson.begunAt);
  });
</script>

{#if latest}<p role="status" {@attach reveal}><StoryPhrase activity={latest} /></p>{/if}

<style>
  p {
    padding-left: 13px;
    border-left: 2px solid var(--failed);
  }
</style>
