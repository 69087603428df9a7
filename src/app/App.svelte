<script lang="ts">
  /** The page: the reader's column, bar, stage, timeline, dock; the inspector of what is selected. */
  import { flushSync, onMount } from 'svelte';
  import type { Action } from './actions.ts';
  import Address from './Address.svelte';
  import { leaveInspector } from './areas.ts';
  import Bar from './Bar.svelte';
  import { shell } from './console/console.svelte.ts';
  import Dock, { heightOf, type Pane } from './Dock.svelte';
  import { readManifest, readSession } from './files.ts';
  import Icon from './Icon.svelte';
  import Keys from './Keys.svelte';
  import Notice from './Notice.svelte';
  import { place } from './reader/place.svelte.ts';
  import Reader from './reader/Reader.svelte';
  import { hasColumn, hasTwoColumns, isNarrow } from './room.ts';
  import { isEmbedded } from './role.ts';
  import { applySettings, settings } from './settings.svelte.ts';
  import type { Shortcut } from './shortcuts.ts';
  import Stage from './stage/Stage.svelte';
  import Timeline from './timeline/Timeline.svelte';
  import { words } from './words/index.svelte.ts';
  import Way from './stage/Way.svelte';
  import { world } from './world.svelte.ts';

  type Tab = 'stage' | 'console' | 'inspector';

  /** Pixels: what the inspector takes. */
  const SIDE = 372;

  let isHelping = $state(false);
  let isPresenting = $state(false);
  let isDropping = $state(false);
  let tab = $state<Tab>('stage');
  let pane = $state<Pane>('console');
  let menu = $state.raw<{ key: string; x: number; y: number } | undefined>();
  let stage: Stage;
  let dock: Dock;
  /** On a page of middle width the inspector lies over the stage, not beside it. */
  const isCovering = $derived(world.selected !== undefined && !isNarrow() && !hasColumn());
  const hasReader = $derived(!settings.isReaderFolded && !isPresenting);
  /** The inspector takes the column's place: with both, too little would be left of the stage. */
  const isInColumn = $derived(
    hasReader && world.selected !== undefined && hasColumn() && !hasTwoColumns(),
  );

  // Before the effects of all that reads its colours from the page.
  $effect.pre(() => applySettings());

  onMount(() => void world.start());

  function act(action: Action): void {
    menu = undefined;
    if (action.isForAll === true) return void (isPresenting = true);
    if (action.fault !== undefined) return void world.act({ type: 'fault', fault: action.fault });
    if (action.look !== undefined) return stage.lookAt(action.look);
    if (action.visit !== undefined) {
      tab = 'console';
      return dock.openAddress(action.visit);
    }
    if (action.command === undefined) return;
    dock.show('console');
    if (tab !== 'stage' || action.isDraft === true) tab = 'console';
    shell.type(action.command, action.isDraft);
  }

  $effect(() => {
    world.isPresented = isPresenting;
  });
  /** `kubectl edit` waits for somebody who writes: on a phone, too, one has to see it. */
  $effect(() => {
    if (world.openFiles.length > 0) tab = 'console';
  });

  const actions: Readonly<Record<Shortcut, () => void>> = {
    play: world.toggle,
    back: () => world.step(-1),
    forward: () => world.step(1),
    console: () => dock.show('console'),
    editor: () => dock.show('editor'),
    present: () => (isPresenting = !isPresenting),
    theme: () => (settings.theme = settings.theme === 'abyss' ? 'chart' : 'abyss'),
    language: () => (settings.language = settings.language === 'en' ? 'zh' : 'en'),
    help: () => (isHelping = true),
    fit: () => stage.showAll(),
    break: () => {
      const key = world.focused ?? world.selected;
      if (key !== undefined) menu = { key, x: innerWidth / 2, y: innerHeight / 3 };
    },
  };

  function escape(): void {
    if (isPresenting && world.selected === undefined) isPresenting = false;
    leaveInspector();
    world.selected = undefined;
  }

  /** At once: the letter that asks for the console comes right after. */
  function bringConsole(): void {
    flushSync(() => {
      tab = 'console';
      if (pane !== 'console') dock.show('console');
    });
    shell.view?.focus();
  }

  function drop(event: DragEvent): void {
    event.preventDefault();
    isDropping = false;
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    const openText = (text: string): void => {
      tab = 'console';
      dock.openText(file.name, text);
    };
    if (/\.ya?ml$/.test(file.name)) void readManifest(file, openText);
    else void readSession(file, openText);
  }
</script>

