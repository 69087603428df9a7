<script lang="ts">
  /** One week in the editor. */
  import {
    isDay,
    type OwnPlan,
    planLimits,
    type PlanTask,
    type PlanWeek,
  } from '../../../worker/for-plans.ts';
  import Button from '../../ui/Button.svelte';
  import type { PlanEditor } from './plan-editor.svelte.ts';
  import { changeWeek, moveWeek, outcomesOf } from './edits.ts';
  import { focusById } from './focus.ts';
  import { editorMessages } from './messages.ts';
  import RowButtons from './RowButtons.svelte';
  import { totalsOf } from './totals.ts';
  import TaskRow from './TaskRow.svelte';

  interface Props {
    own: OwnPlan;
    editor: PlanEditor;
    week: PlanWeek;
    index: number;
    /** The prerequisites that come after a task, by its id. */
    late: ReadonlyMap<string, readonly PlanTask[]>;
    /** Whether the plan's own lessons have been read. */
    hasLessons: boolean;
    onadd: () => void;
  }

  let { own, editor, week, index, late, hasLessons, onadd }: Props = $props();

  const words = $derived(editorMessages.current);
  const name = $derived(words.week(index + 1));
  const { weeks } = $derived(own.plan);

  const change = (fields: Partial<PlanWeek>): void =>
    void editor.apply(changeWeek(week.id, fields));

  function remove(): void {
    const next = weeks[index + 1];
    editor.removeWeek(week, index, week.title || name);
    void focusById(next ? `title-${next.id}` : 'add-week');
  }
</script>

<section aria-label={name}>
  <header>
    <h2 class="number">{index + 1}<span class="unseen">. {week.title}</span></h2>
    <input
      id="title-{week.id}"
      class="field title"
      aria-label={words.weekTitle}
      placeholder={words.weekTitle}
      maxlength={planLimits.title}
      bind:value={() => week.title, (title) => change({ title })}
    />
    <label class="quiet">
      {words.due}
      <input
        class="field"
        type="date"
        max="9999-12-31"
        bind:value={() => week.due ?? '', (day) => change({ due: isDay(day) ? day : undefined })}
      />
    </label>
    <RowButtons
      id="week-{week.id}"
      {name}
      isFirst={index === 0}
      isLast={index === weeks.length - 1}
      onmove={(by) => editor.apply(moveWeek(week.id, index + by))}
      onremove={remove}
    />
  </header>
  <div>
    <ul>
      {#each week.tasks as task (task.id)}
        <TaskRow {own} {editor} {task} {week} late={late.get(task.id) ?? []} {hasLessons} />
      {/each}
    </ul>
    <div class="tools">
      <Button id="add-to-{week.id}" variant="outlined" icon="plus" onclick={onadd}>
        {words.addTask}
      </Button>
      <span class="quiet">{totalsOf(week.tasks)}</span>
    </div>
  </div>
  <div class="texts">
    <label class="labelled">
      {words.outcomesField}
      <textarea
        class="field"
        maxlength={planLimits.outcome}
        bind:value={
          () => week.outcomes.join('\n'), (text) => change({ outcomes: outcomesOf(text) })
        }></textarea>
    </label>
    <label class="labelled">
      {words.notesField}
      <textarea
        class="field"
        maxlength={planLimits.notes}
        bind:value={() => week.notes ?? '', (notes) => change({ notes })}></textarea>
    </label>
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 5fr) minmax(0, 3fr);
    gap: 10px 24px;
    padding: 12px 16px 16px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    align-items: center;
    gap: 8px 12px;
  }
  h2 {
    min-width: 24px;
    color: var(--accent);
  }
  .title {
    flex: 1 1 240px;
    font-size: 16px;
    font-weight: 600;
  }
  ul {
    margin: 0 0 8px;
    padding: 0;
    list-style: none;
  }
  .texts {
    display: grid;
    align-content: start;
    gap: 8px;
  }
  @media (--tablet) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
