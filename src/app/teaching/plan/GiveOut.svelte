<script lang="ts">
  /** The dialog with a plan's link and files. Taking one for learners gives the plan out. */
  import {
    givenOut,
    hasNewChanges,
    learnersPackOf,
    type OwnPlan,
    tasksOf,
    teachersPackOf,
  } from '../../../worker/for-plans.ts';
  import { linkToPack, maxLinkLength } from '../../learning/packs/pack-link.ts';
  import Button from '../../ui/Button.svelte';
  import { copyText } from '../../ui/clipboard.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { download } from '../../ui/download.ts';
  import LinkWarning from '../../ui/LinkWarning.svelte';
  import ManualLink from '../../ui/ManualLink.svelte';
  import ScormButton from '../scorm/ScormButton.svelte';
  import { editorMessages } from './messages.ts';
  import { ownPlans } from './own-plans.ts';
  import { fileNameOf } from './plan-files.ts';

  let { own, onclose }: { own: OwnPlan; onclose: () => void } = $props();

  /** The result of the last button, with the link if it must be copied by hand. */
  let note = $state.raw<{ text: string; link?: string }>();

  const words = $derived(editorMessages.current);
  const { plan } = $derived(own);
  const link = $derived(linkToPack(JSON.stringify(learnersPackOf(givenOut(own)))));
  const missing = $derived.by(() => {
    if (plan.title.trim() === '') return words.needsTitle;
    return tasksOf(plan).length === 0 ? words.needsTask : undefined;
  });

  async function copyLink(): Promise<void> {
    const copied = linkToPack(ownPlans.giveOut(own)) ?? '';
    const isCopied = await copyText(copied);
    note = isCopied ? { text: words.linkCopied } : { text: words.copyByHand, link: copied };
  }

  function saveLearnersFile(): void {
    download(`${fileNameOf(plan)}.json`, ownPlans.giveOut(own));
    note = { text: words.fileSaved };
  }

  function saveOwnFile(): void {
    download(`${fileNameOf(plan)}.teacher.json`, JSON.stringify(teachersPackOf(own)));
    note = { text: words.ownFileSaved };
  }
</script>

<Dialog class="plan-dialog" title={words.giveOut} width={620} {onclose}>
  {#snippet tools()}<ManualLink to="plans" />{/snippet}
  <h3>{words.forLearners}</h3>
  {#if missing}<p class="warning" role="alert">{missing}</p>
  {:else}
    <p>
      {own.given && hasNewChanges(own)
        ? words.giveAgain(plan.revision + 1)
        : words.forLearnersAbout}
    </p>
  {/if}
  <div class="buttons">
    <Button
      variant={link ? 'strong' : 'outlined'}
      size="medium"
      disabled={!link || !!missing}
      onclick={copyLink}
    >
      {words.copyLink}
    </Button>
    <Button
      variant={link ? 'outlined' : 'strong'}
      size="medium"
      disabled={!!missing}
      onclick={saveLearnersFile}
    >
      {words.downloadFile}
    </Button>
    <ScormButton size="medium" disabled={!!missing} getPack={() => ownPlans.giveOut(own)} />
  </div>
  {#if link}<LinkWarning />{:else}<p class="warning">{words.tooLong(maxLinkLength)}</p>{/if}
  <h3>{words.forYou}</h3>
  <p>{words.forYouAbout}</p>
  <div class="buttons">
    <Button variant="outlined" size="medium" onclick={saveOwnFile}>{words.downloadOwn}</Button>
  </div>
  <p class="note" role="status">{note?.text}</p>
  {#if note?.link}
    <input
      class="field"
      readonly
      value={note.link}
      aria-label={note.text}
      onfocus={({ currentTarget }) => currentTarget.select()}
    />
  {/if}
</Dialog>

<style>
  h3 {
    margin: 0 0 2px;
    font-size: var(--type-large);
  }
  h3:not(:first-child) {
    margin-top: var(--s4);
  }
  p {
    margin: 0 0 var(--s2);
    color: var(--quiet);
    font-size: 14px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    margin-bottom: var(--s2);
  }
  .warning {
    color: var(--warning);
  }
  .note {
    min-height: 1lh;
    margin: var(--s3) 0 0;
    color: var(--ready);
    font-weight: 600;
  }
  input {
    width: 100%;
  }
</style>
