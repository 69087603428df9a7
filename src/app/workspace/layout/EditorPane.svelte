<script lang="ts">
  /** The editor's pane. The editor loads when it is first opened, and then keeps its state. */
  import { untrack } from 'svelte';
  import { world } from '../../state/world.svelte.ts';
  import MaximiseButton from './MaximiseButton.svelte';
  import { panes } from './panes.svelte.ts';

  let wasOpened = $state(false);
  $effect(() => {
    if (panes.isEditorOpen) wasOpened = true;
  });

  // `kubectl edit` opens its file here, and returns to the console afterwards.
  const isAwaited = $derived(world.openFiles.length > 0);
  let before: { readonly isOpen: boolean } | undefined;
  $effect(() => untrack(isAwaited ? startEditing : finishEditing));

  function startEditing(): void {
    before = { isOpen: panes.isEditorOpen };
    panes.openEditor({});
  }

  function finishEditing(): void {
    if (before === undefined) return;
    if (!before.isOpen) panes.closeEditor();
    before = undefined;
    panes.focusConsole();
  }

  function close(): void {
    panes.closeEditor();
    document.getElementById('toggle-editor')?.focus();
  }
</script>

{#if wasOpened}
  {#await import('../editor/Editor.svelte') then { default: Editor }}
    <Editor
      bind:request={panes.editorRequest}
      isVisible={panes.isShown('editor')}
      onapplied={() => panes.showEffect()}
      onclose={close}
    >
      <MaximiseButton pane="editor" />
    </Editor>
  {/await}
{/if}
