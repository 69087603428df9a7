<script lang="ts">
  /** A note below a task that says where a working cluster put files. */
  import CodeText from '../../ui/CodeText.svelte';
  import Note from '../lesson/text/Note.svelte';
  import { messages } from './messages.ts';
  import { restore } from './restore.svelte.ts';

  const MAX_LISTED = 3;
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
