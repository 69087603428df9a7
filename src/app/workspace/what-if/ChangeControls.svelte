<script lang="ts">
  /** Asks for the change, lists the later inputs, and starts their replay. */
  import { SvelteSet } from 'svelte/reactivity';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import Popover from '../../ui/Popover.svelte';
  import { shell } from '../console/console.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { inputLabel } from './labels.ts';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  const query = new LiveQuery({
    about: () => [world.playback.branch, world.playback.branches[0]?.done.length],
    ask: (director) => director.whatIfInputs(),
    follows: 'nothing',
  });
  const later = $derived(query.last?.later ?? []);
  const leftOut = new SvelteSet<number>();

  const words = $derived(messages.current);
  const changeCount = $derived(world.playback.branches[0]?.done.length ?? 0);
  const keptCount = $derived(later.filter(({ index }) => !leftOut.has(index)).length);
  const isEditing = $derived(world.openFiles.length > 0);
  const hasWaitingLines = $derived(shell.terminals.some(({ waiting }) => waiting.length > 0));
  const text = $derived.by(() => {
    if (isEditing) return words.closeEditor;
    if (!whatIf.isChanging) return words.offer;
    return changeCount === 0 ? words.makeChange : words.changeMade;
  });
</script>

<p aria-live="polite">
  <b>{words.whatIf}</b>
  {text}
  {#if later.some(({ isScripted }) => isScripted)}{words.scriptedHint}{/if}
</p>
<div>
  {#if later.length > 0}
    {@const label = words.laterInputs(keptCount, later.length)}
    <Popover {label} text={label}>
      <h3>{words.chooseInputs}</h3>
      {#each later as input (input.index)}
        <label class="item" title={input.what}>
          <input
            type="checkbox"
            checked={!leftOut.has(input.index)}
            disabled={input.isScripted}
            onchange={() => leftOut.delete(input.index) || leftOut.add(input.index)}
          />
          <code>{inputLabel(input)}</code>
          <small class="number">{formatClock(input.at)}</small>
        </label>
      {/each}
    </Popover>
  {/if}
  <Button
    variant="strong"
    disabled={isEditing || hasWaitingLines || changeCount + leftOut.size === 0}
    onclick={() => void whatIf.replay([...leftOut])}
  >
    {words.replay}
  </Button>
  <Button onclick={() => void whatIf.abandon()}>
    {whatIf.isChanging ? words.cancel : words.dismiss}
  </Button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
  }
  /* The list opens upwards, and must not leave the window. */
  div > :global(.sheet[id]) {
    max-height: 34dvh;
  }
  input {
    flex: none;
  }
</style>
