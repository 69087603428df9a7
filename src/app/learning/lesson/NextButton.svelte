<script lang="ts">
  /** The button that continues the lesson. Its shortcut is F9, also from the console. */
  import { panes } from '../../workspace/layout/panes.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import type ScrollingText from './text/ScrollingText.svelte';
  import { announcer } from '../../ui/announcer.ts';

  interface Props {
    text: string;
    onclick: () => void;
    isWaiting?: boolean;
    /** A text to read first. Until its end has been in view, the button scrolls it. */
    scroller?: ScrollingText | undefined;
  }

  let { text, onclick, isWaiting = false, scroller }: Props = $props();

  let button = $state<HTMLElement>();
  const hasUnread = $derived(scroller?.hasUnread() === true);

  $effect(() => announcer.say(() => (button ? messages.current.pressF9(text) : ''), 'key'));

  function readOn(): void {
    scroller?.readOn();
    announcer.sayNow(messages.current.scrolled);
  }

  function proceed({ detail }: UIEvent): void {
    if (scroller !== undefined && !panes.isShown('panel')) panes.reveal('panel');
    else if (hasUnread) readOn();
    // A double click must not leave the text that its first half has shown.
    else if (scroller === undefined || detail <= 1) onclick();
  }

  function press(event: KeyboardEvent): void {
    if (event.key !== 'F9' || event.repeat || event.defaultPrevented) return;
    if (button?.closest('.layer.covered')) return;
    event.preventDefault();
    event.stopPropagation();
    proceed(event);
  }
</script>

<!-- Captured before the terminal gets the key. -->
<svelte:window onkeydowncapture={press} />

<Button
  variant="strong"
  size="big"
  class={{ unread: hasUnread }}
  aria-keyshortcuts="F9"
  aria-disabled={isWaiting || undefined}
  onclick={proceed}
  bind:element={button}
>
  {hasUnread ? messages.current.readOn : text} <kbd aria-hidden="true">F9</kbd>
</Button>

<style>
  :global(.reader .big[aria-disabled]) {
    opacity: 0.5;
    cursor: default;
  }
  :global(.reader .button.big.unread:enabled) {
    background: var(--raised);
    box-shadow: inset 0 0 0 1px var(--accent);
    color: var(--accent);
  }
  kbd {
    padding: 1px 6px;
    border: 1px solid color-mix(in srgb, currentColor 45%, transparent);
    border-radius: 5px;
    font-size: 11px;
    font-weight: 500;
  }
  @media (--phone), (--tablet) and (max-height: 500px) {
    kbd {
      display: none;
    }
  }
</style>
