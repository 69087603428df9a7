<script lang="ts" module>
  export type Pane = 'console' | 'editor' | 'browser' | 'events';

  /** Returns the setting that holds a pane's height. The editor and the browser need more room. */
  export const heightSettingOf = (pane: Pane): 'editorShare' | 'dockShare' =>
    pane === 'editor' || pane === 'browser' ? 'editorShare' : 'dockShare';
</script>

<script lang="ts">
  /**
   * The dock below the timeline: console, editor, browser and events. Its height is set by dragging
   * or by arrow keys. The large editor leaves the dock and goes beside or over the cluster view.
   */
  import { tick, untrack } from 'svelte';
  import TerminalConsole from '../console/TerminalConsole.svelte';
  import { shell } from '../console/console.svelte.ts';
  import type { EditorRequest } from '../editor/request.ts';
  import Icon from '../../ui/Icon.svelte';
  import { hasRoomForEditor, isNarrow } from './breakpoints.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  const PANES: readonly Pane[] = ['console', 'editor', 'browser', 'events'];

  let {
    pane = $bindable(),
    isEditorLarge = $bindable(),
    isPresenting,
  }: { pane: Pane; isEditorLarge: boolean; isPresenting: boolean } = $props();
  const height = $derived(heightSettingOf(pane));
  const canEnlarge = $derived(!isNarrow() && !isPresenting);
  let hasEditor = $state(false);
  let dock: HTMLElement;
  let pixels = $state(0);
  let request = $state.raw<EditorRequest | undefined>();

  export function show(next: Pane, takesFocus = true): void {
    if (next === 'editor') return openEditor({ takesFocus: world.lessonId !== undefined });
    pane = next;
    if (next === 'console' && takesFocus) void tick().then(() => shell.view?.focus());
  }

  /** In a lesson the editor is always large. */
  export function openEditor(asked: EditorRequest, isLarge = world.lessonId !== undefined): void {
    request = asked.path === undefined ? { ...request, ...asked } : asked;
    if (asked.staysHidden === true) return;
    hasEditor = true;
    isEditorLarge = canEnlarge && (isLarge || isEditorLarge);
    if (!isEditorLarge) pane = 'editor';
    else if (pane === 'editor') pane = 'console';
    // The inspector would cover the editor.
    if (isEditorLarge && !hasRoomForEditor()) world.selected = undefined;
  }

  /** A file that a program waits for stays open. */
  export function closeEditor(): void {
    if (world.openFiles.length > 0) return;
    isEditorLarge = false;
    if (pane === 'editor') pane = 'console';
  }

  function resizeEditor(): void {
    if (!isEditorLarge) return openEditor({ takesFocus: true }, true);
    closeEditor();
    document.getElementById('tab-editor')?.focus();
  }

  /** Shows the cluster view after Apply. */
  function showCluster(): void {
    if (isEditorLarge && hasRoomForEditor()) return;
    closeEditor();
    show('console', !isNarrow());
  }

  export function openAddress(url: string): void {
    if (!hasRoomForEditor()) closeEditor();
    show('browser');
    void world.act({ type: 'visit', url });
  }

  $effect(() => {
    if (world.browserOpenings > 0) pane = 'browser';
  });

  $effect(() => {
    void world.lessonId;
    untrack(() => (isEditorLarge || !hasEditor) && closeEditor());
  });

  $effect(() => {
    if (canEnlarge || !isEditorLarge) return;
    isEditorLarge = false;
    pane = 'editor';
  });

  /** `kubectl edit` opens its file here, and returns to the console afterwards. */
  let wasEditing = false;
  let wasLarge = false;
  $effect(() => {
    const isEditing = world.openFiles.length > 0;
    if (isEditing === wasEditing) return;
    wasEditing = isEditing;
    untrack(() => {
      if (isEditing) {
        wasLarge = isEditorLarge;
        return openEditor({}, true);
      }
      if (!wasLarge) closeEditor();
      show('console');
    });
  });

  const clamp = (share: number): number => Math.min(0.8, Math.max(0.12, share));

  function drag(event: PointerEvent): void {
    const handle = event.currentTarget as HTMLElement;
    handle.setPointerCapture(event.pointerId);
    const whole = dock.parentElement?.clientHeight ?? innerHeight;
    const bottom = dock.getBoundingClientRect().bottom;
    const move = (next: PointerEvent): void => {
      settings[height] = clamp((bottom - next.clientY) / whole);
    };
    handle.addEventListener('pointermove', move);
    handle.addEventListener('pointerup', () => handle.removeEventListener('pointermove', move), {
      once: true,
    });
  }

  function onGripKey(event: KeyboardEvent): void {
    const by = { ArrowUp: 0.04, ArrowDown: -0.04 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    settings[height] = clamp(settings[height] + by);
  }

  function onTabKey(event: KeyboardEvent): void {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const panes = PANES.filter((each) => each !== 'editor' || !isEditorLarge);
    const next = panes[(panes.indexOf(pane) + by + panes.length) % panes.length] as Pane;
    pane = next;
    if (next === 'editor') hasEditor = true;
    document.getElementById(`tab-${next}`)?.focus();
  }
</script>

<section class="dock" bind:this={dock} bind:offsetHeight={pixels} aria-label={i18n.current[pane]}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class="grip"
    role="separator"
    tabindex="0"
    aria-orientation="horizontal"
    aria-label={i18n.current.resizeDock}
    aria-valuenow={Math.round(settings[height] * 100)}
    onpointerdown={drag}
    onkeydown={onGripKey}
  ></div>
  <div class="head">
    <div class="tabs" role="tablist" tabindex="-1" onkeydown={onTabKey}>
      {#each PANES as each (each)}
        <button
          class="tab"
          class:open={each === 'editor' && isEditorLarge}
          role="tab"
          id="tab-{each}"
          aria-selected={pane === each}
          aria-controls="pane-{each}"
          tabindex={pane === each ? 0 : -1}
          onclick={() => show(each)}
        >
          {i18n.current[each]}
        </button>
      {/each}
    </div>
    {#if pane === 'console'}
      <button
        class="button plain"
        aria-pressed={settings.isPlainConsole}
        aria-label={i18n.current.plainText}
        title={i18n.current.plainTextHint}
        onclick={() => (settings.isPlainConsole = !settings.isPlainConsole)}
      >
        <Icon name="text" />
      </button>
    {/if}
  </div>
  {#if shell.waiting.length > 0}
    {#await import('../console/WaitingCommands.svelte') then { default: WaitingCommands }}<WaitingCommands
      />{/await}
  {/if}
  <div class="body">
    <div
      class="pane"
      role="tabpanel"
      id="pane-console"
      aria-labelledby="tab-console"
      hidden={pane !== 'console'}
    >
      {#if settings.isPlainConsole}
        {#await import('../console/PlainConsole.svelte') then { default: PlainConsole }}<PlainConsole
            onopen={openAddress}
          />{/await}
      {:else}
        <p class="unseen" id="console-keys">{i18n.current.consoleKeys}</p>
        <TerminalConsole
          onopen={openAddress}
          onleave={() => document.getElementById('tab-console')?.focus()}
        />
      {/if}
    </div>
    {#if hasEditor}
      {@const isVisible = isEditorLarge || pane === 'editor'}
      <div
        class="pane"
        class:large={isEditorLarge}
        class:beside={hasRoomForEditor()}
        role={isEditorLarge ? 'region' : 'tabpanel'}
        id="pane-editor"
        aria-labelledby="tab-editor"
        hidden={!isVisible}
        style:--under="{pixels}px"
      >
        {#await import('../editor/Editor.svelte') then { default: Editor }}
          <Editor
            bind:request
            {isVisible}
            isLarge={isEditorLarge}
            onapply={() => isEditorLarge && (pane = 'console')}
            onapplied={showCluster}
            onresize={resizeEditor}
          />
        {/await}
      </div>
    {/if}
    {#if pane === 'browser'}
      <div class="pane" role="tabpanel" id="pane-browser" aria-labelledby="tab-browser">
        {#await import('../browser/Browser.svelte') then { default: Browser }}<Browser />{/await}
      </div>
    {/if}
    {#if pane === 'events'}
      <div class="pane" role="tabpanel" id="pane-events" aria-labelledby="tab-events">
        {#await import('../timeline/Events.svelte') then { default: Events }}<Events />{/await}
      </div>
    {/if}
  </div>
</section>

<style>
  .dock {
    position: relative;
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    background: var(--screen);
    border-top: 1px solid var(--hairline);
  }
  .grip {
    position: absolute;
    inset: -4px 0 auto;
    height: 8px;
    cursor: ns-resize;
    touch-action: none;
    z-index: 5;
  }
  .grip:hover::after,
  .grip:focus-visible::after {
    content: '';
    position: absolute;
    inset: 3px 0 auto;
    height: 2px;
    background: var(--accent);
  }
  .head {
    display: flex;
    align-items: center;
    gap: var(--s4);
    flex: none;
    height: 40px;
    padding: 0 var(--s2) 0 var(--s2);
    background: var(--paper);
  }
  .tabs {
    display: flex;
    flex: none;
  }
  .tab {
    position: relative;
    height: 40px;
    padding: 0 10px;
    color: var(--quiet);
  }
  .tab[aria-selected='true'] {
    color: var(--ink);
    font-weight: 560;
  }
  .tab[aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 10px 0;
    height: 2px;
    border-radius: 1px;
    background: var(--accent);
  }
  .plain {
    margin-left: auto;
  }
  .body {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  .pane {
    position: absolute;
    inset: 0;
  }
  /* App.svelte leaves the room for it. */
  .pane.large {
    position: fixed;
    inset: var(--top) 0 var(--under) var(--left);
    background: var(--screen);
    z-index: 4;
  }
  .pane.large.beside {
    inset: var(--top) auto 0 var(--left);
    width: var(--editor);
    border-right: 1px solid var(--hairline);
  }
  .tab.open {
    color: var(--ink);
  }
  .pane[hidden] {
    display: none;
  }
  @media (max-width: 640px) {
    .head {
      height: auto;
      flex-wrap: wrap;
      gap: 0 var(--s2);
      padding: 6px var(--s2);
    }
    .grip {
      display: none;
    }
  }
</style>
