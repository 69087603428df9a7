<script lang="ts">
  /** A task's console, the editor while a program waits for a file, and in practice mode the cluster view. */
  import { flushSync, onMount, tick } from 'svelte';
  import { selection } from '../../state/selection.svelte.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import KeyHandler from '../../workspace/layout/KeyHandler.svelte';
  import ConsolePane from '../../workspace/layout/ConsolePane.svelte';
  import MainPane from '../../workspace/layout/MainPane.svelte';
  import MaximiseButton from '../../workspace/layout/MaximiseButton.svelte';
  import type { Pane } from '../../workspace/layout/pane-areas.ts';
  import { world } from '../../state/world.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { isSelecting } from '../../ui/focus.ts';
  import { messages } from './messages.ts';

  let { canShowView, hasView = $bindable() }: { canShowView: boolean; hasView: boolean } = $props();

  let view = $state<'nodes' | 'application'>('nodes');
  /** The editor loads with the first file, and then stays. */
  let hasEditor = $state(false);
  const isEditing = $derived(world.openFiles.length > 0);

  onMount(() => {
    // On a touch screen, the keyboard would cover the task.
    const isTouch = matchMedia('(pointer: coarse)').matches;
    if (!isEditing && !isTouch && !isSelecting()) shell.active.focus();
  });
  $effect(() => {
    if (isEditing) hasEditor = true;
    else if (hasEditor) void tick().then(() => shell.view?.focus());
  });

  const layout = $state<{ maximised: Pane | undefined }>({ maximised: undefined });
  /** The pane above the console. Without one, the console has all the room already. */
  const upper = $derived.by((): Pane | undefined => {
    if (isEditing) return 'editor';
    return canShowView && hasView ? 'main' : undefined;
  });
  const isMaximised = $derived(upper !== undefined && layout.maximised === upper);

  function showConsole(): void {
    if (isMaximised) flushSync(() => (layout.maximised = undefined));
    shell.view?.focus();
  }
</script>

<KeyHandler
  onescape={() => selection.select(undefined)}
  onmaximise={() => (layout.maximised = isMaximised ? undefined : upper)}
  ontype={showConsole}
/>

<div class="workspace">
  {#if canShowView && !isEditing}
    <div class="head">
      <Button aria-pressed={hasView} onclick={() => (hasView = !hasView)}>
        {messages.current.clusterView}
      </Button>
      {#if hasView}
        {#each ['nodes', 'application'] as const as each (each)}
          <Button aria-pressed={view === each} onclick={() => (view = each)}>
            {i18n.current.views[each]}
          </Button>
        {/each}
        <MaximiseButton pane="main" {layout} />
      {/if}
    </div>
    {#if hasView}<div class="pane" id="pane-main" data-pane="main"><MainPane {view} /></div>{/if}
  {/if}
  {#if hasEditor}
    <div class="pane" data-pane="editor" hidden={!isEditing}>
      {#await import('../../workspace/editor/AwaitedFiles.svelte') then { default: AwaitedFiles }}
        <AwaitedFiles hasSchema={false}>
          <MaximiseButton pane="editor" {layout} />
        </AwaitedFiles>
      {/await}
    </div>
  {/if}
  <div
    class="pane"
    data-pane="console"
    class:editing={shell.active.file !== undefined}
    hidden={isMaximised}
  >
    <ConsolePane onopen={() => undefined} />
  </div>
</div>

<style>
  .workspace {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .head {
    display: flex;
    flex: none;
    gap: 4px;
    padding: 2px var(--s2);
    background: var(--paper);
  }
  .head > :global(:first-child) {
    margin-right: auto;
  }
  .pane {
    position: relative;
    flex: 4;
    min-height: 0;
    border-top: 1px solid var(--hairline);
    font-size: var(--type);
  }
  [data-pane='console'] {
    flex: 3.1;
  }
  .editing {
    flex: 0 0 100px;
  }
  @media (--phone), (max-height: 500px) {
    .editing {
      display: none;
    }
  }
</style>
