<script lang="ts">
  /** Draws a directory on a node, with its latest files. */
  import type { NodeDisk } from '../../../worker/protocol.ts';
  import { volumeMessages } from './volume-messages.ts';

  let { path, directory }: { path: string; directory: NodeDisk['directory'] } = $props();

  const words = $derived(volumeMessages.current);
  const FOLDER = 'M1 2.500h4l1 1.500h5v6H1z';
  const FILE = 'M2.500 1h4.500l2.500 2.500V11h-7zM7 1v2.500h2.500';
</script>

<div class="box" class:dashed={!directory}>
  <div class="entry">
    <svg viewBox="0 0 12 12"><path d={FOLDER} /></svg><span class="mono">{path}</span>
  </div>
  <div class="files">
    {#each directory?.files ?? [] as { name, lastLine } (name)}
      <div class="entry file">
        <svg viewBox="0 0 12 12"><path d={name.endsWith('/') ? FOLDER : FILE} /></svg>
        <b class="mono">{name}</b>
        <span class="text mono quiet cut" title={lastLine}>{lastLine}</span>
      </div>
    {:else}
      <div class="quiet">{directory ? words.noFiles : words.noDirectory}</div>
    {/each}
    {#if directory?.moreFiles}
      <div class="quiet small">{words.moreFiles(directory.moreFiles)}</div>
    {/if}
  </div>
</div>

<style>
  .entry {
    display: flex;
    align-items: center;
    gap: 0.4em;
    overflow-wrap: anywhere;
  }
  .files {
    margin-left: 0.45em;
    padding: 0.2em 0 0 0.9em;
    border-left: 1px solid var(--rim);
  }
  .text {
    flex: 1;
  }
  svg {
    flex: none;
    width: 1em;
    fill: none;
    stroke: var(--quiet);
    stroke-linejoin: round;
  }
</style>
