<script lang="ts">
  /** "Play again", a button for each moment, and the caption. */
  import type { NumberedMoment } from '../../../lib/picture/picture.ts';
  import { can } from '../../route/capabilities.ts';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import { playMoments, sentenceOf, showMoment, stopReplay } from './replay.ts';
  import { shownPicture } from './shown.svelte.ts';

  interface Props {
    moments: readonly NumberedMoment[];
    /** Has the caption's place outside a replay. */
    note: string;
    /** Whether the moments' buttons are also there outside a replay. */
    hasNumbers: boolean;
  }

  let { moments, note, hasNumbers }: Props = $props();

  const words = $derived(messages.current);
  const { playing } = $derived(shownPicture);
  const isReplaying = $derived(playing !== undefined);
  const current = $derived(moments.find(({ number }) => number === playing));
</script>

{#if moments.length > 0 && can.query}
  <Button
    class="replay"
    size="tiny"
    icon={isReplaying ? 'close' : 'undo'}
    label={isReplaying ? words.stop : words.playAgain}
    onclick={() => (isReplaying ? stopReplay() : playMoments(moments))}
  >
    {#if !isReplaying}{words.playAgain}{/if}
  </Button>
{/if}
{#if isReplaying || hasNumbers}
  {#each moments as moment (moment.id)}
    {@const { number } = moment}
    <button
      aria-label={words.moment(number)}
      aria-pressed={number === playing}
      title={sentenceOf(moment)}
      disabled={!can.query}
      onclick={() => showMoment(number)}
    >
      <b class="moment-number">{number}</b>
    </button>
  {/each}
{/if}
<p class:quiet={!isReplaying}>
  <span class="moment-caption" aria-live="polite">
    {#if isReplaying}{current ? sentenceOf(current) : words.before}{/if}
  </span>
  {#if !isReplaying}{note}{/if}
</p>

<style>
  :global(.picture-bar .replay) {
    color: var(--accent);
    font-weight: 600;
  }
  button {
    display: grid;
    flex: none;
    place-items: center;
    min-width: 24px;
    min-height: 24px;
    padding: 0;
    opacity: 1;
  }
  [aria-pressed='false'] b {
    background: none;
    box-shadow: inset 0 0 0 1px;
    color: var(--accent);
  }
  p {
    flex: 1;
    min-width: 0;
    margin: 0;
    padding-left: var(--s2);
    font-weight: 560;
    line-height: 1.07;
  }
  .quiet {
    overflow: hidden;
    color: var(--quiet);
    font-weight: 400;
    line-height: 1.5;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @container close-up (width < 550px) {
    [aria-pressed='false'] {
      display: none;
    }
  }
</style>
