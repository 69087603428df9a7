<script lang="ts">
  /** The panel in free play: a suggestion for what to try next, with a button that runs it. */
  import { can } from '../../route/capabilities.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { hasColumn } from '../../ui/breakpoints.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import PanelNarration from '../../workspace/narration/PanelNarration.svelte';
  import { showCatalogue } from '../../state/navigation.svelte.ts';
  import AskForDiagnosis from '../diagnosis/AskForDiagnosis.svelte';
  import DiagnosisNote from '../diagnosis/DiagnosisNote.svelte';
  import { help } from '../diagnosis/help.svelte.ts';
  import type { Suggestion } from './suggestions.ts';
  import { suggestionFor } from './suggestions.ts';
  import Command from '../lesson/actions/Command.svelte';
  import { messages } from '../lesson/messages.ts';
  import { minorOf } from '../../../lib/kubernetes/releases.ts';
  import VisitorsSuggestion from './VisitorsSuggestion.svelte';
  import { currentStart } from '../../state/current-start.ts';
  import { defaultWorld, isSameWorld } from '../../../lib/kubernetes/world-name.ts';
  import StartingPoints from '../starting-points/StartingPoints.svelte';
  import StartSuggestion from '../starting-points/StartSuggestion.svelte';
  import { messages as experimentMessages } from '../../workspace/experiments/messages.ts';
  import TestButton from '../../workspace/experiments/TestButton.svelte';
  import Button from '../../ui/Button.svelte';

  let { onact }: { onact: (action: Action) => void } = $props();

  let suggestion = $state.raw<Suggestion | undefined>();
  let hasLookedBack = false;
  let isInPast = $state(false);
  let timer: ReturnType<typeof setTimeout> | undefined;

  $effect(() => {
    void world.version;
    void world.now;
    void i18n.language;
    if (world.version === 0) return;
    timer ??= setTimeout(() => {
      timer = undefined;
      isInPast = world.playback.until - world.now > 1_000;
      // Once the user has seen the past, rewinding is no longer suggested.
      hasLookedBack ||= isInPast;
      suggestion = isInPast
        ? { text: world.playback.isServed ? i18n.current.servedPast : messages.current.tryPast }
        : suggestionFor(world.model, { ...i18n.current, ...messages.current }, hasLookedBack);
    }, 300);
  });
  $effect(() => () => clearTimeout(timer));

  /** The nodes' minor releases: none without a cluster, and two during an upgrade. */
  const versions = $derived.by(() => {
    void world.version;
    const all = [...world.model.machines.values()].flatMap(
      ({ kubeletVersion }) => kubeletVersion || [],
    );
    return [...new Set(all.map(minorOf))].toSorted().join(', ');
  });

  const cause = $derived(help.causes.find(({ isNew }) => !isNew));
  /** A diagnosis replaces the suggestion, unless that may be its repair: a rollback, or work on machines. */
  const isReplaced = $derived(
    cause !== undefined &&
      !isInPast &&
      !/^(Node|machine)$/.test(cause.chain.at(-1)?.kind ?? '') &&
      suggestion?.command?.includes('rollout undo') !== true,
  );
  const shown = $derived(isReplaced ? undefined : suggestion);

  const isUntouched = $derived.by(() => {
    void world.version;
    return !world.model.ticks.some(({ kind }) => kind === 'input' || kind === 'fault');
  });
  const start = $derived(currentStart());
  const offersStarts = $derived(
    isUntouched &&
      can.openSessions &&
      can.navigate &&
      isSameWorld(world.playback.world ?? '', defaultWorld),
  );
</script>

<header class="head">
  <h2>{messages.current.sandbox}</h2>
</header>
<div class="body try" class:short={hasColumn() && !offersStarts}>
  {#if world.playback.experiment}<p>{experimentMessages.current.lookAround}</p>
  {:else if start !== undefined && !isInPast}<StartSuggestion {start} {onact} />
  {:else if shown}
    <p>{shown.text}</p>
    {#if shown.command}
      {#key shown.command}<Command command={shown.command} look="ready" {onact} />{/key}
    {:else if shown.again !== undefined}
      {@const { again } = shown}
      <Button variant="strong" size="big" onclick={() => world.replay(again)}>
        {messages.current.tryAgain}
      </Button>
    {:else if shown.fault}
      {@const { fault, faultText = '' } = shown}
      <Button
        variant="strong"
        size="big"
        onclick={() => onact({ id: 'try', text: faultText, fault })}
      >
        {faultText}
      </Button>
    {:else if isInPast}
      <Button variant="strong" size="big" onclick={() => world.replay(world.playback.until)}>
        {messages.current.toNow}
      </Button>
    {/if}
    {#if !isInPast}<VisitorsSuggestion />{/if}
    {#if offersStarts}<StartingPoints />{/if}
  {:else if world.version > 0 && !isReplaced}<p>{messages.current.tryWatch}</p>
  {/if}
  <DiagnosisNote />
</div>
{#if !offersStarts}<PanelNarration />{/if}
<div class="test"><TestButton size="medium" /></div>
<div class="foot">
  <Button onclick={() => showCatalogue()}>{messages.current.lessons}</Button>
  <AskForDiagnosis isInFoot />
  {#if versions}<small>Kubernetes {versions}</small>{/if}
</div>

<style>
  .test {
    flex: none;
    padding: 0 var(--inset);
  }
  .test > :global(.button) {
    width: 100%;
    margin: var(--s2) 0;
  }
  small {
    align-self: center;
    margin: 0 8px 0 auto;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  /* A minimum height, so that the content below does not move when a suggestion is longer. */
  .try.short {
    flex: 0 1 auto;
    min-height: 190px;
    max-height: 66%;
  }
</style>
