<script lang="ts">
  /** Notes below a task: a deleted object that the step needs, and where a working cluster put files. */
  import { world } from '../../state/world.svelte.ts';
  import CodeText from '../../ui/CodeText.svelte';
  import { help } from '../diagnosis/help.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import Note from '../lesson/text/Note.svelte';
  import { messages } from './messages.ts';
  import { missingObject } from './missing-object.svelte.ts';
  import { fetchSolutions, restore } from './restore.svelte.ts';

  const MAX_LISTED = 3;

  const hasDeleted = $derived(world.lesson?.deleted !== undefined);
  $effect(() => {
    if (hasDeleted) void fetchSolutions().then((found) => (missingObject.solutions = found));
    return () => (missingObject.solutions = undefined);
  });

  const missing = $derived(missingObject.current);
  /** A step may need an object without naming it, so a requested diagnosis mentions any deletion. */
  const deleted = $derived(
    world.lesson?.deleted?.findLast(({ step }) => step === world.lesson?.step),
  );
</script>

{#if restore.copies.length > 0}
  <Note kind="hint" title={messages.current.files}>
    {#each restore.copies.slice(0, MAX_LISTED) as { path, copy, of } (copy)}
      <p><CodeText text={messages.current.copyOf[of](path, copy)} /></p>
    {/each}
    {#if restore.copies.length > MAX_LISTED}
      <p><CodeText text={messages.current.moreCopies(restore.copies.length - MAX_LISTED)} /></p>
    {/if}
  </Note>
{/if}
{#if missing}
  <Note kind="advice">
    <p><CodeText text={messages.current.missing(missing.kind, missing.name)} /></p>
  </Note>
{:else if deleted && lesson.diagnoses.length > 0 && help.hasJustAsked}
  <Note kind="advice">
    <p><CodeText text={messages.current.deleted(deleted.kind, deleted.name)} /></p>
  </Note>
{/if}
