<script lang="ts">
  /** The lesson panel beside the cluster view. */
  import Button from '../ui/Button.svelte';
  import { pageOptions } from '../route/page-options.ts';
  import { lifecycle } from '../state/lifecycle.svelte.ts';
  import type { Action } from '../workspace/actions/actions.ts';
  import { settings } from '../state/settings.svelte.ts';
  import { i18n } from '../locales/i18n.svelte.ts';
  import { world } from '../state/world.svelte.ts';
  import { FIRST_LESSON } from '../session/first-sessions.ts';
  import { preloadText } from './preload-text.ts';
  import Welcome from '../learning/welcome/Welcome.svelte';
  import MaximiseButton from '../workspace/layout/MaximiseButton.svelte';
  import { shows } from '../workspace/layout/controls.ts';

  let { onact }: { onact: (action: Action) => void } = $props();

  // Opening a lesson, even by a link, dismisses the welcome screen for good.
  $effect(() => {
    if (world.lessonId !== undefined) settings.hasLookedAround = true;
  });

  /** Whether this is a first-time visitor who has done nothing yet. */
  const isNew = $derived.by(() => {
    void world.version;
    if (lifecycle.isDemo) return true;
    if (world.lessonId !== undefined || settings.hasLookedAround) return false;
    // A visitor who requests a specific world skips the welcome screen.
    if (pageOptions.world !== undefined) return false;
    return !world.model.ticks.some(({ kind }) => kind === 'input' || kind === 'fault');
  });

  // Begin then has nothing left to download.
  $effect(() => {
    if (lifecycle.isDemo || (isNew && lifecycle.hasStarted)) void preloadText(FIRST_LESSON);
  });
</script>

{#snippet loading()}
  <div class="body"><p class="course">{i18n.current.loading}</p></div>
{/snippet}

<section class="reader" aria-label={i18n.current.reader}>
  {#if shows('layout')}
    <Button
      class="fold"
      icon="column"
      label={i18n.current.readerFold}
      onclick={() => (settings.isReaderFolded = true)}
    />
  {/if}
  <MaximiseButton pane="panel" />
  {#if world.version === 0 && world.lessonId === undefined}
    <!-- It is not yet known whether this is a new visitor. -->
    {@render loading()}
  {:else if isNew}<Welcome />
  {:else}
    {#await import('./PanelContent.svelte')}{@render loading()}{:then { default: PanelContent }}<PanelContent
        {onact}
      />{/await}
  {/if}
</section>

<style>
  .reader {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    height: 100%;
    /* In a very low panel, even the parts around the text do not fit. */
    overflow: hidden auto;
    scrollbar-width: thin;
    background: var(--paper);
    container-type: size;
    /* The margin beside the text. In a wide panel, it limits the length of a line. */
    --inset: max(16px, 50cqw - 310px);
    font-size: 14px;
    overflow-wrap: break-word;
  }
  .reader > :global(.maximise) {
    position: absolute;
    top: 3px;
    right: 40px;
    z-index: 1;
  }
  .reader > :global(.fold) {
    position: absolute;
    top: 3px;
    right: 8px;
    z-index: 1;
  }
  /* Styles shared by all contents of the panel. */
  .reader :global(.head) {
    flex: none;
    padding: 0 var(--inset) 4px;
    border-bottom: 1px solid var(--hairline);
  }
  .reader :global(.head h2) {
    /* Leaves 68 px for the panel's buttons. */
    margin: 0 max(0px, 68px - var(--inset)) 0 0;
    padding: 9px 0 5px;
    font-size: 15px;
  }
  @container (min-width: 440px) and (min-height: 400px) {
    .reader :global(:is(.body, .layers, .scrolling)) {
      font-size: var(--type-large);
    }
  }
  .reader :global(.course) {
    color: var(--quiet);
    font-size: var(--type);
  }
  .reader :global(h2) {
    margin: 2px 0 0;
    font-size: 21px;
    font-weight: 680;
    letter-spacing: -0.014em;
    line-height: 1.3;
  }
  .reader :global(h3) {
    margin: 4px 0 -4px;
    color: var(--quiet);
    font-size: var(--type);
    font-weight: 600;
  }
  .reader :global(.body) {
    /* Contains the screen-reader-only text, which would otherwise make the page scroll. */
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 14px var(--inset) 12px;
    mask-image: linear-gradient(transparent, #000 12px);
    scroll-padding-top: 14px;
    scrollbar-width: thin;
  }
  .reader :global(.body > *) {
    flex: none;
    scroll-margin: 12px;
  }
  .reader :global(:where(.body p, .flow p)) {
    margin: 0;
    line-height: var(--reading);
    text-wrap: pretty;
  }
  .reader :global(.foot) {
    flex: none;
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 47px;
    padding: 5px calc(var(--inset) - 4px);
    border-top: 1px solid var(--hairline);
  }
  .reader :global(.big) {
    width: 100%;
  }
  .reader :global(.foot .big:not(.next)) {
    min-height: 36px;
    padding-block: 2px;
  }
  /* A short panel has a one-line title. */
  :global(.page:not(.tall)) .reader :global(.head h2) {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  :global(.page:not(.tall)) .reader > :global(.body:not(.welcome)) {
    padding: 8px 16px 12px;
  }
  :global(:where(.page:not(.tall))) .reader :global(.foot) {
    min-height: 41px;
    padding-block: 2px;
  }
  .reader {
    --reading: 1.5;
  }
  :global(:lang(zh)) .reader {
    --reading: 1.7;
  }
</style>
