<script lang="ts">
  /** The inputs of two branches after their fork, and what happened differently on the second. */
  import type { ComparedInput } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import { describeNote, inputLabel, isNotApplied, isOverwrite, letterOf } from './labels.ts';
  import { messages } from './messages.ts';

  let { inputs }: { inputs: readonly ComparedInput[] } = $props();

  let showsAll = $state(false);

  const words = $derived(messages.current);
  const shown = $derived(
    inputs.filter(({ isReadOnly, notes }) => showsAll || !isReadOnly || notes.length > 0),
  );
</script>

<h3>{words.inputs}</h3>
{#if inputs.length === 0}<p class="aside">{words.sameInputs}</p>{/if}
<ul>
  {#each shown as input (input)}
    {@const missing = input.times.indexOf(undefined)}
    <li>
      <small class:only={missing >= 0}>
        {missing < 0 ? words.onBoth : words.onlyOn(letterOf(1 - missing))}
      </small>
      <div>
        <code>{inputLabel(input)}</code>
        {#each input.notes as note, index (index)}
          {@const [text, detail] = describeNote(note)}
          <div class="remark" class:problem={isNotApplied(note) || isOverwrite(note)}>{text}</div>
          {#if detail}<div class="remark"><code>{detail}</code></div>{/if}
        {/each}
      </div>
    </li>
  {/each}
</ul>
{#if shown.length < inputs.length}
  <Button onclick={() => (showsAll = true)}>{words.more(inputs.length - shown.length)}</Button>
{/if}

<style>
  ul {
    margin: 0;
    padding: 0;
  }
  li {
    display: grid;
    grid-template-columns: 48px minmax(0, 1fr);
    align-items: baseline;
    padding: var(--s1) 0;
    border-top: 1px solid var(--hairline);
  }
  small,
  .remark {
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .only {
    color: var(--accent);
    font-weight: 600;
  }
  .problem {
    color: var(--warning);
    font-weight: 600;
  }
</style>
