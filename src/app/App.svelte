<script lang="ts">
  /** The page: lesson panel, top bar, cluster view, timeline, dock and inspector. */
  import { flushSync, onMount } from 'svelte';
  import type { Action } from './state/actions.ts';
  import Router from './workspace/layout/Router.svelte';
  import { leaveInspector } from './workspace/layout/focus-areas.ts';
  import TopBar from './workspace/layout/TopBar.svelte';
  import { shell } from './workspace/console/console.svelte.ts';
  import Dock, { heightSettingOf, type Pane } from './workspace/layout/Dock.svelte';
  import KeyHandler from './workspace/layout/KeyHandler.svelte';
  import Notice from './ui/Notice.svelte';
  import { route } from './learning/lesson/route.svelte.ts';
  import LessonPanel from './workspace/layout/LessonPanel.svelte';
  import {
    hasColumn,
    hasLessonColumn,
    hasRoomForEditor,
    hasTwoColumns,
    isNarrow,
  } from './workspace/layout/breakpoints.ts';
  import { isEmbedded } from './state/page-mode.ts';
  import { applySettings, settings, switchLanguage } from './state/settings.svelte.ts';
  import type { Shortcut } from './workspace/layout/shortcuts.ts';
  import ClusterView from './workspace/cluster-view/ClusterView.svelte';
  import type { Tab } from './workspace/layout/Tabs.svelte';
  import Timeline from './workspace/timeline/Timeline.svelte';
  import { i18n } from './locales/i18n.svelte.ts';
  import LoadingProgress from './workspace/cluster-view/LoadingProgress.svelte';
  import { world } from './state/world.svelte.ts';

  /** The inspector's width in pixels. */
  const INSPECTOR_WIDTH = 372;
  /** Commands whose effect is seen in the cluster view, rather than read in the console. */
  const CHANGES_CLUSTER =
    /\b(kubectl (apply|create|run|delete|scale|expose|set|label|patch|taint|drain|(un)?cordon|rollout (undo|restart))|kubeadm (init|join|reset)|systemctl (start|stop|restart)|ipmitool)\b(?!.*--(dry-run|help))/;

  let isHelpOpen = $state(false);
  let isPresenting = $state(false);
  let isDropping = $state(false);
  let tab = $state<Tab>('stage');
  let pane = $state<Pane>('console');
  let menu = $state.raw<{ key: string; x: number; y: number } | undefined>();
  let clusterView = $state.raw() as ClusterView;
  let dock = $state.raw() as Dock;
  let isEditorLarge = $state(false);
  let barHeight = $state(0);
  const hasPanel = $derived(!settings.isReaderFolded && !isPresenting);
  const isInLesson = $derived(hasPanel && world.lessonId !== undefined);
  /** Whether the lesson panel is a full-height column. */
  const isTall = $derived(hasPanel && (hasColumn() || (isInLesson && hasLessonColumn())));
  const isBeside = $derived(isEditorLarge && hasRoomForEditor());
  /** Without room for its own column, the inspector takes the panel's place, but never a lesson's. */
  const isInColumn = $derived(
    hasPanel && !isInLesson && world.selected !== undefined && hasColumn() && !hasTwoColumns(),
  );
  /** Otherwise it is a card on the cluster view. */
  const isCard = $derived(
    !isNarrow() && !isInColumn && (!hasColumn() || isBeside || (isInLesson && !hasTwoColumns())),
  );
  const covered = $derived(world.selected !== undefined && isCard ? INSPECTOR_WIDTH : 0);

  // A pre-effect, so that the theme is set before other effects read its colours.
  $effect.pre(() => applySettings());

  onMount(() => void world.start());

  function act(action: Action): void {
    menu = undefined;
    if (action.startsPresenting === true) return void (isPresenting = true);
    if (action.fault !== undefined) return void world.act({ type: 'fault', fault: action.fault });
    if (action.look !== undefined) return clusterView.lookAt(action.look);
    if (action.visit !== undefined) {
      tab = 'console';
      return dock.openAddress(action.visit);
    }
    if (action.editor === 'close') return dock.closeEditor();
    if (action.editor !== undefined) {
      if (action.editor.staysHidden !== true) tab = 'console';
      return dock.openEditor(action.editor, true);
    }
    const { command, isDraft = false } = action;
    if (command === undefined) return;
    const onlyPrints = !CHANGES_CLUSTER.test(command);
    // On a phone the focus would bring up the keyboard.
    const takesFocus = isDraft || !isNarrow();
    if (tab !== 'stage' || isDraft || onlyPrints || !shell.isIdle) tab = 'console';
    if (world.openFiles.length === 0) {
      if (!onlyPrints && !isBeside) dock.closeEditor();
      dock.show('console', takesFocus);
    }
    void shell.run(command, { isDraft, takesFocus });
  }

  $effect(() => {
    world.isPresented = isPresenting;
  });
  /** `kubectl edit` waits for the user, so a phone must switch to the tab with the editor. */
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
    language: switchLanguage,
    help: () => (isHelpOpen = true),
    fit: () => clusterView.showAll(),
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

  /** Shows the console synchronously, because the typed character is delivered right after. */
  function showConsoleNow(): void {
    flushSync(() => {
      tab = 'console';
      if (pane !== 'console') dock.show('console');
    });
    shell.view?.focus();
  }

  async function drop(event: DragEvent): Promise<void> {
    event.preventDefault();
    isDropping = false;
    // The items can be read only during the event.
    const items = [...(event.dataTransfer?.items ?? [])].filter(({ kind }) => kind === 'file');
    const files = [...(event.dataTransfer?.files ?? [])];
    const entries = items.map((item) => item.webkitGetAsEntry());
    if (files.length === 0) return;
    const { readDrop } = await import('./workspace/home-files/drop.ts');
    await readDrop(files, entries, (path, text) => {
      tab = 'console';
      dock.openEditor({ path, text });
    });
  }
