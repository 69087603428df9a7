<script lang="ts">
  /** The learner's part of a class: its state in the top bar, and the dialog to join or leave. */
  import { onMount } from 'svelte';
  import { classLimits, readName } from '../../../lib/classroom.ts';
  import { world } from '../../state/world.svelte.ts';
  import { downloadAhead } from './download-ahead.ts';
  import LookButtons from '../../ui/LookButtons.svelte';
  import { messages } from './messages.ts';
  import { reporter } from './reporter.svelte.ts';
  import type { RequestProblem } from './request.ts';

  let dialog: HTMLDialogElement;
  let button: HTMLElement;
  let field = $state<HTMLElement>();
  let name = $state('');
  let refusal = $state<RequestProblem>();
  let isJoining = $state(false);
  let isDownloaded = $state(false);

  const words = $derived(messages.current);
  const isMember = $derived(reporter.state === 'member');
  const problem = $derived(isMember ? reporter.problem : refusal);
  const label = $derived(!isMember ? words.notInClass : problem ? words.notSending : words.inClass);

  reporter.start();
  onMount(() => {
    // The top bar is in the first load, so it has no code for a class.
    document.querySelector('.bar .space')?.after(button);
    void world.opened.then(downloadAhead).then(() => (isDownloaded = true));
  });

  $effect(() => {
    if (reporter.state === 'new' || reporter.state === 'removed') open();
    else dialog.close();
  });
  $effect(() => {
    if (reporter.isSessionTooLarge) world.notify(words.sessionTooLarge, 'bad');
  });

  function open(): void {
    if (!dialog.open) dialog.showModal();
    field?.focus();
  }

  async function join(event: Event): Promise<void> {
    event.preventDefault();
    const valid = readName(name);
    isJoining = true;
    refusal = valid === undefined ? 'name' : await reporter.join(valid);
    isJoining = false;
  }

  function leave(): void {
    reporter.leave();
    dialog.close();
  }
</script>

<div hidden>
  <button class="button state" title={label} aria-label={label} onclick={open} bind:this={button}>
    <i class:on={isMember} class:off={isMember && problem}></i><span>{label}</span>
  </button>
</div>

<dialog bind:this={dialog} aria-labelledby="class-title">
  <header>
    <h2 id="class-title">{isMember ? words.memberTitle(reporter.name) : words.joinTitle}</h2>
    <LookButtons />
  </header>
  {#if reporter.state === 'removed'}<p class="problem">{words.removed}</p>{/if}
  {#if reporter.state === 'leaving'}<p class="problem">{words.leaving}</p>{/if}
  <p>{isMember ? words.sharedNow : words.sharedIntro}</p>
  <ul>
    {#each words.shared as item (item)}<li>{item}</li>{/each}
  </ul>
  <p class="quiet">{words.kept}</p>
  <form onsubmit={join}>
    {#if isMember}
      <p class="quiet">{isDownloaded ? words.downloaded : words.downloading}</p>
      {#if reporter.isSessionTooLarge}<p class="problem">{words.sessionTooLarge}</p>{/if}
    {:else}
      <label>
        {words.name}
        <input bind:this={field} bind:value={name} maxlength={classLimits.nameLength} />
      </label>
    {/if}
    {#if problem}
      <p class="problem" role="alert">
        {words.problems[problem] ?? words.refused}
        {isMember ? words.willResend : ''}
      </p>
    {/if}
    <footer>
      <button type="button" class="button" disabled={isJoining} onclick={leave}>
        {isMember ? words.leave : words.decline}
      </button>
      {#if isMember}
        <button type="button" class="button strong" onclick={() => dialog.close()}>
          {words.close}
        </button>
      {:else}<button class="button strong" disabled={isJoining}>{words.join}</button>{/if}
    </footer>
  </form>
</dialog>

<style>
  dialog {
    box-sizing: border-box;
    width: 480px;
    padding: 20px 24px;
    border: 1px solid var(--hairline);
    border-radius: 16px;
    background: var(--raised);
    color: var(--ink);
    font-size: 14px;
  }
  dialog::backdrop {
    background: #0008;
  }
  header,
  footer {
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: var(--s2);
  }
  footer {
    margin-top: var(--s4);
  }
  footer .button {
    height: 34px;
    padding: 0 14px;
  }
  h2 {
    flex: 1;
    margin: 0;
    font-size: 18px;
    overflow-wrap: anywhere;
  }
  p,
  ul {
    margin: 10px 0;
  }
  ul {
    padding-left: 20px;
  }
  .quiet {
    color: var(--quiet);
  }
  .problem {
    color: var(--warning);
  }
  label {
    display: grid;
    gap: var(--s1);
    font-weight: 600;
  }
  input {
    min-width: 0;
    padding: 6px 10px;
    border: 1px solid var(--rim);
    border-radius: var(--radius);
    background: var(--screen);
    font-size: 16px;
    font-weight: 400;
  }
  i {
    width: 10px;
    height: 10px;
    border: 2px solid currentColor;
    border-radius: 50%;
  }
  .on {
    background: currentColor;
    color: var(--ready);
  }
  .off {
    border-radius: 1px;
    color: var(--warning);
  }
  @media (max-width: 1100px) {
    .state span {
      display: none;
    }
  }
</style>
