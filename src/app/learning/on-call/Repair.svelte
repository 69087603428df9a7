<script lang="ts">
  /** The commands and files of a cause's repair. */
  import { actionText, type IncidentCause } from '../../../worker/for-lessons.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import Listing from '../lesson/text/Listing.svelte';

  let { actions }: { actions: IncidentCause['repair'] } = $props();
</script>

{#each actions as action, index (index)}
  {@const text = lesson.fillNames(actionText(action))}
  {#if 'write' in action}<Listing listing={`# ${action.write}\n${text}`} language="yaml" />
  {:else if text !== ''}<Listing listing={text} language="sh" />{/if}
{/each}
