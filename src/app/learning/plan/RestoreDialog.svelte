<script lang="ts">
  /** Asks whether a dropped submission is the learner's own work, or is to be marked. */
  import { sanitize } from '../../../worker/for-lessons.ts';
  import type { ReadSubmission } from '../../../worker/for-plans.ts';
  import { navigate } from '../../route/address.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { notify } from '../../ui/notices.svelte.ts';
  import { library } from '../packs/library.svelte.ts';
  import { addressOfPlan } from './followed-plan.ts';
  import { formatTime } from './format.ts';
  import { messages } from './messages.ts';
  import { restoreSubmission } from './restore-submission.ts';

  interface Props {
    submission: ReadSubmission;
    onclose: (isForMarking: boolean) => void;
  }

  let { submission, onclose }: Props = $props();

  const words = $derived(messages.current);
  const { name, plan, at, work } = $derived(submission);
  let isRestoring = $state(false);

  async function restore(): Promise<void> {
    if (isRestoring) return;
    isRestoring = true;
    await library.load();
    const added = await restoreSubmission(submission);
    const hasPlan = library.packOfPlan(plan.id) !== undefined;
    if (hasPlan) navigate(addressOfPlan(plan.id));
    const text = [words.restored(added, work.length), ...(hasPlan ? [] : [words.restoredNoPlan])];
    onclose(false);
    notify(text.join('\n'), added === work.length ? 'good' : 'bad');
  }
</script>

<Dialog title={words.restoreTitle} onclose={() => onclose(false)}>
  <p>{words.restoreAbout(sanitize(name), sanitize(plan.title), formatTime(at))}</p>
  <p>{words.restoreHelp}</p>
  {#snippet footer()}
    <Button variant="outlined" size="medium" onclick={() => onclose(true)}>{words.mark}</Button>
    <Button variant="strong" size="medium" aria-busy={isRestoring} onclick={() => void restore()}>
      {words.restore}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: var(--s2) 0 0;
  }
</style>
