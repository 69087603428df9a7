<script lang="ts">
  /** The page: it fills the panes, and routes actions, keys and dropped files to them. */
  import { flushSync, onMount, untrack } from 'svelte';
  import { can } from './route/capabilities.ts';
  import { pageOptions } from './route/page-options.ts';
  import { keepPlaying } from './state/auto-pause.ts';
  import { lifecycle } from './state/lifecycle.svelte.ts';
  import { navigation } from './state/navigation.svelte.ts';
  import { selection } from './state/selection.svelte.ts';
  import './page/parts.ts';
  import { startPage } from './state/start-page.ts';
  import Lazy from './ui/Lazy.svelte';
  import type { Action } from './workspace/actions/actions.ts';
  import Router from './page/Router.svelte';
  import { leaveInspector } from './workspace/layout/focus-areas.ts';
  import TopBar from './page/TopBar.svelte';
  import { shell } from './workspace/console/console.svelte.ts';
  import KeyHandler from './workspace/layout/KeyHandler.svelte';
  import Notice from './ui/Notice.svelte';
  import ConsolePane from './workspace/layout/ConsolePane.svelte';
  import EditorPane from './workspace/layout/EditorPane.svelte';
  import LessonPanel from './page/LessonPanel.svelte';
  import MainPane from './workspace/layout/MainPane.svelte';
  import MaximiseButton from './workspace/layout/MaximiseButton.svelte';
  import PaneGrid from './workspace/layout/PaneGrid.svelte';
  import PaneTabs from './workspace/layout/PaneTabs.svelte';
  import { panes } from './workspace/layout/panes.svelte.ts';
  import { isNarrow } from './ui/breakpoints.ts';
  import { applySettings, settings, switchLanguage } from './state/settings.svelte.ts';
  import type { Shortcut } from './workspace/layout/shortcuts.ts';
  import { shownDiagram } from './workspace/diagrams/shown.svelte.ts';
  import { testDialog } from './workspace/experiments/test-dialog.svelte.ts';
  import { shownPicture } from './workspace/picture/shown.svelte.ts';
  import { imageCard } from './workspace/image-card/image-card.svelte.ts';
  import Timeline from './workspace/timeline/Timeline.svelte';
  import { i18n } from './locales/i18n.svelte.ts';
  import LoadingProgress from './workspace/cluster-view/LoadingProgress.svelte';
  import { world } from './state/world.svelte.ts';
  import { receiveAnnouncements } from './ui/announcer.ts';

  /** Commands whose effect is seen in the cluster view, rather than read in the console. */
  const CHANGES_CLUSTER =
    /\b(kubectl (apply|create|run|delete|scale|expose|set|label|patch|taint|drain|(un)?cordon|rollout (undo|restart))|kubeadm (init|join|reset)|systemctl (start|stop|restart)|ipmitool)\b(?!.*--(dry-run|help))/;

  let isHelpOpen = $state(false);
  let isDropping = $state(false);
  let menu = $state.raw<{ key: string; x: number; y: number } | undefined>();
  let mainPane = $state.raw() as MainPane;

  // A pre-effect, so that the theme is set before other effects read its colours.
  $effect.pre(() => applySettings());

  onMount(() => void startPage());
  onMount(() =>
    shell.pastesForEditor.add((text) => panes.openEditor({ path: 'pasted.yaml', text })),
  );

  function act(action: Action): void {
    menu = undefined;
    if (action.startsPresenting === true) return void (panes.isPresenting = true);
    if (action.fault !== undefined) return void world.act({ type: 'fault', fault: action.fault });
    if (action.look !== undefined) return mainPane.lookAt(action.look);
    if (action.visit !== undefined) return panes.openAddress(action.visit);
    if (action.editor === 'close') return panes.closeEditor();
    if (action.editor !== undefined) return panes.openEditor(action.editor);
    const { command, isDraft = false, runsIn } = action;
    if (command === undefined) return;
    if (isDraft) panes.focusConsole();
    else if (CHANGES_CLUSTER.test(command) && shell.isIdle) panes.showEffect();
    else panes.showOutput();
    // A lesson's commands depend on each other's folder and variables.
    const terminal = action.terminal ?? (action.id === 'lesson' ? 1 : undefined);
    // On a phone the focus would bring up the keyboard.
    void shell.run(command, { terminal, isDraft, runsIn, takesFocus: isDraft || !isNarrow() });
  }

  function zoomTo(key: string): void {
    flushSync(() => panes.show('nodes'));
    mainPane.zoomTo(key);
  }

  $effect(() => (panes.isPresenting ? keepPlaying('while-visible') : undefined));
  $effect(() => {
    if (world.browserOpenings > 0) untrack(() => panes.show('browser'));
  });
  $effect.pre(() => {
    void [world.lessonId, panes.step, lifecycle.hasStarted];
    untrack(() => panes.followTask());
  });
  const sessionId = $derived(lifecycle.session.requestId);
  $effect.pre(() => {
    void sessionId;
    untrack(() => lifecycle.hasStarted && panes.closeCloseUp());
  });

  const actions: Readonly<Record<Shortcut, () => void>> = {
    play: world.toggle,
    back: () => world.step(-1),
    forward: () => world.step(1),
    console: () => panes.focusConsole(),
    editor: () => panes.openEditor({ takesFocus: true }),
    present: () => (panes.isPresenting = !panes.isPresenting),
    theme: () => (settings.theme = settings.theme === 'abyss' ? 'chart' : 'abyss'),
    language: switchLanguage,
    help: () => (isHelpOpen = true),
    fit: () => mainPane.showAll(),
    break: () => {
      const key = selection.focused ?? selection.selected;
      if (key !== undefined) menu = { key, x: innerWidth / 2, y: innerHeight / 3 };
    },
  };

  function escape(): void {
    if (panes.isPresenting && selection.selected === undefined) panes.isPresenting = false;
    leaveInspector();
    selection.select(undefined);
  }

  /** Shows the console synchronously, because the typed character is delivered right after. */
  function showConsoleNow(): void {
    flushSync(() => panes.reveal('console'));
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
    const { readDrop } = await import('./page/drop.ts');
    await readDrop(files, entries, event.target, (path, text) => panes.openEditor({ path, text }));
  }
