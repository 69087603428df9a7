<script lang="ts">
  /** The latest sentence of the narration, for which the speed “explain” waits. Without a new one, the command's line. */
  import { world } from '../../state/world.svelte.ts';
  import { plain } from '../../locales/phrases.ts';
  import { sentences } from '../../workspace/narration/sentences.ts';

  let { since, line }: { since: number; line: string } = $props();

  const activity = $derived.by(() => {
    void world.version;
    return world.model.story.at(-1);
  });
</script>

{#if activity && activity.at >= since}{plain(
    sentences.current[activity.did](activity).what,
  )}{:else}<code>{line}</code>{/if}
