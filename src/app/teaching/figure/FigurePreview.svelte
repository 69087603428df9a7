<script lang="ts">
  /** Shows a figure's link in a frame, as a reader will see it. */
  import { untrack } from 'svelte';
  import { messages } from './messages.ts';

  let { link }: { link: string } = $props();

  const TYPING_MS = 200;
  const firstLink = untrack(() => link);
  let shownLink = firstLink;
  let frame: HTMLIFrameElement;

  $effect(() => {
    const wanted = link;
    if (wanted === shownLink) return;
    // A new `src` would add an entry to the browser's history.
    const timer = setTimeout(
      () => frame.contentWindow?.location.replace((shownLink = wanted)),
      TYPING_MS,
    );
    return () => clearTimeout(timer);
  });
</script>

<iframe title={messages.current.preview} src={firstLink} bind:this={frame}></iframe>

<style>
  iframe {
    display: block;
    width: 100%;
    max-width: 640px;
    height: clamp(360px, 750px - 60vw, 520px);
    border: 0;
  }
</style>
