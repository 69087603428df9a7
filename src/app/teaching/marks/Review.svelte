<script lang="ts">
  /** A learner's session, in a frame of its own that stores nothing. The teacher's session stays as it is. */
  import { onMount } from 'svelte';
  import { sanitize } from '../../../worker/for-lessons.ts';
  import { ordinaryPath } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { readFileText } from '../../session/read-file.ts';
  import { closeCatalogue } from '../../state/navigation.svelte.ts';
  import { sessionParts } from '../../state/parts.ts';
  import { adoptSession } from '../../state/sessions/lesson-sessions.ts';
  import { keeper } from '../../state/sessions/saver.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { MarkEntry } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';

  let { entry, onclose }: { entry: MarkEntry; onclose: () => void } = $props();

  let dialog: HTMLDialogElement;
  let frame: HTMLIFrameElement;
  let isReady = $state(false);
  const words = $derived(markMessages.current);
  const { row } = $derived(entry);
  const name = $derived(sanitize(row.name ?? '') || sanitize(row.file));
  const { language: lang, theme } = settings;
  const query = new URLSearchParams({ embed: location.origin, lang, theme });
  const address = `${ordinaryPath()}?review&${query.toString()}`;

  async function onMessage({ source, data }: MessageEvent<{ kubarium?: string }>): Promise<void> {
    if (source !== frame.contentWindow || data.kubarium !== 'ready') return;
    const session = await readFileText(entry.source.file);
    if (session === undefined) return dialog.close();
    source?.postMessage({ kubarium: 'open', lesson: row.lesson, session });
    isReady = true;
  }

  /** For a learner who has only the handed-in file of their work. */
  async function continueAsOwn(): Promise<void> {
    const text = await readFileText(entry.source.file);
    if (text === undefined) return;
    const { name: file } = entry.source.file;
    if (entry.exam === undefined) closeCatalogue();
    const { slot } = keeper;
    await sessionParts.current.openFileText(text, file);
    if (keeper.slot !== slot) await adoptSession();
  }

  onMount(() => dialog.showModal());
</script>

<svelte:window onmessage={(event) => void onMessage(event)} />

<!-- Escape closes only this dialog, and not the marks page too. -->
<dialog
  class="review"
  aria-label={words.sessionOf(name)}
  bind:this={dialog}
  {onclose}
  onkeydown={(event) => event.stopPropagation()}
>
  <header role="none">
    <Button variant="strong" icon="left" onclick={() => dialog.close()}>{words.back}</Button>
    <b>{name}</b>
    {#if row.mark}<span class="mark">{words.count(row.mark.solved, row.mark.steps ?? 0)}</span>{/if}
    <span class="about">{words.notSaved}</span>
    {#if can.adoptWork}
      <Button class="own" onclick={() => void continueAsOwn()}>{words.continueAsOwn}</Button>
    {/if}
  </header>
  <iframe title={words.sessionOf(name)} src={address} class:ready={isReady} bind:this={frame}
  ></iframe>
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    width: 100vw;
    max-width: none;
    height: 100dvh;
    max-height: none;
    padding: 0;
    border: 0;
    background: var(--paper);
    color: var(--ink);
    font-size: 14px;
  }
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    height: 44px;
    padding: 0 var(--s2);
    border-bottom: 1px solid var(--accent);
    white-space: nowrap;
  }
  b {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  header > :global(.button) {
    flex: none;
  }
  .about {
    color: var(--quiet);
  }
  header > :global(.own) {
    margin-left: auto;
  }
  iframe {
    flex: 1;
    min-height: 0;
    border: 0;
  }
  iframe:not(.ready) {
    opacity: 0;
  }
  @media (max-width: 760px) {
    header {
      gap: 8px;
    }
    .about,
    .mark {
      display: none;
    }
  }
</style>
