<script lang="ts">
  /** The latest sentence of the narration. Without a new one, the command's line. */
  import { world } from '../../state/world.svelte.ts';
  import { plain } from '../../locales/phrases.ts';
  import { sentences } from '../../workspace/narration/sentences.ts';

  let { since, line, hasReason }: { since: number; line: string; hasReason: boolean } = $props();

  const activity = $derived.by(() => {
    void world.version;
    return world.model.story.at(-1);
  });
  const text = $derived.by(() => {
    if (!activity || activity.at < since) return undefined;
    const { what, why } = sentences.current[activity.did](activity);
    return hasReason && why ? `${plain(what)} · ${plain(why)}` : plain(what);
  });
</script>

{#if text}{text}{:else}<code>{line}</code>{/if}
