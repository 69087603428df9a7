<script lang="ts">
  /** The dialog in which the learner chooses a moment or a branch, waits, and reads the comparison. */
  import { onMount } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { replayProgressQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { nameOfBranch } from '../timeline/branch-lines.ts';
  import ComparisonReport from './ComparisonReport.svelte';
  import { messages } from './messages.ts';
  import MomentList from './MomentList.svelte';
  import TimedChoice from './TimedChoice.svelte';
  import { whatIf } from './what-if.svelte.ts';

  let dialog: HTMLDialogElement;
  let heading: HTMLElement;
  let progress = $state(0);

  const words = $derived(messages.current);
  const titles = $derived({
    moments: words.whatIf,
    branches: words.compareWith,
    replaying: words.replaying,
    comparing: words.comparing,
    comparison: words.comparison,
  });

  const query = replayProgressQuery(() => whatIf.isWorking && whatIf.screen);

  onMount(() => dialog.showModal());
  $effect(() => {
    heading.focus();
    void whatIf.isWorking;
  });
  $effect(() => {
    const { now = 0, until = 0 } = query.current ?? {};
    if (query.isStale) progress = 0;
    else if (until > 0 && now / until > progress) progress = now / until;
  });
</script>

<dialog
  bind:this={dialog}
  class:wide={whatIf.screen === 'comparison'}
  aria-labelledby="what-if-title"
  onclose={() => whatIf.close()}
>
  <header role="none">
    <h2 id="what-if-title" tabindex="-1" bind:this={heading}>
      {titles[whatIf.screen ?? 'moments']}
    </h2>
    {#if whatIf.isWorking}
      <Button onclick={() => dialog.close()}>{words.cancel}</Button>
    {:else}
      <Button icon="close" aria-label={words.close} onclick={() => dialog.close()} />
    {/if}
  </header>
  {#if whatIf.isWorking}
    <progress value={progress} aria-labelledby="what-if-title"></progress>
  {:else if whatIf.screen === 'moments'}
    {#await world.director?.whatIfInputs() then inputs}
      {#if inputs}<MomentList {inputs} />{/if}
    {/await}
  {:else if whatIf.screen === 'branches'}
    {#each world.playback.branches.slice(1) as branch (branch.id)}
      <TimedChoice
        at={branch.forkedAt}
        onclick={() => void whatIf.compare(branch.id, world.playback.branch)}
      >
        <code>{nameOfBranch(branch, i18n.current)}</code>
      </TimedChoice>
    {/each}
  {:else if whatIf.comparison}
    <ComparisonReport comparison={whatIf.comparison} />
  {/if}
</dialog>

<style>
  dialog {
    width: 600px;
    max-width: calc(100vw - 16px);
    max-height: calc(100dvh - 16px);
    padding: 0 var(--s4) var(--s4);
    border: 1px solid var(--hairline);
    border-radius: 16px;
    background: var(--paper);
    color: var(--ink);
  }
  .wide {
    width: 1200px;
  }
  dialog::backdrop {
    background: var(--shade);
  }
  header {
    position: sticky;
    top: 0;
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: var(--s3) 0 var(--s1);
    background: var(--paper);
    z-index: 21;
  }
  h2 {
    margin: 0;
    font-size: var(--type-large);
    outline: none;
  }
  dialog :global(h3) {
    margin: var(--s3) 0 var(--s1);
    font-size: var(--type);
  }
  dialog :global(.aside) {
    margin: var(--s2) 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
