<script lang="ts">
  /** "I'm stuck": a list of all help, in which the next level is marked and has the focus. */
  import Lazy from '../../ui/Lazy.svelte';
  import Popover from '../../ui/Popover.svelte';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from '../lesson/messages.ts';
  import { helpLevels, nextLevel } from './levels.ts';

  let { onact }: { onact: (action: Action) => void } = $props();

  const uid = $props.id();
  const words = $derived(messages.current);
  let isAsking = $state(false);
</script>

{#snippet item(id: keyof typeof words.helpAbout, label: string, onclick: () => void)}
  {@const isNext = id === nextLevel()?.id}
  <button
    class="item"
    aria-label={label}
    aria-describedby="{uid}-{id}"
    aria-current={isNext}
    data-focus={isNext || undefined}
    {onclick}
  >
    <span><b>{label}</b><i id="{uid}-{id}">{words.helpAbout[id]}</i></span>
  </button>
{/snippet}

<Popover
  class="stuck"
  label={words.stuck}
  text={words.stuck}
  variant={lesson.isSolved ? 'plain' : 'outlined'}
>
  {#each helpLevels().filter(({ isAvailable }) => isAvailable) as { id, label, run } (id)}
    {@render item(id, label, () => run(onact))}
  {/each}
  <hr />
  {@render item('ask', words.askSomeone, () => (isAsking = true))}
</Popover>
{#if isAsking}
  <Lazy load={() => import('./QuestionDialog.svelte')} onclose={() => (isAsking = false)} />
{/if}

<style>
  :global(.button.stuck) {
    flex: none;
    height: 32px;
    font-weight: 540;
  }
  b {
    font-weight: 600;
  }
  i {
    display: block;
    color: var(--quiet);
    font-size: var(--type-small);
    font-style: normal;
  }
</style>
