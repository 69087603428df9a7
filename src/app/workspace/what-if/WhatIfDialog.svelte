<script lang="ts">
  /** The dialog in which the learner chooses a moment or a branch, waits, and reads the comparison. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { replayProgressQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { nameOfBranch } from '../timeline/branch-lines.ts';
  import ComparisonReport from './ComparisonReport.svelte';
  import { messages } from './messages.ts';
  import MomentList from './MomentList.svelte';
  import TimedChoice from './TimedChoice.svelte';
  import { whatIf } from './what-if.svelte.ts';

  let progress = $state(0);

  const words = $derived(messages.current);
  const titles = $derived({
    moments: words.whatIf,
    branches: words.compareWith,
    replaying: words.replaying,
    comparing: words.comparing,
    comparison: words.comparison,
  });
  const title = $derived(titles[whatIf.screen ?? 'moments']);

  const query = replayProgressQuery(() => whatIf.isWorking && whatIf.screen);

  $effect(() => {
    const { now = 0, until = 0 } = query.current ?? {};
    if (query.isStale) progress = 0;
    else if (until > 0 && now / until > progress) progress = now / until;
  });
</script>

<Dialog
  mirror="over"
  {title}
  width={whatIf.screen === 'comparison' ? 1200 : 600}
  screen={whatIf.screen}
  closedBy={whatIf.isWorking ? 'escape' : 'any'}
  onclose={() => whatIf.close()}
>
  {#snippet tools()}
    {#if whatIf.isWorking}<Button onclick={() => whatIf.close()}>{words.cancel}</Button>{/if}
  {/snippet}
  <div>
    {#if whatIf.isWorking}
      <progress value={progress} aria-label={title}></progress>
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
  </div>
</Dialog>

<style>
  div {
    font-size: var(--type);
  }
  div :global(h3) {
    margin: var(--s3) 0 var(--s1);
    font-size: var(--type);
  }
  div :global(.aside) {
    margin: var(--s2) 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
