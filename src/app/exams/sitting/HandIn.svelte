<script lang="ts">
  /** Asks before the hand-in, and names what is flagged or not done. */
  import { learningParts } from '../../learning/parts.ts';
  import { progress } from '../../learning/progress/progress.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { formatClock } from '../../ui/format-time.ts';
  import Confirm from '../../ui/Confirm.svelte';
  import { messages } from './messages.ts';
  import type { Sitting } from './sitting.svelte.ts';

  let { sitting, onclose }: { sitting: Sitting; onclose: () => void } = $props();

  const words = $derived(messages.current);
  const hasTasks = $derived(sitting.exam.tasks.length > 0);
  const numbersOf = (test: (id: string) => boolean): number[] =>
    sitting.ids.flatMap((id, index) => (test(id) ? [index + 1] : []));
  const flagged = $derived(numbersOf(sitting.isFlagged));
  const untouched = $derived(numbersOf((id) => !sitting.isStarted(id)));
</script>

<Confirm
  title={words.handInTitle}
  action={words.handIn}
  onconfirm={() => void sitting.handIn(progress.name.trim())}
  {onclose}
>
  <p class="number">{words.handInAbout(formatClock(sitting.leftMs + 999))}</p>
  {#if flagged.length > 0}<p class="open">{words.flaggedList(flagged)}</p>{/if}
  {#if untouched.length > 0}
    <p class="open">{(hasTasks ? words.unopenedList : words.unansweredList)(untouched)}</p>
  {/if}
  {#if hasTasks && world.openFiles.length > 0}<p class="open">{words.editorOpen}</p>{/if}
  <Lazy load={learningParts.current.sendingNote} of="exam" />
  <label>
    {words.name}
    <input
      data-focus
      autocomplete="name"
      maxlength="80"
      value={progress.name}
      oninput={({ currentTarget }) => (progress.name = currentTarget.value)}
    />
  </label>
</Confirm>

<style>
  .open {
    color: var(--warning);
  }
  label {
    display: grid;
    gap: 4px;
    margin-top: var(--s4);
    color: var(--quiet);
    font-size: var(--type);
  }
  input {
    height: 36px;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: var(--radius);
    background: var(--paper);
    color: var(--ink);
    font-size: 16px;
  }
</style>
