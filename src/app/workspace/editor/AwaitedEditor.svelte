<script lang="ts">
  /** The frame around a file that a program has opened: its name, buttons, notes and the way out. */
  import { type Snippet, untrack } from 'svelte';
  import type { OpenFile } from '../../../worker/protocol.ts';
  import CodeText from '../../ui/CodeText.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { unsavedEditors } from '../console/close-guard.ts';
  import Button from '../../ui/Button.svelte';
  import { guide } from '../guide.ts';
  import { AwaitedFile } from './awaited-file.svelte.ts';
  import AwaitedText from './AwaitedText.svelte';
  import FileNameField from './FileNameField.svelte';
  import { messages } from './messages.ts';
  import { typeAheadOf } from './type-ahead.ts';

  let {
    file,
    hasSchema,
    isShown,
    children,
  }: {
    file: OpenFile;
    /** Whether manifests are completed, and their errors explained. */
    hasSchema: boolean;
    isShown: boolean;
    /** Further buttons for the toolbar. */
    children: Snippet;
  } = $props();

  const awaited = untrack(() => new AwaitedFile(file));
  let isInserting = $state(false);
  let isNaming = $state(false);
  let error = $state<string>();

  const words = $derived(messages.current);
  const note = $derived.by(() => {
    if (error !== undefined) return words.notWritten(error);
    if (awaited.isRestored) return words.restored;
    const { machine, path, problem } = file;
    // In an exam, noticing that sudo is missing is part of the task.
    if (problem !== undefined && (!guide.current.hasPlainVim || problem === 'directory'))
      return words.problems[problem];
    const editors = world.openFiles.filter(
      (each) => each.machine === machine && each.path === path,
    );
    return editors.length > 1 ? words.openTwice : undefined;
  });

  $effect(() => {
    void file;
    untrack(() => awaited.update(file));
  });

  $effect(() => {
    void world.resets;
    awaited.cancelRequest();
  });

  $effect(() => {
    if (awaited.isModified && awaited.keys !== 'ordinary') unsavedEditors.add(awaited);
    return () => unsavedEditors.delete(awaited);
  });

  /** Goes on to the program's next file, or ends it. */
  function close(): void {
    const { names, index } = awaited.forKeyMode;
    const next = names[index + 1];
    if (next === undefined) awaited.quit();
    else awaited.open(next);
  }

  async function saveAndClose(path = file.name): Promise<void> {
    isNaming = !path;
    if (!path || awaited.text === undefined || awaited.isBusy) return;
    error = await awaited.write({ path });
    if (error === undefined) close();
  }
</script>

<section
  class="editor awaited"
  data-mirror="left"
  aria-label={i18n.current.editor}
  hidden={!isShown}
>
  <div class="row">
    {#if isNaming}
      <FileNameField
        onname={(name) => void saveAndClose(name)}
        oncancel={() => (isNaming = false)}
      />
    {:else}
      <code class="path" title="{file.machine}:{file.path}">
        <bdi>
          {file.name ?? words.noName}{#if awaited.isModified}<span title={words.unsaved}>
              &nbsp;•
            </span>{/if}
        </bdi>
      </code>
    {/if}
    {#if awaited.keys !== 'ordinary' && !guide.current.hasPlainVim}
      <Button onclick={() => (awaited.keys = 'ordinary')}>{words.useOrdinary}</Button>
    {/if}
    <span class="ways-out">
      {#if awaited.keys === 'vim'}
        <Button
          class="escape"
          onmousedown={(event) => event.preventDefault()}
          onclick={() => typeAheadOf(file.terminal).add({ key: 'Escape' })}
        >
          Esc
        </Button>
      {/if}
      <Button onclick={close}>{words.closeUnsaved}</Button>
      {#if !file.isViewOnly || awaited.isModified}
        <Button variant="strong" onclick={() => void saveAndClose()}>{words.saveAndClose}</Button>
      {/if}
      {@render children()}
    </span>
  </div>
  <div role="status">
    {#if note !== undefined}
      <p class="note">
        <span><CodeText text={note} /></span>
        {#if error !== undefined}
          <Button size="tiny" onclick={() => (isNaming = true)}>{words.saveAs}</Button>
        {:else if awaited.isRestored}
          <Button size="tiny" onclick={() => awaited.open()}>{words.discardRestored}</Button>
        {/if}
      </p>
    {/if}
  </div>
  {#key awaited.keys}
    <AwaitedText
      {awaited}
      {hasSchema}
      oninserting={(is) => (isInserting = is)}
      onsave={() => void saveAndClose()}
    />
  {/key}
  <p class="hint">
    <CodeText
      text={words.hints[awaited.keys === 'vim' && isInserting ? 'inserting' : awaited.keys]}
    />
    <span class="unseen">{words.leave}</span>
  </p>
</section>

<style>
  .editor:not([hidden]) {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    background: var(--paper);
  }
  .row,
  .ways-out,
  .note {
    display: flex;
    align-items: center;
  }
  .row {
    flex-wrap: wrap;
    justify-content: end;
    padding: 1px 4px 1px 6px;
    border-bottom: 1px solid var(--hairline);
  }
  :is(.row, .note) :global(.button) {
    flex: none;
    padding-inline: 6px;
  }
  .ways-out > :global(.strong) {
    height: 26px;
    margin-inline: 4px;
    padding-inline: 9px;
  }
  @media not all and (any-pointer: coarse) {
    .ways-out > :global(.escape) {
      display: none;
    }
  }
  /* A long path loses its start. */
  .path {
    flex: 1 1 80px;
    min-width: 0;
    padding: 0 6px;
    overflow: hidden;
    direction: rtl;
    text-align: left;
    text-overflow: ellipsis;
    white-space: nowrap;
    font: 12px/28px var(--mono);
    color: var(--ink);
  }
  p {
    margin: 0;
    padding: 2px 6px 2px 12px;
    font-size: var(--type-small);
    line-height: 18px;
  }
  .note {
    justify-content: space-between;
    background: color-mix(in srgb, var(--warning) 14%, transparent);
  }
  .note > :global(.button) {
    font-size: inherit;
    text-decoration: underline;
  }
  .hint {
    border-top: 1px solid var(--hairline);
    color: var(--quiet);
  }
  .hint :global(code) {
    color: var(--ink);
    font-weight: 600;
  }
</style>