</script>

<Router />
{#if navigation.page === undefined}<KeyHandler
    {actions}
    onescape={escape}
    onmaximise={(pane) => panes.toggleMaximised(pane)}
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
{#if navigation.page !== 'attempt'}
  <PaneGrid>
    {#snippet head()}
      {#if !can.navigate || panes.isPresenting}<header class="only-tabs"><PaneTabs /></header>
      {:else}<TopBar onhelp={actions.help} onpresent={actions.present}><PaneTabs /></TopBar>{/if}
    {/snippet}
    {#snippet panel()}
      {#if panes.hasPanel}<LessonPanel onact={act} />{/if}
    {/snippet}
    {#snippet editor()}<EditorPane />{/snippet}
    {#snippet main()}
      <div id="pane-main" role="tabpanel" aria-labelledby="tab-{panes.main}">
        <MainPane
          bind:this={mainPane}
          view={panes.main}
          diagram={shownDiagram.current}
          closeUp={shownPicture.closeUp}
          browserWidth={panes.browserWidth > 0 ? `${panes.browserWidth}px` : ''}
          onmenu={(key, at) => (menu = { key, ...at })}
        />
      </div>
    {/snippet}
    {#snippet overlay()}<LoadingProgress />{/snippet}
    {#snippet bar()}<Timeline isPresenting={panes.isPresenting} />{/snippet}
    {#snippet console()}
      <ConsolePane
        onopen={(url) => panes.openAddress(url)}
        ontype={() => isNarrow() && panes.reveal('console')}
      >
        <MaximiseButton pane="console" />
      </ConsolePane>
    {/snippet}
    {#snippet help()}
      {#if lifecycle.hasStarted && !lifecycle.isDemo}
        <Lazy load={() => import('./learning/help/HelpPlace.svelte')} onact={act} />
      {/if}
    {/snippet}
    {#snippet inspector()}
      {#if selection.selected !== undefined}
        {#await import('./workspace/inspector/Inspector.svelte') then { default: Inspector }}
          {#if selection.selected !== undefined}
            <Inspector
              key={selection.selected}
              onact={act}
              onzoom={zoomTo}
              onedit={(path, text) => panes.openEditor({ path, text })}
            >
              <MaximiseButton pane="inspector" />
            </Inspector>
          {/if}
        {/await}
      {/if}
    {/snippet}
  </PaneGrid>
  {#if panes.hasCloseUp || panes.main === 'close-up'}
    <Lazy load={() => import('./workspace/picture/CloseUpQuery.svelte')} />
  {/if}
  {#if selection.selected ?? panes.hasStepDiagram}
    <Lazy load={() => import('./workspace/diagrams/DiagramQuery.svelte')} />
  {/if}
  {#if lifecycle.hasStarted && !lifecycle.isDemo}
    <Lazy load={() => import('./workspace/narration/NarrationAnnouncer.svelte')} />
  {/if}
{/if}

{#if panes.isPresenting}
  <Lazy
    load={() => import('./teaching/present/Present.svelte')}
    onact={act}
    onleave={() => (panes.isPresenting = false)}
  />
{/if}
{#if menu}
  {@const { key, ...at } = menu}
  <Lazy
    load={() => import('./workspace/cluster-view/ObjectMenu.svelte')}
    {at}
    {key}
    onact={act}
    onclose={() => (menu = undefined)}
    onzoom={zoomTo}
  />
{/if}
{#if imageCard.opened}
  <Lazy load={() => import('./workspace/image-card/ImageCard.svelte')} onact={act} />
{/if}
{#if pageOptions.embed !== undefined}
  <Lazy load={() => import('./teaching/embed/Embed.svelte')} onact={act} />
{/if}
{#if isHelpOpen}
  {#await import('./page/PageHelp.svelte') then { default: Help }}<Help
      bind:isOpen={isHelpOpen}
    />{/await}
{/if}
{#if testDialog.isOpen}
  <Lazy load={() => import('./page/experiments/TestDialog.svelte')} />
{/if}
{#if lifecycle.crash}
  <Lazy load={() => import('./workspace/layout/CrashDialog.svelte')} />
{/if}
{#if world.playback.earlierRules && can.save}
  <Lazy load={() => import('./page/new-cluster/EarlierRules.svelte')} />
{/if}
<Notice />
<div id="announcements" class="unseen" aria-live="polite" {@attach receiveAnnouncements}></div>
{#if isDropping}<div class="drop">{i18n.current.dropHere}</div>{/if}

<style>
  #announcements {
    top: 0;
  }
  .only-tabs {
    height: 36px;
    padding-right: 36px;
    background: var(--paper);
    border-bottom: 1px solid var(--hairline);
  }
  :global(.tall) .only-tabs {
    padding-left: var(--panel);
  }
  #pane-main {
    height: 100%;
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
</style>
