<script lang="ts">
  /** One task of a plan: its state, its title as a link, its length and its points. */
  import type { PlanTask } from '../../../worker/for-plans.ts';
  import Icon from '../../ui/Icon.svelte';
  import { linkTarget } from '../catalogue/state.svelte.ts';
  import { roundPoints } from './format.ts';
  import { messages } from './messages.ts';
  import { factsOf } from './task-facts.ts';
  import type { TaskWork } from './task-work.ts';

  interface Props {
    task: PlanTask;
    work: TaskWork | undefined;
    isLink: boolean;
    isOverdue?: boolean;
    isRetired?: boolean;
  }

  let { task, work, isLink, isOverdue = false, isRetired = false }: Props = $props();

  const words = $derived(messages.current);
  const { kind, title, about, minutes, href } = $derived(factsOf(task));
  const state = $derived(work?.state ?? 'new');
  const points = $derived.by(() => {
    if (isRetired) return '';
    if (task.points === 0) return words.optional;
    return work?.share === undefined
      ? words.points(task.points)
      : words.pointsOf(roundPoints(work.share * task.points), task.points);
  });
  const facts = $derived([
    kind,
    href === undefined ? about : words.minutes(minutes),
    task.kind === 'exam' && task.points > 0 && href !== undefined && about,
  ]);
</script>

<li class={state}>
  <span class="sign" style:--share={work?.share ?? 0} aria-hidden="true">
    {#if state === 'done'}<Icon name="tick" />{/if}
  </span>
  <div class="text">
    {#if isLink && href !== undefined}<a class="title" {href} target={linkTarget()}>{title}</a>
    {:else}<span class="title">{title}</span>{/if}
    <small>{facts.filter((fact) => fact).join(' · ')}</small>
  </div>
  <div class="result number">
    <span>{points}</span>
    {#if isOverdue}<small class="overdue">{words.overdue}</small>
    {:else if state !== 'new'}<small>{words.states[state]}</small>{/if}
  </div>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: 22px minmax(0, 1fr) auto;
    align-items: center;
    gap: 12px;
    padding: 6px 12px;
    border-radius: 10px;
  }
  li:has(a):hover {
    background: color-mix(in srgb, var(--accent) 9%, transparent);
  }
  .sign {
    display: grid;
    place-items: center;
    height: 22px;
    border: 1.5px solid var(--rim);
    border-radius: 50%;
  }
  .started .sign {
    border-color: var(--accent);
    background: conic-gradient(var(--accent) calc(var(--share) * 1turn), transparent 0);
  }
  .done .sign {
    border-color: var(--ready);
    background: var(--ready);
    color: var(--paper);
  }
  .sign :global(svg) {
    width: 14px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2.2;
  }
  .text,
  .result {
    display: grid;
    overflow-wrap: anywhere;
  }
  .title {
    color: var(--ink);
    font-weight: 600;
    text-decoration: none;
  }
  a.title {
    color: var(--accent);
  }
  /* The whole row opens the task. */
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  .result {
    font-size: 14px;
    text-align: right;
  }
  small {
    color: var(--quiet);
    font-size: var(--type);
  }
  .overdue {
    color: var(--failed);
    font-weight: 600;
  }
</style>
