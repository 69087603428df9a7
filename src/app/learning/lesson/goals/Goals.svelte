<script lang="ts">
  /** The checklist of the step's goals, pinned below its text. Folded, it has only the next one. */
  import type { StepWords } from '../../../../worker/protocol.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { isNarrow } from '../../../ui/breakpoints.ts';
  import Goal from './Goal.svelte';
  import { lesson } from '../lesson.svelte.ts';
  import { messages } from '../messages.ts';
  import { announcer } from '../../../ui/announcer.ts';
  import { spokenText } from '../../../ui/read-aloud.ts';

  interface Props {
    words: Pick<StepWords, 'goals' | 'fails'>;
    /** Whether the step's explanation is shown, which then gets the list's room. */
    isExplained?: boolean;
  }

  let { words, isExplained = false }: Props = $props();

  let list: HTMLElement;
  let isFolded = $derived(isNarrow() || isExplained);

  const metCount = $derived(lesson.goals.filter(({ isMet }) => isMet).length);
  const current = $derived(
    lesson.goals.find(
      ({ brokenAt, why }) =>
        brokenAt !== undefined || why?.is === 'side-effects' || why?.is === 'trial',
    ) ??
      lesson.goals.find(({ why }) => why && why.is !== 'waiting' && why.is !== 'unsent') ??
      lesson.goals.find(({ isMet }) => !isMet),
  );
  const currentIndex = $derived(current ? lesson.goals.indexOf(current) : -1);

  $effect(() =>
    announcer.say(() => (list ? `${messages.current.goals}\n${spokenText(list)}` : '')),
  );

  // A list that is too long scrolls to the next goal.
  $effect(() => {
    void isFolded;
    const item = list.children[currentIndex];
    if (!(item instanceof HTMLElement)) return;
    const show = (): void => {
      list.scrollTop = item.offsetTop + Math.min(0, item.offsetHeight + 8 - list.clientHeight);
    };
    show();
    // The result of a trial arrives later, below its goal.
    const observer = new ResizeObserver(show);
    observer.observe(item);
    return () => observer.disconnect();
  });
</script>

<div class="pinned" class:explained={isExplained} class:folded={isFolded && current !== undefined}>
  <h3>
    <button aria-expanded={!isFolded} onclick={() => (isFolded = !isFolded)}>
      <span class:unseen={isNarrow() && isFolded && current}>{messages.current.goals}</span>
      <span class="number">{metCount}/{lesson.goals.length}</span>
      <Icon name="down" />
    </button>
  </h3>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul class="goals" tabindex="0" aria-label={messages.current.goals} bind:this={list}>
    {#each lesson.goals as goal (goal.id)}
      <Goal {goal} {words} isHidden={isFolded && goal !== current} />
    {/each}
  </ul>
</div>

<style>
  .pinned {
    display: flex;
    flex: none;
    flex-direction: column;
    /* In a low panel, some lines of the task stay visible. */
    max-height: min(33cqh, max(56px, 100cqh - 180px));
    padding: 2px var(--inset) 0;
    border-top: 1px solid var(--hairline);
    background: var(--sunken);
    font-size: max(13px, 0.92em);
  }
  /* In a narrow panel, the title and the buttons take more lines. */
  @container (max-width: 300px) {
    .pinned {
      max-height: calc(33cqh - 40px);
    }
  }
  .folded {
    flex-direction: row-reverse;
    gap: 6px;
  }
  div.pinned h3 {
    flex: none;
    margin: 0 var(--corner, 0) 0 0;
    font-size: var(--type-small);
  }
  button {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 27px;
  }
  button:hover {
    color: var(--ink);
  }
  .number {
    font-weight: 400;
  }
  button :global(svg) {
    width: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
  }
  [aria-expanded='false'] :global(svg) {
    transform: scaleY(-1);
  }
  ul {
    position: relative;
    flex: 1 1 auto;
    margin: 0 -4px;
    padding: 0 4px 3px;
    /* A shadow at the lower edge, which the end of the list covers. */
    background:
      linear-gradient(var(--sunken), var(--sunken)) bottom / 100% 12px no-repeat local,
      radial-gradient(farthest-side at bottom, var(--rim), transparent) left 0 bottom 1px / 100% 8px
        no-repeat;
    list-style: none;
    overflow: auto;
    outline-offset: -2px;
    scrollbar-width: thin;
  }
  .folded ul {
    padding-block: 4px 0;
  }
  :global(.page:not(.tall)) .explained {
    display: none;
  }
</style>
