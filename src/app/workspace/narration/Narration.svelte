<script lang="ts">
  /** The narration in the playback bar: its newest sentence, and on request all of them above it. */
  import Button from '../../ui/Button.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import NarrationList from './NarrationList.svelte';
  import CurrentSentence from './CurrentSentence.svelte';

  let {
    isOpen = $bindable(),
    isSmall,
  }: {
    isOpen: boolean;
    /** In a small bar, the sentence leaves its room to more buttons while the list is open. */
    isSmall: boolean;
  } = $props();

  let button = $state.raw() as HTMLElement;
  let sheet = $state<HTMLElement>();
  /** The height between the window's top and the bar, in pixels. */
  let room = $state(0);
  const label = $derived(isOpen ? i18n.current.narrationLess : i18n.current.narrationMore);

  /** With less room, as above a maximised console, the list opens downwards. */
  const ROOM_MIN = 150;

  function toggle(): void {
    room = button.getBoundingClientRect().top;
    isOpen = !isOpen;
  }

  function closeOnEscape({ key }: KeyboardEvent): void {
    if (key !== 'Escape') return;
    if (sheet?.contains(document.activeElement)) button.focus();
    isOpen = false;
  }
</script>

<svelte:window onkeydown={closeOnEscape} />

{#if !isSmall || !isOpen}<CurrentSentence hasCountdown={!isSmall} />{/if}
<Button
  class="narration-toggle"
  icon="down"
  aria-expanded={isOpen}
  {label}
  bind:element={button}
  onclick={toggle}
/>
{#if isOpen}
  <div
    class="earlier"
    data-mirror="right"
    class:below={room < ROOM_MIN}
    style:--room="{room}px"
    bind:this={sheet}
  >
    <NarrationList />
  </div>
{/if}

<style>
  :global(.button.narration-toggle) {
    flex: none;
    margin-left: auto;
    padding: 0;
  }
  :global(.button.narration-toggle[aria-expanded='false'] svg) {
    transform: scaleY(-1);
  }
  .earlier {
    --lines: none;
    position: absolute;
    inset: auto 6px calc(100% + 6px) auto;
    width: min(560px, 100% - 12px);
    height: min(260px, var(--room) - 24px);
    padding: 6px 8px 8px 14px;
    border: 1px solid var(--hairline);
    border-radius: 11px;
    background: var(--raised);
    box-shadow: 0 4px 20px -4px var(--shade);
    z-index: 18;
  }
  .below {
    inset: calc(100% + 6px) 6px auto auto;
    height: min(260px, 50vh);
  }
</style>
