<script lang="ts">
  /** Below the editor: kubectl's answer, the first error with its fix, and whether the file is saved. */
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import type { ApplyAnswer } from './apply.ts';
  import type { EditorFiles } from './files.svelte.ts';
  import type { Diagnostic } from './monaco.ts';
  import Problem from './Problem.svelte';
  import { editorState } from './editor-state.svelte.ts';

  let {
    files,
    answer,
    message,
    slip,
    ongo,
    onfix,
  }: {
    files: EditorFiles;
    answer: ApplyAnswer | undefined;
    message: string;
    slip: Diagnostic | undefined;
    ongo: (slip: Diagnostic) => void;
    /** Undefined if the error has no certain fix. */
    onfix: (() => void) | undefined;
  } = $props();

  const state = $derived.by(() => {
    if (files.isReadOnly) return messages.current.shownFile;
    if (files.isOutdated)
      return files.hasUnknownBase ? messages.current.earlierDraft : messages.current.fileChanged;
    // kubectl's answer implies that the file was saved.
    return (answer ? '' : message) || (files.isUnsaved ? messages.current.unsavedDraft : '');
  });

  $effect(() => {
    editorState.draft = files.isUnsaved && !files.isOutdated ? files.path : undefined;
    return () => (editorState.draft = undefined);
  });
  $effect(() => {
    editorState.path = files.path;
    return () => (editorState.path = undefined);
  });
</script>

<div class="status">
  <div>
    {#if answer}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre class="answer" class:error={answer.isError} tabindex="0">{answer.text}</pre>
    {/if}
  </div>
  {#if slip && files.text?.trim()}
    <Problem {slip} {ongo} {onfix} />
  {/if}
  <div class="state" class:outdated={files.isOutdated}>
    <span role="status">{state}</span>
    {#if files.isOutdated || (files.isUnsaved && files.onLaptop !== undefined)}
      <Button size="tiny" title={messages.current.revertHint} onclick={() => files.discard()}>
        {files.isOutdated ? messages.current.loadFile : messages.current.revert}
      </Button>
    {/if}
  </div>
</div>

<style>
  .status {
    flex: none;
    border-top: 1px solid var(--hairline);
    background: var(--paper);
    font-size: var(--type-small);
  }
  .answer {
    max-height: min(9.5em, 10vh);
    margin: 0;
    padding: 3px 11px;
    border-left: 3px solid var(--ready);
    background: color-mix(in srgb, var(--ready) 10%, transparent);
    font-size: 12px;
    line-height: 1.5;
    overflow: auto;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  .error {
    border-color: var(--failed);
    background: color-mix(in srgb, var(--failed) 10%, transparent);
  }
  .state {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    line-height: 18px;
    padding: 0 6px 0 14px;
    color: var(--quiet);
  }
  .state span:not(:empty) {
    padding-block: 2px;
  }
  .outdated {
    color: var(--warning);
  }
  .state > :global(.button) {
    font-size: inherit;
  }
</style>
