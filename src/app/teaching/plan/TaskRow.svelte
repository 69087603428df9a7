<script lang="ts">
  /** One task in the editor. */
  import {
    type IncidentLevel,
    incidentLevels,
    parseIncidentId,
  } from '../../../lib/incident-name.ts';
  import { setCodeOf } from '../../../worker/for-lessons.ts';
  import {
    type OwnPlan,
    planLimits,
    type PlanTask,
    type PlanWeek,
  } from '../../../worker/for-plans.ts';
  import { messages as onCall } from '../../learning/on-call/messages.ts';
  import { entryOf, factsOf } from '../../learning/plan/task-facts.ts';
  import Button from '../../ui/Button.svelte';
  import { type OwnAssignment, ownAssignments } from '../assignment/own-assignments.ts';
  import type { PlanEditor } from './plan-editor.svelte.ts';
  import { placeTask, replaceTask } from './edits.ts';
  import { focusById } from './focus.ts';
  import { editorMessages } from './messages.ts';
  import { newIncident } from './new-plan.ts';
  import RowButtons from './RowButtons.svelte';
  import { addressOfTask } from './task-address.ts';

  interface Props {
    own: OwnPlan;
    editor: PlanEditor;
    task: PlanTask;
    week: PlanWeek;
    /** Its prerequisites that come later. */
    late: readonly PlanTask[];
    hasLessons: boolean;
  }

  let { own, editor, task, week, late, hasLessons }: Props = $props();

  const words = $derived(editorMessages.current);
  const { kind, title, minutes, href } = $derived(factsOf(task));
  const isKnown = $derived(href !== undefined);
  const assignment = $derived(
    task.kind === 'assignment' ? ownAssignments.find(task.lesson) : undefined,
  );
  const showsSolution = $derived(
    task.kind === 'assignment' && entryOf(task.lesson)?.kind === 'lesson',
  );
  const incident = $derived(task.kind === 'incident' ? parseIncidentId(task.lesson) : undefined);
  const { weeks } = $derived(own.plan);
  const weekIndex = $derived(weeks.findIndex(({ id }) => id === week.id));
  const index = $derived(week.tasks.findIndex(({ id }) => id === task.id));

  /** At the edge of its week, a task moves to the next or the previous one. */
  function move(by: -1 | 1): void {
    const neighbour = week.tasks[index + by] ? undefined : weeks[weekIndex + by];
    const place = neighbour === undefined ? index + by : by > 0 ? 0 : Infinity;
    editor.apply(placeTask(task, (neighbour ?? week).id, place));
  }

  function remove(): void {
    const button = `add-to-${week.id}`;
    editor.removeTask(task, week, title);
    void focusById(button);
  }

  function setPoints({ valueAsNumber }: HTMLInputElement): void {
    if (Number.isNaN(valueAsNumber)) return;
    const points = Math.min(planLimits.points, Math.max(0, Number(valueAsNumber.toFixed(2))));
    editor.apply(replaceTask({ ...task, points }));
  }

  const edit = async (kept: OwnAssignment): Promise<void> =>
    (await import('../assignment/open.ts')).editAssignment(kept);

  function redraw(level: IncidentLevel): void {
    if (task.kind === 'incident')
      editor.apply(replaceTask({ ...task, lesson: newIncident(level) }));
  }

  /** Shows the stored points, except while the teacher types, when "2." must stay. */
  function showPoints(input: HTMLInputElement): void {
    const text = String(task.points);
    if (document.activeElement !== input || !document.hasFocus()) input.value = text;
  }
</script>

<li>
  <div class="name">
    <span class="title">{isKnown || hasLessons ? title : '…'}</span>
    <span class="task-type">
      {kind} · {words.duration(minutes)}
      {#if task.kind === 'exam'}
        · {task.tasks
          ? words.setCode(setCodeOf(task.seed, task.tasks))
          : words.seed(String(task.seed))}
      {:else if incident}· {words.seed(incident.seed)}
      {:else if task.earlier}· {words.earlierVersions(task.earlier.length)}{/if}
      {#if task.points === 0 && task.kind !== 'demo'}· {words.optional}{/if}
    </span>
    {#if incident}
      <span class="tools">
        <select
          class="field"
          aria-label={onCall.current.levelLabel}
          bind:value={() => incident.level, redraw}
        >
          {#each incidentLevels as level (level)}
            <option value={level}>{level}: {onCall.current.levels[level]}</option>
          {/each}
        </select>
        <Button variant="underlined" onclick={() => redraw(incident.level)}>{words.newSeed}</Button>
      </span>
    {/if}
    {#if assignment}
      <span class="tools">
        <Button variant="underlined" onclick={() => edit(assignment)}>
          {words.editAssignment}
        </Button>
      </span>
    {/if}
    {#if showsSolution && task.points > 0}<span class="warning">{words.showsSolution}</span>{/if}
    {#each late as required (required.id)}
      <span class="warning">{words.comesLater(factsOf(required).title)}</span>
    {/each}
    {#if !isKnown && hasLessons}<span class="warning">{words.unknownTask}</span>{/if}
  </div>
  {#if task.kind !== 'demo'}
    <label class="quiet">
      <input
        class="field number"
        type="number"
        min="0"
        max={planLimits.points}
        step="any"
        aria-label={words.pointsFor(title)}
        {@attach showPoints}
        oninput={({ currentTarget }) => setPoints(currentTarget)}
        onblur={({ currentTarget }) => (currentTarget.value = String(task.points))}
      />
      {words.points}
    </label>
  {/if}
  <Button
    class="try"
    icon="external"
    href={addressOfTask(task, own.sources)}
    target="_blank"
    label={task.kind === 'demo' ? words.presentNamed(title) : words.tryNamed(title)}
  >
    {task.kind === 'demo' ? words.present : words.try}
  </Button>
  <RowButtons
    id="task-{task.id}"
    name={title}
    isFirst={index === 0 && weekIndex === 0}
    isLast={index === week.tasks.length - 1 && weekIndex === weeks.length - 1}
    onmove={move}
    onremove={remove}
  />
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 6px;
    padding: 5px 0;
    border-bottom: 1px solid var(--hairline);
    font-size: 14px;
  }
  .name {
    display: grid;
    flex: 1 1 230px;
    grid-template-columns: minmax(0, 1fr);
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  .name .tools {
    margin-top: 3px;
    font-size: var(--type);
  }
  select {
    max-width: 100%;
    font-size: var(--type);
  }
  .warning {
    color: var(--warning);
    font-size: var(--type);
  }
  input {
    width: 64px;
  }
  li > :global(.try) {
    justify-content: start;
    min-width: 88px;
  }
</style>
