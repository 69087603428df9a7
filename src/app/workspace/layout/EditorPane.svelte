<script lang="ts">
  /** The editor's pane. The editor loads when it is first opened, and then keeps its state. */
  import { untrack } from 'svelte';
  import { world } from '../../state/world.svelte.ts';
  import { shell } from '../console/console.svelte.ts';
  import MaximiseButton from './MaximiseButton.svelte';
  import { panes } from './panes.svelte.ts';

  // `vim` and `kubectl edit` open their files here, and return to the console afterwards.
  const isAwaited = $derived(world.openFiles.length > 0);
  let before: { readonly isOpen: boolean; readonly isConsoleMaximised: boolean } | undefined;
  $effect(() => untrack(isAwaited ? startEditing : finishEditing));

  // Going back to a terminal shows its file again.
  const activePath = $derived(shell.active.file?.path);
  $effect(() => {
    if (activePath !== undefined) untrack(() => panes.reveal('editor'));
  });

  let wasOpened = $state(false);
  $effect(() => {
    if (panes.isEditorOpen && !isAwaited) wasOpened = true;
  });

  function startEditing(): void {
    before = { isOpen: panes.isEditorOpen, isConsoleMaximised: panes.maximised === 'console' };
    panes.openEditor({});
    if (before.isConsoleMaximised) panes.maximised = 'editor';
  }

  function finishEditing(): void {
    if (before === undefined) return;
    const isMaximised = panes.maximised === 'editor';
    if (!before.isOpen) panes.closeEditor();
    if (before.isConsoleMaximised && isMaximised) panes.maximised = 'console';
    before = undefined;
    panes.focusConsole();
  }

  function close(): void {
    panes.closeEditor();
    document.getElementById('toggle-editor')?.focus();
  }
</script>

{#if isAwaited}
  {#await import('../editor/AwaitedFiles.svelte') then { default: AwaitedFiles }}
    <AwaitedFiles><MaximiseButton pane="editor" /></AwaitedFiles>
  {/await}
{/if}
{#if wasOpened}
  {#await import('../editor/Editor.svelte') then { default: Editor }}
    <div hidden={isAwaited}>
      <Editor
        bind:request={panes.editorRequest}
        isVisible={panes.isShown('editor') && !isAwaited}
        isConsoleVisible={panes.isShown('console')}
        mayTakeFocus={() => panes.mayEditorTakeFocus()}
        onapplied={() => panes.showEffect()}
        onwaiting={() => panes.showOutput()}
        onclose={close}
      >
        <MaximiseButton pane="editor" />
      </Editor>
    </div>
  {/await}
{/if}
