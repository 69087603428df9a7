<script lang="ts">
  /** A task's console, the editor while a program waits for a file, and in practice mode the cluster view. */
  import { tick } from 'svelte';
  import ClusterView from '../../workspace/cluster-view/ClusterView.svelte';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import TerminalConsole from '../../workspace/console/TerminalConsole.svelte';
  import KeyHandler from '../../workspace/layout/KeyHandler.svelte';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { messages } from './messages.ts';

  let { canShowView, hasView = $bindable() }: { canShowView: boolean; hasView: boolean } = $props();

  const noop = (): void => undefined;

  let plainButton: HTMLElement;
  /** The editor loads with the first file, and then stays. */
  let hasEditor = $state(false);
  const isEditing = $derived(world.openFiles.length > 0);
  const isViewShown = $derived(canShowView && hasView && !isEditing);

  $effect(() => {
    if (isEditing) hasEditor = true;
    else if (hasEditor) void tick().then(() => shell.view?.focus());
  });
  // The laptop's own editor, which would take a large paste, is not part of an exam.
  $effect(() => {
    if (shell.refusedPaste !== undefined) shell.refusedPaste = undefined;
  });
</script>

<KeyHandler onescape={() => (world.selected = undefined)} ontype={() => shell.view?.focus()} />

<section class="workspace" aria-label={i18n.current.console}>
  {#if isViewShown}<div class="views"><ClusterView covered={0} onmenu={noop} /></div>{/if}
  {#if hasEditor}
    <div class="pane large" hidden={!isEditing}>
      {#await import('../../workspace/editor/Editor.svelte') then { default: Editor }}
        <Editor
          request={undefined}
          hasSchema={false}
          isVisible={isEditing}
          isLarge
          onapply={noop}
          onapplied={noop}
          onresize={noop}
        />
      {/await}
    </div>
  {/if}
  <div class="head" class:editing={isEditing}>
    <span>{i18n.current.console}</span>
    {#if canShowView}
      <button class="button" aria-pressed={hasView} onclick={() => (hasView = !hasView)}>
        {messages.current.clusterView}
      </button>
    {/if}
    <button
      class="button"
      bind:this={plainButton}
      aria-pressed={settings.isPlainConsole}
      aria-label={i18n.current.plainText}
      title={i18n.current.plainTextHint}
      onclick={() => (settings.isPlainConsole = !settings.isPlainConsole)}
    >
      <Icon name="text" />
    </button>
  </div>
  <div class="pane" class:editing={isEditing}>
    {#if settings.isPlainConsole}
      {#await import('../../workspace/console/PlainConsole.svelte') then { default: PlainConsole }}<PlainConsole
          onopen={noop}
        />{/await}
    {:else}
      <p class="unseen" id="console-keys">{i18n.current.consoleKeys}</p>
      <TerminalConsole onopen={noop} onleave={() => plainButton.focus()} />
    {/if}
  </div>
</section>

<style>
  .workspace {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--screen);
  }
  .head {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 36px;
    padding: 0 var(--s2) 0 14px;
    background: var(--paper);
    color: var(--quiet);
    font-size: var(--type);
  }
  .head span {
    flex: 1;
  }
  .pane,
  .views {
    position: relative;
    flex: 1;
    min-height: 0;
    font-size: var(--type);
  }
  .large {
    flex: 3;
    border-top: 4px solid var(--paper);
  }
  @media (max-width: 640px), (max-height: 500px) {
    .editing {
      display: none;
    }
  }
</style>
