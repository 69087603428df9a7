<script lang="ts">
  /** The lesson panel during an incident: the symptom, hints on request, and the way to the report. */
  import '../lesson/lesson.css';
  import { untrack } from 'svelte';
  import { can } from '../../route/capabilities.ts';
  import { offerToSnapshot } from '../../session/snapshot-parts.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import Blocks from '../lesson/text/Blocks.svelte';
  import Goals from '../lesson/goals/Goals.svelte';
  import Hints from '../lesson/Hints.svelte';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages as lessonMessages } from '../lesson/messages.ts';
  import PanelPlace from '../lesson/PanelPlace.svelte';
  import PastBanner from '../lesson/PastBanner.svelte';
  import PlanNext from '../lesson/PlanNext.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import ScrollingText from '../lesson/text/ScrollingText.svelte';
  import HandInButton from '../progress/HandInButton.svelte';
  import { resetStep } from '../progress/resets.ts';
  import SessionBanner from '../progress/SessionBanner.svelte';
  import Button from '../../ui/Button.svelte';
  import { copyIncidentLink } from './actions.ts';
  import IncidentOutcome from './IncidentOutcome.svelte';
  import { loadIncident } from './library.ts';
  import { messages } from './messages.ts';
  import { OpenIncident } from './open-incident.svelte.ts';
  import Report from './Report.svelte';
  import { currentMessage } from '../help/current-message.svelte.ts';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  const open = new OpenIncident(untrack(() => id));
  const words = $derived(messages.current);
  const isLoaded = $derived(lesson.module?.lesson.id === id);
  const title = $derived(isLoaded ? lesson.words?.title : lifecycle.snapshot?.incident?.title);
  const step = $derived(
    open.phase && (isLoaded ? lesson.step : lifecycle.snapshot?.incident?.step),
  );
  let isConfirming = $state(false);

  $effect(() => void lesson.fetch(id));
  $effect(() => offerToSnapshot(() => ({ incident: { title, step } })));

  function giveUp({ detail }: MouseEvent): void {
    // A double click on "Give up" is no confirmation.
    if (detail > 1) return;
    isConfirming = false;
    void open.giveUp();
  }
</script>

<header class="head">
  <h2>{title || '…'}</h2>
  <div class="row">
    <PanelPlace
      back={lesson.plan ? i18n.current.myPlan : words.title}
      onback={() => lesson.leave('on-call')}
    />
    <Button variant="outlined" size="tiny" class="link" onclick={() => void copyIncidentLink(id)}>
      {words.copyLink}
    </Button>
    {#if step && can.handIn}<HandInButton />{/if}
  </div>
</header>
{#if can.save}<SessionBanner {id} />{/if}

{#if step === undefined}
  <div class="body">
    <p role="status">{lesson.hasFailed ? lessonMessages.current.fetchFailed : words.preparing}</p>
  </div>
{:else}
  {#if lifecycle.isInPast}<PastBanner />{/if}
  {#key open.phase}
    <ScrollingText>
      {#if open.phase === 'over'}
        {#await loadIncident(id) then incident}<IncidentOutcome {incident} />{/await}
        <PlanNext />
      {:else}
        <div class="blocks task"><Blocks blocks={step.task} {onact} /></div>
        {#if lesson.hints.length === 0}<p class="quiet">{words.clock}</p>{/if}
        <Hints words={step} {onact} />
      {/if}
    </ScrollingText>
  {/key}
  {#if !lesson.isOver}<Goals words={step} />{/if}
  <div class="foot">
    {#if open.hasReport}
      <Button variant="strong" size="big" onclick={() => void open.openReport()}>
        {words.openReport}
      </Button>
      <Button onclick={() => void resetStep()}>{words.again}</Button>
    {:else if isConfirming}
      <p role="alert">{words.giveUpAbout}</p>
      <Button variant="outlined" onclick={giveUp}>{words.giveUpNow}</Button>
      <Button onclick={() => (isConfirming = false)} {@attach (button) => button.focus()}>
        {words.keepTrying}
      </Button>
    {:else}
      {#if lesson.hasMoreHints}
        <Button variant="outlined" onclick={() => lesson.askForHint()}>
          {lessonMessages.current[lesson.hints.length === 0 ? 'hint' : 'nextHint']}
        </Button>
      {:else}<Button onclick={({ detail }) => detail > 1 || currentMessage.askForCause()}>
          {lessonMessages.current.findCause}
        </Button>{/if}
      <Button class="again" onclick={() => void resetStep()}>{words.again}</Button>
      <Button onclick={() => (isConfirming = true)}>{words.giveUp}</Button>
    {/if}
  </div>
{/if}

{#await loadIncident(id).catch(() => undefined) then incident}
  {#if incident && open.report}
    <Report {incident} report={open.report} {onact} onclose={() => (open.report = undefined)} />
  {/if}
{/await}

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .row > :global(.link) {
    margin-left: auto;
  }
  .quiet {
    color: var(--quiet);
    font-size: var(--type);
  }
  .foot {
    flex-wrap: wrap;
  }
  .foot p {
    width: 100%;
    margin: 2px 4px;
  }
  .foot > :global(.big) {
    flex: 1;
    white-space: nowrap;
  }
  .foot > :global(.outlined) {
    height: 32px;
  }
  .foot > :global(.again) {
    margin-left: auto;
  }
</style>
