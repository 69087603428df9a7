<script lang="ts">
  /** A learner's session, in a frame of its own that stores nothing. The teacher's session stays as it is. */
  import { isVerified } from '../../../worker/for-gradebook.ts';
  import { sanitize } from '../../../worker/for-lessons.ts';
  import { learnersPackOf } from '../../../worker/for-plans.ts';
  import { usedHelp } from '../../learning/help/used-help.ts';
  import { noteMessages } from '../../learning/marking/note-messages.ts';
  import { ordinaryPath } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { closeCatalogue } from '../../state/navigation.svelte.ts';
  import { sessionParts } from '../../state/parts.ts';
  import { adoptSession } from '../../state/sessions/lesson-sessions.ts';
  import { keeper } from '../../state/sessions/saver.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { ownPlans } from '../plan/own-plans.ts';
  import { sessionOfMoment } from '../struggle/session-of-moment.ts';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';

  interface Props {
    entry: MarkEntry;
    /** The simulated ms to show. Defaults to the end. */
    at?: number | undefined;
    /** The task of an exam to open, instead of the exam's review. */
    task?: string | undefined;
    onclose: () => void;
  }

  let { entry, at, task, onclose }: Props = $props();

  let dialog: Dialog;
  let frame: HTMLIFrameElement;
  let isReady = $state(false);
  const words = $derived(markMessages.current);
  const { row } = $derived(entry);
  const name = $derived(sanitize(markBook.nameOf(entry) ?? '') || sanitize(row.file));
  const { language: lang, theme } = settings;
  const query = new URLSearchParams({ embed: location.origin, lang, theme });
  const address = `${ordinaryPath()}?review&${query.toString()}`;

  async function onMessage({ source, data }: MessageEvent<{ kubarium?: string }>): Promise<void> {
    if (source !== frame.contentWindow || data.kubarium !== 'ready') return;
    const text = await entry.readText().catch(() => undefined);
    if (text === undefined) return dialog.close();
    const session = (at ?? task) === undefined ? text : sessionOfMoment(text, task);
    const own = ownPlans.all.find(({ sources }) => Object.hasOwn(sources, row.lesson ?? ''));
    const pack = own && JSON.stringify(learnersPackOf(own));
    source?.postMessage({ kubarium: 'open', lesson: row.lesson, session, at, pack });
    isReady = true;
  }

  /** For a learner who has only the handed-in file of their work. */
  async function continueAsOwn(): Promise<void> {
    const text = await entry.readText().catch(() => undefined);
    if (text === undefined) return;
    const { file } = row;
    if (entry.exam === undefined) closeCatalogue();
    const { slot } = keeper;
    await sessionParts.current.openFileText(text, file);
    if (keeper.slot === slot) return;
    await adoptSession();
    for (const { step, help } of row.mark?.help.used ?? [])
      usedHelp.add(row.lesson ?? '', { [step]: help });
  }
</script>

<svelte:window onmessage={(event) => void onMessage(event)} />

<Dialog
  class="review"
  title={words.sessionOf(name)}
  width="full"
  hasCloseButton={false}
  bind:this={dialog}
  {onclose}
>
  {#snippet heading()}
    <Button variant="strong" icon="left" data-focus onclick={() => dialog.close()}>
      {words.back}
    </Button>
    <b>{name}</b>
    {#if row.mark}<span class="mark">
        {words.count(row.mark.score.points, row.mark.score.maxPoints)}
      </span>{/if}
    {#if entry.isDone && (row.mark ?? row.exam) && !isVerified(entry)}<span class="mark">
        {noteMessages.current.notVerified}
      </span>{/if}
    <span class="about">{words.notSaved}</span>
    {#if can.adoptWork}
      <Button onclick={() => void continueAsOwn()}>{words.continueAsOwn}</Button>
    {/if}
  {/snippet}
  <iframe title={words.sessionOf(name)} src={address} class:ready={isReady} bind:this={frame}
  ></iframe>
</Dialog>

<style>
  b {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .about {
    margin-right: auto;
    color: var(--quiet);
  }
  iframe {
    width: 100%;
    height: 100%;
    border: 0;
    border-top: 1px solid var(--accent);
  }
  iframe:not(.ready) {
    opacity: 0;
  }
  @media (--tablet) {
    .about,
    .mark {
      display: none;
    }
  }
</style>
