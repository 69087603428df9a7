<script lang="ts">
  /** The numbers of all tasks or questions. It is one stop for Tab; the arrow keys move within it. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Flag from './Flag.svelte';
  import { messages } from './messages.ts';
  import type { Sitting } from './sitting.svelte.ts';

  let { sitting }: { sitting: Sitting } = $props();

  const words = $derived(messages.current);
  const current = $derived(sitting.index);
  const hasTasks = $derived(sitting.exam.tasks.length > 0);

  function labelOf(id: string, index: number): string {
    const task = sitting.exam.tasks[index];
    const parts = task
      ? [
          words.task(index + 1),
          task.module.words[i18n.lessonLanguage].title,
          words.points(task.points),
        ]
      : [words.question(index + 1)];
    if (sitting.isStarted(id)) parts.push(task ? words.opened : words.answered);
    if (sitting.isFlagged(id)) parts.push(words.flagged);
    return parts.join(' · ');
  }

  function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const { previousElementSibling: before, nextElementSibling: after } = event.currentTarget;
    const next = { ArrowLeft: before, ArrowUp: before, ArrowRight: after, ArrowDown: after }[
      event.key
    ];
    if (next === undefined) return;
    event.preventDefault();
    (next as HTMLElement | null)?.focus();
  }
</script>

<nav aria-label={hasTasks ? words.allTasks : words.allQuestions}>
  {#each sitting.ids as id, index (id)}
    <button
      class="number"
      class:started={sitting.isStarted(id)}
      aria-current={index === current ? 'step' : undefined}
      aria-label={labelOf(id, index)}
      title={labelOf(id, index)}
      tabindex={index === current ? 0 : -1}
      onclick={() => sitting.show(index)}
      onkeydown={moveFocus}
      {@attach (button) => void (index === current && button.scrollIntoView({ block: 'nearest' }))}
    >
      {index + 1}{#if sitting.isFlagged(id)}<span><Flag /></span>{/if}
    </button>
  {/each}
</nav>

<style>
  nav {
    display: grid;
    flex: none;
    grid-template-columns: repeat(auto-fill, minmax(28px, 1fr));
    align-content: start;
    gap: 5px;
    padding: 12px 20px;
  }
  button {
    position: relative;
    height: 30px;
    border: 1px solid var(--hairline);
    border-radius: 7px;
    color: var(--quiet);
    font-size: var(--type);
    scroll-margin: 24px;
  }
  button:hover {
    border-color: var(--accent);
  }
  .started {
    border-color: var(--rim);
    background: color-mix(in srgb, var(--ink) 13%, transparent);
    color: var(--ink);
    font-weight: 620;
  }
  [aria-current] {
    border-color: var(--accent);
    box-shadow: 0 0 0 1px var(--accent);
    color: var(--ink);
  }
  span {
    position: absolute;
    top: -5px;
    right: -5px;
    display: grid;
  }
  @media (--tablet), (max-height: 500px) {
    nav {
      grid-template-columns: none;
      grid-auto-columns: 36px;
      grid-auto-flow: column;
      padding: 8px 16px;
      overflow-x: auto;
      scrollbar-width: none;
    }
  }
</style>
