<script lang="ts">
  /** The files that programs have opened. It shows the active terminal's, or else the newest. */
  import type { Snippet } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { shell } from '../console/console.svelte.ts';
  import AwaitedEditor from './AwaitedEditor.svelte';

  let { hasSchema = true, children }: { hasSchema?: boolean; children: Snippet } = $props();

  const files = $derived(lifecycle.isOpening && !lifecycle.snapshot ? [] : world.openFiles);
  const shown = $derived(shell.active.file ?? files.at(-1));
</script>

{#each files as file (`${file.machine} ${file.pid} ${file.openedAt}`)}
  <AwaitedEditor {file} {hasSchema} isShown={file === shown} {children} />
{/each}
