<script lang="ts">
  /** The learner's dialog of a class: it asks who is there, and lets them join, switch or leave. */
  import { onMount, untrack } from 'svelte';
  import { progress } from '../../learning/progress/progress.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { profile } from '../../storage/profile.ts';
  import LookButtons from '../../workspace/layout/LookButtons.svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { notify } from '../../ui/notices.svelte.ts';
  import { attendance } from './attendance.svelte.ts';
  import './class-dialog.css';
  import { downloadAhead } from './download-ahead.ts';
  import JoinForm from './JoinForm.svelte';
  import LeaveForm from './LeaveForm.svelte';
  import { messages } from './messages.ts';
  import { reporter } from './reporter.svelte.ts';
  import SharedData from './SharedData.svelte';

  let chosen = $state<'join' | 'leave'>();
  let isDownloaded = $state(false);

  const words = $derived(messages.current);
  const name = $derived(attendance.name ?? '');
  const needsAnswer = $derived(!attendance.isConfirmed || attendance.refusal !== undefined);
  const hidesPage = $derived(needsAnswer && attendance.membership !== undefined);
  const isOpen = $derived(needsAnswer || attendance.isDialogOpen);
  const view = $derived(name === '' ? 'join' : (chosen ?? (needsAnswer ? 'confirm' : 'member')));
  const titles = $derived({
    join: words.joinTitle,
    confirm: words.confirmTitle(name),
    member: words.memberTitle(name),
    leave: words.leaveTitle(name),
  });

  reporter.start();
  onMount(() => void lifecycle.started.then(downloadAhead).then(() => (isDownloaded = true)));

  $effect(() => {
    if (!isOpen) chosen = undefined;
  });
  $effect(() => {
    // "Hand in" offers this name.
    if (name !== '') untrack(() => (progress.name = name));
  });
  $effect(() => {
    if (reporter.isTooLarge) notify(words.sessionTooLarge, 'bad');
  });

  function onclose(): void {
    attendance.isDialogOpen = false;
    if (attendance.membership === undefined) void attendance.decline();
  }

  const back = (): void => (chosen = undefined);
</script>

{#if isOpen}
  <Dialog
    class={['class-dialog', { 'hides-page': hidesPage }]}
    title={titles[view]}
    width={520}
    screen={view}
    closedBy={hidesPage ? 'none' : view === 'join' ? 'escape' : 'any'}
    hasCloseButton={false}
    {onclose}
  >
    {#snippet tools()}<LookButtons />{/snippet}
    {#if view === 'join'}<JoinForm onback={name === '' ? undefined : back} />
    {:else if view === 'leave'}<LeaveForm oncancel={back} />
    {:else}
      {#if view === 'confirm'}<p>{words.confirmAbout(name)}</p>
      {:else}
        <SharedData intro={words.sharedNow} />
        <p class="quiet">{isDownloaded ? words.downloaded : words.downloading}</p>
        {#if reporter.problem}
          <p class="problem" role="alert">
            {words.problems[reporter.problem] ?? words.refused}
            {words.willResend}
          </p>
        {:else if reporter.isTooLarge}<p class="problem">{words.sessionTooLarge}</p>
        {:else}<p>{reporter.isAllSent ? words.allSent : words.sending}</p>{/if}
      {/if}
      <footer role="none">
        {#if view === 'member'}
          <Button class="first" onclick={() => (chosen = 'leave')}>{words.leave}</Button>
        {/if}
        <Button variant="outlined" onclick={() => (chosen = 'join')}>{words.notMe(name)}</Button>
        <Button variant="strong" data-focus onclick={() => attendance.continueIn(profile())}>
          {view === 'confirm' ? words.continueAs(name) : words.close}
        </Button>
      </footer>
    {/if}
  </Dialog>
{/if}
