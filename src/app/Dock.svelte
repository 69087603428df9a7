<script lang="ts" module>
  export type Pane = 'console' | 'editor' | 'browser' | 'events';

  /** Whose height it is: what one reads and writes in needs more of it than a few lines. */
  export const heightOf = (pane: Pane): 'editorShare' | 'dockShare' =>
    pane === 'editor' || pane === 'browser' ? 'editorShare' : 'dockShare';
</script>

<script lang="ts">
  /** Below the timeline: console, editor, events. Its height is dragged, or set by arrow keys. */
  import { tick } from 'svelte';
  import Screen from './console/Screen.svelte';
  import { shell } from './console/console.svelte.ts';
  import type Editor from './editor/Editor.svelte';
  import Icon from './Icon.svelte';
  import { settings } from './settings.svelte.ts';
  import { words } from './words/index.svelte.ts';
  import { world } from './world.svelte.ts';

  const PANES: readonly Pane[] = ['console', 'editor', 'browser', 'events'];

  let { pane = $bindable() }: { pane: Pane } = $props();
  const height = $derived(heightOf(pane));
  let hasEditor = $state(false);
  let editor = $state<Editor | undefined>();
  let dock: HTMLElement;
  /** What the editor opens with, when it was asked for before it was loaded. */
  let opening = $state.raw<{ name: string; text: string } | undefined>();

  export function show(next: Pane): void {
    pane = next;
    if (next === 'editor') hasEditor = true;
    if (next === 'console') void tick().then(() => shell.view?.focus());
  }

  export function openText(name: string, text: string): void {
    opening = { name, text };
    show('editor');
    editor?.openText(name, text);
  }

  export function openAddress(url: string): void {
    show('browser');
    void world.act({ type: 'visit', url });
  }

  /** `kubectl edit` shows its file here, and goes on in the console. */
  let wasEditing = false;
  $effect(() => {
    const isEditing = world.openFiles.length > 0;
    if (isEditing !== wasEditing) show(isEditing ? 'editor' : 'console');
    wasEditing = isEditing;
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

  function press(event: KeyboardEvent): void {
    const by = { ArrowUp: 0.04, ArrowDown: -0.04 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    settings[height] = clamp(settings[height] + by);
  }

  function walk(event: KeyboardEvent): void {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const next = PANES[(PANES.indexOf(pane) + by + PANES.length) % PANES.length] as Pane;
    pane = next;
    if (next === 'editor') hasEditor = true;
    document.getElementById(`tab-${next}`)?.focus();
  }
</script>

<section class="dock" bind:this={dock} aria-label={words.now[pane]}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class="grip"
    role="separator"
    tabindex="0"
    aria-orientation="horizontal"
    aria-label={words.now.resizeDock}
    aria-valuenow={Math.round(settings[height] * 100)}
    onpointerdown={drag}
    onkeydown={press}
  ></div>
  <div class="head">
    <div class="tabs" role="tablist" tabindex="-1" onkeydown={walk}>
      {#each PANES as each (each)}
        <button
          class="tab"
          role="tab"
          id="tab-{each}"
          aria-selected={pane === each}
          aria-controls="pane-{each}"
          tabindex={pane === each ? 0 : -1}
          onclick={() => show(each)}>{words.now[each]}</button
        >
      {/each}
    </div>
    {#if pane === 'console'}
      <button
        class="button plain"
        aria-pressed={settings.isPlainConsole}
        aria-label={words.now.plainText}
        title={words.now.plainTextHint}
        onclick={() => (settings.isPlainConsole = !settings.isPlainConsole)}
        ><Icon name="text" /></button
      >
    {/if}
  </div>
  <div class="body">
    <div
      class="pane"
      role="tabpanel"
      id="pane-console"
      aria-labelledby="tab-console"
      hidden={pane !== 'console'}
    >
      {#if settings.isPlainConsole}
        {#await import('./console/Plain.svelte') then { default: Plain }}<Plain
            onopen={openAddress}
          />{/await}
      {:else}
        <p class="unseen" id="console-keys">{words.now.consoleKeys}</p>
        <Screen
          onopen={openAddress}
          onleave={() => document.getElementById('tab-console')?.focus()}
        />
      {/if}
    </div>
    {#if hasEditor}
      <div
        class="pane"
        role="tabpanel"
        id="pane-editor"
        aria-labelledby="tab-editor"
        hidden={pane !== 'editor'}
      >
        {#await import('./editor/Editor.svelte') then { default: Sheet }}
          <Sheet bind:this={editor} onapply={() => show('console')} first={opening} />
        {/await}
      </div>
    {/if}
    {#if pane === 'browser'}
      <div class="pane" role="tabpanel" id="pane-browser" aria-labelledby="tab-browser">
        {#await import('./browser/Browser.svelte') then { default: Browser }}<Browser />{/await}
      </div>
    {/if}
    {#if pane === 'events'}
      <div class="pane" role="tabpanel" id="pane-events" aria-labelledby="tab-events">
        {#await import('./Events.svelte') then { default: Events }}<Events />{/await}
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
