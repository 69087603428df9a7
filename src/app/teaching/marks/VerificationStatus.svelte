<script lang="ts">
  /** Says how far reading and verification are, and pauses or continues the verification. */
  import { isVerified } from '../../../worker/for-gradebook.ts';
  import Button from '../../ui/Button.svelte';
  import { reading } from './add-files.svelte.ts';
  import { books } from './books.svelte.ts';
  import { markBook } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';
  import { verifier } from './verifier.svelte.ts';

  const words = $derived(markMessages.current);
  const { entries } = $derived(markBook);
  const { done, total, secondsLeft } = $derived(verifier);
  const isPaused = $derived(books.open.isPaused === true);
  const marked = $derived(entries.filter(({ row }) => row.mark ?? row.exam).length);
  const unverified = $derived(
    entries.filter((entry) => (entry.row.mark ?? entry.row.exam) && !isVerified(entry)).length,
  );
  const isReading = $derived(reading.total > 0);
  const isDone = $derived(!isReading && done === total);
</script>

<div class="status">
  <!-- Only the phase is announced, not each file. -->
  <b role="status">
    {#if isReading}{words.reading}
    {:else if !isDone}{isPaused ? words.paused : words.verifying}
    {:else if entries.length > 0}
      {words.summary(marked - unverified, unverified, entries.length - marked)}
    {/if}
  </b>
  {#if !isDone}
    {@const [value, max] = isReading ? [reading.done, reading.total] : [done, total]}
    <progress {value} {max} aria-label={isReading ? words.reading : words.verifying}></progress>
    <span class="quiet">
      {words.count(value, max)}
      {#if !isReading && secondsLeft !== undefined}· {words.timeLeft(
          Math.round(secondsLeft / 60),
        )}{/if}
    </span>
  {:else if verifier.reviewsLeft > 0}
    <span class="quiet">{words.reviewsLeft(verifier.reviewsLeft)}</span>
  {/if}
  {#if !isReading && (!isDone || verifier.reviewsLeft > 0)}
    <Button
      variant="outlined"
      icon={isPaused ? 'play' : 'pause'}
      onclick={() => books.change({ isPaused: !isPaused })}
    >
      {isPaused ? words.resume : words.pause}
    </Button>
  {/if}
  {#if isDone && verifier.failed.length > 0}
    <Button variant="underlined" onclick={() => verifier.retryFailed()}>
      {words.retry(verifier.failed.length)}
    </Button>
  {/if}
</div>

<style>
  .status {
    display: flex;
    flex: 1 1 300px;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    font-size: 14px;
    font-variant-numeric: tabular-nums;
  }
  b {
    font-weight: 600;
  }
  progress {
    width: 120px;
    accent-color: var(--accent);
  }
</style>
