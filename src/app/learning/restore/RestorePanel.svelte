<script lang="ts">
  /** Lies over the step: what a working cluster gives, then the progress of building it. */
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { replayProgressQuery } from '../../state/live-query.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import ScrollingText from '../lesson/text/ScrollingText.svelte';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import { restore } from './restore.svelte.ts';

  const words = $derived(messages.current);
  const earlier = $derived(Math.max(0, lesson.stepIndex));
  const gives = $derived.by(() => {
    if (lesson.isChallenge) return words.givesChallenge;
    return earlier === 0 ? words.givesFirst : words.gives;
  });

  /** Ignores the second half of a double click, which was meant for the button that was here before. */
  const single =
    (run: () => unknown) =>
    ({ detail }: MouseEvent): void => {
      if (detail <= 1) run();
    };
  const focus = (button: HTMLElement): void => button.focus({ preventScroll: true });

  /** The number of steps that the solution has played. */
  let played = $state(0);
  const query = replayProgressQuery(() => restore.phase === 'building');
  $effect(() => {
    const steps = query.isStale ? 0 : query.current?.steps;
    if (steps !== undefined) played = steps;
  });
</script>

<section class="layer" aria-label={words.title}>
  <ScrollingText>
    {#if restore.phase === 'building'}
      <p role="status"><strong>{words.building}</strong></p>
      <progress aria-label={words.building} max={earlier + 1} value={played + 0.5}></progress>
      {#if earlier > 0}<p class="quiet">{words.played(played, earlier)}</p>{/if}
    {:else if restore.phase === 'failed'}
      <p role="alert">{words.failed}</p>
    {:else if lesson.versionGap}
      <p><strong>{words.continueOn(lesson.versionGap.lesson)}</strong></p>
      {#if restore.isForSolution}<p>{words.solutionFails(lesson.versionGap.session)}</p>{/if}
      <p>{gives}</p>
      <p>{words.keepsSession}</p>
    {:else}
      <p><strong>{words.title}</strong></p>
      <p>{gives}</p>
      <p>{words.keeps}</p>
      <p class="quiet">{earlier === 0 ? words.differenceFirst : words.difference}</p>
    {/if}
  </ScrollingText>
  <div class="foot">
    {#if restore.phase === 'asking'}
      <Button onclick={single(() => restore.cancel())}>{words.cancel}</Button>
      <Button
        variant="strong"
        size="big"
        disabled={lifecycle.isInPast}
        onclick={single(() => restore.start())}
        {@attach focus}
      >
        {words.start}
      </Button>
    {:else}
      <Button onclick={single(() => restore.cancel())} {@attach focus}>
        {restore.phase === 'failed' ? words.back : words.cancel}
      </Button>
    {/if}
  </div>
</section>

<style>
  .quiet {
    color: var(--quiet);
  }
  .foot > :global(.button:not(.big)) {
    flex: none;
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
