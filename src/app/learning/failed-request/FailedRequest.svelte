<script lang="ts">
  /** A failed request's path and cause. It covers the console, where a command would change the past. */
  import CodeText from '../../ui/CodeText.svelte';
  import { describeCause, guessText } from '../../locales/describe-cause.ts';
  import GuessButton from '../diagnosis/GuessButton.svelte';
  import { help } from '../diagnosis/help.svelte.ts';
  import { diagnosisMessages } from '../diagnosis/messages.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { incidentPhase } from '../../../worker/for-lessons.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import Button from '../../ui/Button.svelte';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { panes } from '../../workspace/layout/panes.svelte.ts';
  import { messages } from './messages.ts';
  import RequestStops from './RequestStops.svelte';
  import { shownRequest } from './shown-request.svelte.ts';

  const words = $derived(messages.current);
  const request = $derived(shownRequest.current);
  const explanation = $derived(shownRequest.explanation);
  const area = $derived(panes.maximised ? 'main' : isNarrow() ? 'panel' : 'console');
  /** An experiment has its own way back, above the timeline. */
  const isInExperiment = $derived(world.playback.experiment !== undefined);
  let card = $state<HTMLElement>();

  /** The calls behind the first Pod are part of the cause. */
  const stops = $derived.by(() => {
    const all = explanation?.stops ?? [];
    const first = all.findIndex(({ kind }) => kind === 'Pod');
    return shownRequest.showsCause || first < 0 ? all : all.slice(0, first + 1);
  });

  const cause = $derived.by(() => {
    if (explanation === undefined) return '';
    const { cause: found, diagnosis } = explanation;
    const own = found && describeCause({ cause: found, chain: explanation.stops });
    const [caller, called] = stops
      .filter(({ kind }) => kind === 'Service' || kind === 'address')
      .slice(-2);
    const upstream = caller && called && words.upstream(caller.name, called.name);
    const deeper = diagnosis
      ? describeCause({ ...diagnosis, guess: undefined })
      : !own && words.unknown;
    return [upstream, own, deeper].filter(Boolean).join(words.sentenceGap);
  });

  /** The guess that is nearest to the failure comes first. */
  const guesses = $derived(
    [...(explanation?.guesses ?? []), explanation?.diagnosis?.guess ?? []].flat().toReversed(),
  );

  $effect(() => card?.focus({ preventScroll: true }));

  // The card is about one moment, and closes when the page leaves it.
  let hasArrived = false;
  $effect(() => {
    if (request === undefined || explanation === undefined) return;
    // An incident cannot be rewound to before its start.
    const at = Math.max(request.endedAt, world.playback.openAt);
    const isThere = Math.abs(world.now - at) < 1 && !world.playback.isPlaying;
    if (hasArrived && !isThere) shownRequest.close();
    hasArrived = isThere;
  });

  // The user may leave an experiment before the world has reached its request.
  let wasInExperiment = false;
  $effect(() => {
    if (wasInExperiment && !isInExperiment) shownRequest.close();
    wasInExperiment = isInExperiment;
  });

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    if (isInExperiment) shownRequest.close();
    else void shownRequest.returnToPresent();
  }

  /** Uncovers the console when the user types in it. */
  function onkeyup({ target }: KeyboardEvent): void {
    if (target instanceof Element && target.closest('[data-pane="console"]')) shownRequest.close();
  }
</script>

<svelte:document {onkeyup} />

{#if request}
  <div
    class="failed-request"
    data-mirror="bottom"
    class:narrow={isNarrow()}
    class:guessed={guesses.length > 0}
    class:low={area === 'main'}
    role="dialog"
    aria-labelledby="failed-request-title"
    tabindex="-1"
    style:grid-area={area}
    bind:this={card}
    {onkeydown}
  >
    <div class="heading">
      <h2 id="failed-request-title">{words.title(formatClock(request.endedAt, 3))}</h2>
      <span class="request-line">
        <code>GET {request.path}</code> · {words.took(Math.ceil(request.endedAt - request.sentAt))}
      </span>
      {#if !isInExperiment}
        <Button variant="strong" onclick={() => void shownRequest.returnToPresent()}>
          {words.back}
        </Button>{/if}
      <Button icon="close" label={words.close} onclick={() => shownRequest.close()} />
    </div>
    {#if explanation}<RequestStops {request} {stops} />{/if}
    <div aria-live="polite">
      {#if explanation === undefined}
        <p>{words.seeking}</p>
      {:else if shownRequest.showsCause}
        <p data-cause={(explanation.diagnosis?.cause ?? explanation.cause)?.is ?? 'unknown'}>
          <b>{words.why}</b>
          <CodeText text={cause} />
        </p>
        {#each guesses as guess, index (index)}
          <div class="guess">
            <p><CodeText text={guessText(guess)} /></p>
            <GuessButton {guess} />
          </div>
        {/each}
      {:else if help.level !== 'none'}
        <p>{words.withheld}</p>
        <!-- An incident offers its diagnosis only after its hints. -->
        {#if incidentPhase(world.lesson) !== 'open' || !lesson.hasMoreHints}
          <Button
            variant="outlined"
            onclick={() => {
              shownRequest.requestCause();
              card?.focus();
            }}
          >
            {diagnosisMessages.current.diagnoseAsHint}
          </Button>
        {/if}
      {/if}
    </div>
  </div>
{/if}

<style>
  .failed-request {
    z-index: 12;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s2);
    min-height: 0;
    padding: var(--s2) var(--s4);
    overflow: auto;
    border-top: 2px solid var(--failed);
    outline: none;
    background: var(--paper);
    user-select: text;
  }
  .low {
    align-self: end;
    max-height: 60%;
  }
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  h2 {
    margin: 0;
    font-size: var(--type-large);
    font-weight: 600;
  }
  .request-line {
    flex: 1 1 auto;
    color: var(--quiet);
    overflow-wrap: anywhere;
  }
  p {
    max-width: 110ch;
    margin: 0;
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  b {
    color: var(--accent);
    font-weight: 600;
  }
  .failed-request :global(.outlined) {
    margin-top: var(--s1);
  }
  .guess {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    margin-top: var(--s1);
  }
  .guess p {
    flex: 1 1 40ch;
  }
  /* On a phone, or with a guess to correct, the cause comes before the long path. */
  .guessed :global(ol),
  .narrow :global(ol),
  .narrow .request-line {
    order: 1;
    width: 100%;
  }
  .narrow .heading {
    column-gap: var(--s1);
  }
  .narrow h2 {
    flex: 1;
    font-size: var(--type);
  }
</style>