</script>

<Router />
{#if route.page === undefined}<KeyHandler
    {actions}
    onescape={escape}
    ontype={showConsoleNow}
  />{/if}
<svelte:body
  ondragover={(event) => {
    event.preventDefault();
    isDropping = event.dataTransfer?.types.includes('Files') === true;
  }}
  ondragleave={() => (isDropping = false)}
  ondrop={(event) => void drop(event)}
/>

<!-- A running exam has a page of its own, with the same console. -->
{#if route.page !== 'attempt'}
  <div
    class="page"
    class:presenting={isPresenting}
    class:read={hasPanel}
    class:lesson={isInLesson}
    class:tall={isTall}
    class:beside={isBeside}
    class:covered={isEditorLarge && !isBeside}
    style:--top="{barHeight}px"
    data-tab={tab}
    style:--side="{INSPECTOR_WIDTH}px"
    style:--dock="{settings[heightSettingOf(pane)] * 100}%"
  >
    <div class="head" bind:offsetHeight={barHeight}>
      <TopBar onhelp={() => (isHelpOpen = true)} onpresent={() => (isPresenting = true)} />
    </div>
    {#if hasPanel}
      <div class="column" inert={isInColumn}><LessonPanel onact={act} /></div>
    {/if}
    <main>
      <!-- Dimmed while only the saved snapshot is shown and the session is still replaying. -->
      <div class="sea" class:waiting={!world.isOpen && world.playback.isSeeking}>
        <div class="views">
          <ClusterView
            bind:this={clusterView}
            {covered}
            onmenu={(key, at) => (menu = { key, ...at })}
          />
          {#if world.selected ?? world.lesson?.diagram}
            {#await import('./workspace/diagrams/Diagrams.svelte') then { default: Diagrams }}<Diagrams
                {covered}
              />{/await}
          {/if}
        </div>
        <LoadingProgress />
        {#if !hasPanel || !hasColumn() || isInLesson}
          {#await import('./workspace/narration/Narration.svelte') then { default: Narration }}<Narration
              {isPresenting}
            />{/await}
        {/if}
      </div>
      <Timeline />
      <Dock bind:this={dock} bind:pane bind:isEditorLarge {isPresenting} />
    </main>
    {#if world.selected !== undefined}
      <div class="side" class:inside={isInColumn} class:card={isCard}>
        {#await import('./workspace/inspector/Inspector.svelte') then { default: Inspector }}
          {#if world.selected !== undefined}
            <Inspector
              key={world.selected}
              onact={act}
              onzoom={(key) => clusterView.zoomTo(key)}
              onedit={(path, text) => dock.openEditor({ path, text })}
            />
          {/if}
        {/await}
      </div>
    {/if}
    {#if isNarrow()}
      {#await import('./workspace/layout/Tabs.svelte') then { default: Tabs }}<Tabs
          bind:tab
        />{/await}
    {/if}
  </div>
  {#if world.isOpen}
    {#await import('./workspace/narration/NarrationAnnouncer.svelte') then { default: NarrationAnnouncer }}<NarrationAnnouncer
      />{/await}
  {/if}
{/if}

{#if isPresenting}
  {#await import('./teaching/present/Present.svelte') then { default: Present }}
    <Present onact={act} onleave={() => (isPresenting = false)} />
  {/await}
{/if}
{#if menu}
  {@const { key, ...at } = menu}
  {#await import('./ui/Menu.svelte') then { default: Menu }}
    <Menu
      {at}
      {key}
      onact={act}
      onclose={() => (menu = undefined)}
      onzoom={(key) => clusterView.zoomTo(key)}
    />
  {/await}
{/if}
{#if isEmbedded()}
  {#await import('./teaching/embed/Embed.svelte') then { default: Embed }}<Embed
      onact={act}
    />{/await}
{/if}
{#if isHelpOpen}
  {#await import('./workspace/layout/Help.svelte') then { default: Help }}<Help
      bind:isOpen={isHelpOpen}
    />{/await}
{/if}
{#if world.crash}
  {#await import('./workspace/layout/CrashDialog.svelte') then { default: CrashDialog }}<CrashDialog
    />{/await}
{/if}
<Notice onopen={(text) => dock.openEditor({ path: 'pasted.yaml', text })} />
{#if isDropping}<div class="drop">{i18n.current.dropHere}</div>{/if}

<style>
  .page {
    --column: 352px;
    /* The large editor's left edge and width. */
    --left: 0px;
    --editor: clamp(430px, 32vw, 680px);
    display: grid;
    height: 100dvh;
    grid-template:
      'column head head' auto 'column main side' minmax(0, 1fr) / auto minmax(0, 1fr)
      auto;
  }
  .page.tall {
    --left: var(--column);
  }
  .page.lesson {
    --column: clamp(360px, 27.5vw, 440px);
  }
  .beside main {
    margin-left: var(--editor);
  }
  .covered .sea,
  .covered main > :global(.timeline) {
    visibility: hidden;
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
  .sea :global(.stage) {
    transition: opacity 300ms ease-out;
  }
  .waiting :global(.stage) {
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
  .side.card {
    grid-area: main;
    align-self: start;
    justify-self: end;
    /* Does not cover the timeline and the narration. */
    height: calc(100% - var(--dock) - 128px);
    margin: 8px;
    border: 1px solid var(--hairline);
    border-radius: 14px;
    box-shadow: 0 12px 40px var(--shade);
    overflow: hidden;
    z-index: 25;
  }
  .lesson.tall .side.card {
    height: calc(100% - var(--dock) - 68px);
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
  /* No room for a column: the lesson panel goes beside the console. */
  @media (min-width: 641px) and (max-width: 1199px) and (min-height: 501px),
    (min-width: 1001px) and (max-width: 1199px) {
    .page:not(.tall) {
      grid-template: 'head' auto 'main' minmax(0, 1fr) / minmax(0, 1fr);
    }
    .read:not(.tall) {
      --dock: 42% !important;
    }
    .page:not(.tall) .column {
      grid-area: main;
      align-self: end;
      width: 45%;
      height: var(--dock);
      border-top: 1px solid var(--hairline);
      z-index: 6;
    }
    .read:not(.tall) main > :global(.dock) {
      margin-left: 45%;
    }
  }
  /*
   * A phone (see `isNarrow`) shows one part at a time. The lesson is a sheet that can be pulled up.
   */
  @media (max-width: 640px), (max-width: 1000px) and (max-height: 500px) {
    .page {
      grid-template:
        'head' auto 'main' minmax(0, 1fr) 'column' auto 'tabs' minmax(49px, auto)
        / minmax(0, 1fr);
    }
    .page[data-tab='inspector'] {
      grid-template: 'head' auto 'main' auto 'side' minmax(0, 1fr) 'tabs' auto / minmax(0, 1fr);
    }
    .column {
      grid-area: column;
      align-self: stretch;
      width: auto;
      /* A fixed height, so that the cluster view does not move when the text changes. */
      height: 32dvh;
      border: 0;
      border-top: 1px solid var(--hairline);
      z-index: auto;
    }
    .lesson .column {
      height: 38dvh;
    }
    /* A question and the end of a lesson need the room more than the cluster does. */
    .page[data-tab='stage'] .column:has(:global(.roomy)) {
      height: 62dvh;
    }
    .page[data-tab] .column:has(:global(.reader.up)) {
      height: 76dvh;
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
    /* A typed command waits for the replay, so its progress shows above every tab. */
    .page:not([data-tab='stage']) :global(.reopening) {
      position: fixed;
      top: 6px;
      transform: translateX(-50%);
      visibility: visible;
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
  /* In landscape, the lesson panel fits beside the cluster view. */
  @media (min-width: 641px) and (max-width: 1000px) and (max-height: 500px) {
    .page.lesson {
      --column: 300px;
    }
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
    .column {
      width: var(--column);
      height: auto !important;
      border: 0;
      border-right: 1px solid var(--hairline);
    }
  }
</style>
