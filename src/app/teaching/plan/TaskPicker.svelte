<script lang="ts">
  /** The dialog that adds tasks to a week. */
  import { type CoursePlan, planLimits, type PlanWeek } from '../../../worker/for-plans.ts';
  import { messages as planMessages } from '../../learning/plan/messages.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import {
    addChoice,
    allChoices,
    type Choice,
    findInPlan,
    searchChoices,
    type TaskType,
  } from './choices.ts';
  import type { PlanEditor } from './plan-editor.svelte.ts';
  import { makeAssignmentFor } from './make-assignment.ts';
  import { editorMessages } from './messages.ts';
  import { totalsOf } from './totals.ts';

  interface Props {
    plan: CoursePlan;
    editor: PlanEditor;
    week: PlanWeek;
    onclose: () => void;
  }

  let { plan, editor, week, onclose }: Props = $props();

  let dialog: Dialog;
  let query = $state('');
  let type = $state<TaskType | ''>('');
  let lastAdded = $state<string>();

  const words = $derived(editorMessages.current);
  const { kinds } = $derived(planMessages.current);
  const index = $derived(plan.weeks.findIndex(({ id }) => id === week.id));
  const choices = $derived(allChoices());
  const found = $derived(
    searchChoices(choices, query).filter((choice) => type === '' || choice.type === type),
  );
  const isFull = $derived(week.tasks.length >= planLimits.tasks);

  async function add(choice: Choice): Promise<void> {
    if (await addChoice(editor, week.id, choice)) lastAdded = choice.title;
  }
</script>

<Dialog
  class="plan-dialog"
  title={words.addTo(index + 1, week.title)}
  width={760}
  bind:this={dialog}
  {onclose}
>
  <div class="filters">
    <input
      class="field"
      type="search"
      data-focus
      aria-label={words.search}
      placeholder={words.search}
      bind:value={query}
    />
    <select class="field" aria-label={words.type} bind:value={type}>
      <option value="">{words.allTypes}</option>
      {#each Object.entries(kinds) as [value, name] (value)}<option {value}>{name}</option>{/each}
    </select>
  </div>
  <ul>
    {#each found as choice (choice.key)}
      {@const at = findInPlan(plan, choice)?.weekIndex}
      {@const action =
        at === undefined ? words.add : at === index ? words.added : words.moveHere(at + 1)}
      <li>
        <div>
          <b>{choice.title}</b>
          <span class="task-type">
            {[kinds[choice.type], choice.minutes && words.duration(choice.minutes), choice.origin]
              .filter(Boolean)
              .join(' · ')}
          </span>
          <p>{choice.about}</p>
        </div>
        <Button
          variant={at === index ? 'plain' : 'outlined'}
          icon={at === index ? 'tick' : undefined}
          aria-label="{action}: {choice.title}"
          aria-disabled={at === index || isFull}
          onclick={({ detail }) => at === index || isFull || detail > 1 || add(choice)}
        >
          {action}
        </Button>
      </li>
    {:else}<li>{words.nothingFound}</li>{/each}
  </ul>
  {#snippet footer()}
    <p class="status" role="status">
      {isFull ? words.weekIsFull : lastAdded && words.wasAdded(lastAdded)}
      {totalsOf(week.tasks)}
    </p>
    <Button variant="outlined" size="medium" onclick={() => makeAssignmentFor(plan.id, week.id)}>
      {words.makeAssignment}
    </Button>
    <Button variant="strong" size="medium" onclick={() => dialog.close()}>{words.done}</Button>
  {/snippet}
</Dialog>

<style>
  .filters {
    display: flex;
    gap: var(--s2);
    padding: 4px 0 8px;
  }
  input {
    flex: 1;
  }
  ul {
    height: clamp(120px, 100dvh - 290px, 520px);
    margin: 0;
    padding: 0 4px 0 0;
    overflow-y: auto;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    padding: 6px 0;
    border-top: 1px solid var(--hairline);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  li > :global(.button) {
    flex: none;
  }
  b {
    display: block;
    font-weight: 600;
  }
  p {
    margin: 0;
    color: var(--quiet);
    font-size: var(--type);
  }
  .status {
    flex: 1 1 200px;
  }
</style>