<Address />
{#if place.page === undefined}<Keys {actions} onescape={escape} ontype={bringConsole} />{/if}
<svelte:body
  ondragover={(event) => {
    event.preventDefault();
    isDropping = event.dataTransfer?.types.includes('Files') === true;
  }}
  ondragleave={() => (isDropping = false)}
  ondrop={drop}
/>

<div
  class="page"
  class:presenting={isPresenting}
  class:read={hasReader}
  data-tab={tab}
  style:--side="{SIDE}px"
  style:--dock="{settings[heightOf(pane)] * 100}%"
>
  <div class="head">
    <Bar onhelp={() => (isHelping = true)} onpresent={() => (isPresenting = true)} />
  </div>
  {#if hasReader}
    <div class="column" inert={isInColumn}><Reader onact={act} /></div>
  {/if}
  <main>
    <!-- A picture of how it was left is no world yet. -->
    <div class="sea" class:waiting={!world.isOpen && world.playback.isSeeking}>
      <Stage
        bind:this={stage}
        covered={isCovering ? SIDE : 0}
        onmenu={(key, at) => (menu = { key, ...at })}
      />
      <Way />
      {#if !hasReader || !hasColumn()}
        {#await import('./reader/StoryLine.svelte') then { default: StoryLine }}<StoryLine
          />{/await}
      {/if}
    </div>
    <Timeline />
    <Dock bind:this={dock} bind:pane />
  </main>
  {#if world.selected !== undefined}
    <div class="side" class:inside={isInColumn}>
      {#if isInColumn && world.lessonId !== undefined}
        <button class="button back" onclick={() => (world.selected = undefined)}
          ><Icon name="left" />{words.now.readerBack}</button
        >
      {/if}
      {#await import('./inspector/Inspector.svelte') then { default: Inspector }}
        {#if world.selected !== undefined}
          <Inspector
            key={world.selected}
            onact={act}
            onzoom={(key) => stage.zoomTo(key)}
            onedit={(name, text) => dock.openText(name, text)}
          />
        {/if}
      {/await}
    </div>
  {/if}
  <nav class="tabs" aria-label={words.now.appName}>
    {#each ['stage', 'console', 'inspector'] as const as each (each)}
      <button
        class="button"
        class:news={each === 'inspector' && tab !== each}
        aria-pressed={tab === each}
        disabled={each === 'inspector' && world.selected === undefined}
        onclick={() => (tab = each)}>{words.now[each]}</button
      >
    {/each}
  </nav>
</div>

{#if isPresenting}
  {#await import('./present/Present.svelte') then { default: Present }}
    <Present onact={act} onleave={() => (isPresenting = false)} />
  {/await}
{/if}
{#if menu}
  {@const { key, ...at } = menu}
  {#await import('./Menu.svelte') then { default: Menu }}
    <Menu
      {at}
      {key}
      onact={act}
      onclose={() => (menu = undefined)}
      onzoom={(key) => stage.zoomTo(key)}
    />
  {/await}
{/if}
{#if isEmbedded()}
  {#await import('./embed/Embed.svelte') then { default: Embed }}<Embed onact={act} />{/await}
{/if}
{#if isHelping}
  {#await import('./Help.svelte') then { default: Help }}<Help bind:isOpen={isHelping} />{/await}
{/if}
{#if world.crash}
  {#await import('./CrashDialog.svelte') then { default: CrashDialog }}<CrashDialog />{/await}
{/if}
{#if world.isOpen}
  {#await import('./reader/StoryVoice.svelte') then { default: StoryVoice }}<StoryVoice />{/await}
{/if}
<Notice onopen={(text) => dock.openText('pasted.yaml', text)} />
{#if isDropping}<div class="drop">{words.now.dropHere}</div>{/if}

<style>
  .page {
    --column: 352px;
    display: grid;
    height: 100dvh;
    grid-template:
      'column head head' auto 'column main side' minmax(0, 1fr) / auto minmax(0, 1fr)
      auto;
  }
  .head {
    grid-area: head;
  }
  .column {
    grid-area: column;
    width: var(--column);
    min-height: 0;
    border-right: 1px solid var(--hairline);
  }
  main {
    grid-area: main;
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto var(--dock);
    min-width: 0;
    min-height: 0;
  }
  .sea {
    position: relative;
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    min-height: 0;
  }
  .sea > :global(.stage) {
    transition: opacity 300ms ease-out;
  }
  .waiting > :global(.stage) {
    opacity: 0.55;
  }
  .side {
    grid-area: side;
    display: flex;
    flex-direction: column;
    width: var(--side);
    min-height: 0;
    background: var(--paper);
    border-left: 1px solid var(--hairline);
  }
  .side > :global(.inspector) {
    flex: 1;
  }
  .side.inside {
    grid-area: column;
    width: var(--column);
    border-left: 0;
    border-right: 1px solid var(--hairline);
    z-index: 2;
  }
  .back {
    flex: none;
    align-self: start;
    margin: 8px 8px 0;
  }
  .tabs {
    display: none;
  }
  .drop {
    position: fixed;
    inset: 12px;
    display: grid;
    place-items: center;
    border: 2px dashed var(--accent);
    border-radius: 18px;
    background: color-mix(in srgb, var(--backdrop) 82%, transparent);
    font-size: 18px;
    z-index: 60;
    pointer-events: none;
  }
  @media (min-width: 1700px) {
    .page {
      --column: 400px;
    }
  }
  /* No room for a column: it stands beside the console; the inspector is a card on the stage. */
  @media (min-width: 641px) and (max-width: 1199px) {
    .page {
      grid-template: 'head' auto 'main' minmax(0, 1fr) / minmax(0, 1fr);
    }
    .read {
      --dock: 42% !important;
    }
    .column {
      grid-area: main;
      align-self: end;
      width: 45%;
      height: var(--dock);
      border-top: 1px solid var(--hairline);
      z-index: 6;
    }
    .read main > :global(.dock) {
      margin-left: 45%;
    }
    .side {
      grid-area: main;
      align-self: start;
      justify-self: end;
      /* The timeline and the sentence of now stay free. */
      height: calc(100% - var(--dock) - 128px);
      margin: 8px;
      border: 1px solid var(--hairline);
      border-radius: 14px;
      box-shadow: 0 12px 40px var(--shade);
      overflow: hidden;
      z-index: 25;
    }
  }
  /* A phone, see room.ts: one thing at a time. The lesson is a sheet that can be pulled up. */
  @media (max-width: 640px), (max-width: 1000px) and (max-height: 500px) {
    .page {
      grid-template: 'head' auto 'main' minmax(0, 1fr) 'column' auto 'tabs' auto / minmax(0, 1fr);
    }
    .page[data-tab='inspector'] {
      grid-template: 'head' auto 'main' auto 'side' minmax(0, 1fr) 'tabs' auto / minmax(0, 1fr);
    }
    .column {
      grid-area: column;
      align-self: stretch;
      width: auto;
      /* The stage keeps its height, whatever is said below it. */
      height: 32dvh;
      border: 0;
      border-top: 1px solid var(--hairline);
      z-index: auto;
    }
    .column:has(:global(.reader.up)) {
      height: 76dvh;
    }
    .read main > :global(.dock) {
      margin: 0;
    }
    .tabs {
      grid-area: tabs;
      display: grid;
      grid-template-columns: repeat(3, 1fr);
      gap: 4px;
      padding: 4px 8px max(4px, env(safe-area-inset-bottom));
      background: var(--paper);
      border-top: 1px solid var(--hairline);
    }
    .tabs .button {
      height: 40px;
    }
    /* Something was touched on the stage: here is what is known of it. */
    .tabs .news:not(:disabled) {
      color: var(--accent);
    }
    main {
      grid-template-rows: minmax(0, 1fr) auto 0;
    }
    .page:not([data-tab='console']) main > :global(.dock),
    .page:not([data-tab='inspector']) .side,
    .page[data-tab='inspector'] .column {
      display: none;
    }
    .page[data-tab='console'] main {
      grid-template-rows: 0 auto minmax(0, 1fr);
    }
    .page[data-tab='inspector'] main {
      grid-template-rows: 0 auto 0;
      overflow: hidden;
    }
    .page:not([data-tab='stage']) .sea {
      visibility: hidden;
    }
    .side {
      grid-area: side;
      align-self: stretch;
      justify-self: stretch;
      width: auto;
      height: auto;
      margin: 0;
      border: 0;
      border-radius: 0;
      box-shadow: none;
    }
  }
  /* Lying, it has room beside the stage. */
  @media (min-width: 641px) and (max-width: 1000px) and (max-height: 500px) {
    .page {
      --column: 300px;
      grid-template: 'column head' auto 'column main' minmax(0, 1fr) 'tabs main' auto / auto minmax(
          0,
          1fr
        );
    }
    .page[data-tab='inspector'] {
      grid-template:
        'side head' auto 'side main' minmax(0, 1fr) 'tabs main' auto / var(--column)
        minmax(0, 1fr);
    }
    .page[data-tab='inspector'] main {
      grid-template-rows: minmax(0, 1fr) auto 0;
    }
    .page[data-tab='inspector'] .sea {
      visibility: visible;
    }
    .column,
    .column:has(:global(.reader.up)) {
      width: var(--column);
      height: auto;
      border: 0;
      border-right: 1px solid var(--hairline);
    }
    .tabs {
      width: var(--column);
      border-right: 1px solid var(--hairline);
    }
    .tabs .button {
      height: 32px;
    }
  }
</style>
