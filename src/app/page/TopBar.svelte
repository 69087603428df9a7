<script lang="ts">
  /** The top bar: the app's name, the session menu, the panes' tabs, sharing, looks and help. */
  import type { Snippet } from 'svelte';
  import Button from '../ui/Button.svelte';
  import LookButtons from '../workspace/layout/LookButtons.svelte';
  import { settings } from '../state/settings.svelte.ts';
  import { learningParts } from '../learning/parts.ts';
  import { addressOfPlan, followedPlanId } from '../learning/plan/followed-plan.ts';
  import { can } from '../route/capabilities.ts';
  import { i18n } from '../locales/i18n.svelte.ts';
  import { world } from '../state/world.svelte.ts';
  import Lazy from '../ui/Lazy.svelte';
  import { optionalControls, shows } from '../workspace/layout/controls.ts';

  let {
    onhelp,
    onpresent,
    children,
  }: { onhelp: () => void; onpresent: () => void; children: Snippet } = $props();

  const planId = $derived(followedPlanId());

  async function share(): Promise<void> {
    await (await import('./share-link.ts')).share();
  }
</script>

<header class="bar">
  <div class="start">
    {#if settings.isReaderFolded}
      <Button
        icon="column"
        label={i18n.current.readerShow}
        onclick={() => (settings.isReaderFolded = false)}
      />
    {/if}
    <h1 class:crowded={can.joinClass || planId !== undefined}>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <rect class="tank" x="1.500" y="3" width="21" height="18" rx="6" />
        <path
          class="sea"
          d="M2 13q3-2.200 6.700 0t6.700 0 6.600 0v2.500a5.500 5.500 0 0 1-5.500 5.500h-9A5.500 5.500 0 0 1 2 15.500z"
        />
        <rect class="capsule" x="6" y="7.500" width="12" height="6" rx="3" />
      </svg>
      {i18n.current.appName}
    </h1>
    {#if planId !== undefined}
      <Button icon="calendar" href={addressOfPlan(planId)} title={i18n.current.myPlan}>
        <span class="word">{i18n.current.myPlan}</span>
      </Button>
    {/if}
    <Button icon="book" href="#lessons" title={i18n.current.catalogue}>
      <span class="word">{i18n.current.catalogue}</span>
    </Button>
    <Lazy load={() => import('./SessionMenu.svelte')} />
    {#if world.playback.isServed}
      <span class="badge" title={i18n.current.servedAbout}>{i18n.current.served}</span>
    {/if}
  </div>
  <div class="tabs">{@render children()}</div>
  <div class="end">
    <Lazy load={learningParts.current.classButton} />
    {#if !world.playback.isServed && shows('sharing')}
      <Button icon="share" onclick={share} title={i18n.current.share}>
        <span class="word">{i18n.current.share}</span>
      </Button>
    {/if}
    {#if shows('sharing')}
      <Button class="wide" icon="present" onclick={onpresent} title={i18n.current.present}>
        <span class="word">{i18n.current.present}</span>
      </Button>
    {/if}
    {#if !optionalControls().every(shows)}<Lazy load={() => import('./ControlsMenu.svelte')} />{/if}
    <LookButtons />
    <Button icon="help" label={i18n.current.help} onclick={onhelp} />
  </div>
</header>

<style>
  /* The tabs start where the panes below them do. */
  .bar {
    display: grid;
    grid-template: 'start tabs end' 39px / auto minmax(0, 1fr) auto;
    background: var(--paper);
    border-bottom: 1px solid var(--hairline);
  }
  .start,
  .end {
    display: flex;
    align-items: center;
    gap: 2px;
  }
  .start {
    padding-left: var(--s4);
  }
  .end {
    padding-right: var(--s2);
  }
  .tabs {
    grid-area: tabs;
  }
  @media (--above-small-laptop) {
    .start {
      min-width: min(26.35vw, 460px);
    }
  }
  h1 {
    display: inline-flex;
    align-items: center;
    gap: 9px;
    margin: 0 var(--s2) 0 0;
    font-size: var(--type-large);
    font-weight: 660;
    letter-spacing: -0.012em;
  }
  h1 svg {
    width: 22px;
    height: 22px;
  }
  .tank {
    fill: none;
    stroke: var(--rim);
    stroke-width: 1.4;
  }
  .sea {
    fill: var(--accent);
    opacity: 0.32;
  }
  .capsule {
    fill: var(--paper);
    stroke: var(--ready);
    stroke-width: 1.7;
  }
  .badge {
    padding: 2px 9px;
    border: 1px solid var(--accent);
    border-radius: 999px;
    color: var(--accent);
    font-size: var(--type-small);
  }
  @media (--small-laptop) {
    .end .word {
      display: none;
    }
  }
  @media (--above-phone) and (--tablet) {
    .word {
      display: none;
    }
    h1 {
      gap: 0;
      font-size: 0;
    }
  }
  @media (--phone) {
    .word,
    .end > :global(.wide) {
      display: none;
    }
    .bar {
      grid-template: 'start end' 36px 'tabs tabs' 34px / minmax(0, 1fr) auto;
    }
    .start {
      padding-left: var(--s3);
    }
  }
  /* The logo replaces the name when the buttons need the room. */
  @media (--upright-phone) {
    .crowded,
    h1:not(:first-child) {
      gap: 0;
      font-size: 0;
    }
  }
  @media (--small-phone) {
    h1 {
      gap: 0;
      font-size: 0;
    }
  }
  /* A phone in landscape. */
  @media (--tablet) and (max-height: 500px) {
    .end > :global(.wide) {
      display: none;
    }
  }
</style>
