<script lang="ts">
  /** The editor of a plan. Every change is stored at once. */
  import { onMount, tick, untrack } from 'svelte';
  import { hasNewChanges, type OwnPlan, planLimits, tasksOf } from '../../../worker/for-plans.ts';
  import { library } from '../../learning/packs/library.svelte.ts';
  import { entryOf, factsOf } from '../../learning/plan/task-facts.ts';
  import { navigation } from '../../state/navigation.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { ownAssignments } from '../assignment/own-assignments.ts';
  import DueDates from './DueDates.svelte';
  import { PlanEditor } from './plan-editor.svelte.ts';
  import { insertWeek } from './edits.ts';
  import { focusById } from './focus.ts';
  import GiveOut from './GiveOut.svelte';
  import { remember } from './make-assignment.ts';
  import { editorMessages } from './messages.ts';
  import { newWeek } from './new-plan.ts';
  import { ownPlans } from './own-plans.ts';
  import { latePrerequisites } from './prerequisites.ts';
  import Preview from './Preview.svelte';
  import Syllabus from './Syllabus.svelte';
  import TaskPicker from './TaskPicker.svelte';
  import { totalsOf } from './totals.ts';
  import { updatePlan } from './update-plan.ts';
  import WeekCard from './WeekCard.svelte';

  let { own }: { own: OwnPlan } = $props();

  const planId = untrack(() => own.plan.id);
  const editor = new PlanEditor(planId);

  let dialog = $state<'give' | 'preview'>();
  /** The id of the week to which tasks are being added. */
  let picking = $state<string>();
  let hasLessons = $state(false);

  const words = $derived(editorMessages.current);
  const { plan } = $derived(own);
  const hasChanges = $derived(hasNewChanges(own));
  const late = $derived(latePrerequisites(plan, entryOf));
  const pickedWeek = $derived(plan.weeks.find(({ id }) => id === picking));

  $effect(() => void ownPlans.openLessons(own).then(() => (hasLessons = true)));
  $effect(() => {
    void [library.packs, ownAssignments.all];
    untrack(() => void updatePlan(planId));
  });

  onMount(() => {
    remember(undefined);
    const week = plan.weeks.find(({ id }) => id === navigation.catalogue?.week);
    if (week !== undefined) void focusById(`add-to-${week.id}`);
  });

  function setText(field: 'title' | 'about', text: string): void {
    editor.apply((before) => ({ ...before, [field]: text }));
  }

  function addWeek(): void {
    const week = newWeek();
    editor.apply(insertWeek(week, plan.weeks.length));
    void focusById(`title-${week.id}`);
  }

  async function undo(): Promise<void> {
    editor.undo();
    await tick();
    if (editor.lastUndo === undefined) await focusById('plan-state');
  }
</script>

<div class="screen-only">
  <div class="bar">
    <div class="columns tools">
      <a class="up" href="#plans">{words.allPlans}</a>
      <p
        id="plan-state"
        role="status"
        tabindex="-1"
        class:warning={ownPlans.isUnsaved || (own.given && hasChanges)}
      >
        {ownPlans.isUnsaved ? words.unsaved : words.saved(words.state(plan.revision, hasChanges))}
      </p>
      <div class="undo" role="status">
        {#if editor.lastUndo}
          <span>{editor.lastUndo.text}</span>
          <Button variant="outlined" size="medium" icon="undo" onclick={undo}>{words.undo}</Button>
        {/if}
      </div>
      <Button variant="outlined" size="medium" onclick={() => (dialog = 'preview')}>
        {words.preview}
      </Button>
      <Button variant="outlined" size="medium" onclick={() => print()}>{words.print}</Button>
      <Button variant="strong" size="medium" icon="share" onclick={() => (dialog = 'give')}>
        {words.giveOut}
      </Button>
    </div>
  </div>
  <div class="columns body">
    <h1 class="unseen">{plan.title || words.untitled}</h1>
    <div class="texts">
      <label class="labelled">
        {words.title}
        <input
          class="field title"
          maxlength={planLimits.title}
          placeholder={words.titleExample}
          bind:value={() => plan.title, (text) => setText('title', text)}
        />
      </label>
      <label class="labelled">
        {words.description}
        <textarea
          class="field"
          maxlength={planLimits.about}
          bind:value={() => plan.about, (text) => setText('about', text)}></textarea>
      </label>
    </div>
    <div class="tools summary">
      <DueDates {plan} {editor} />
      <p class="quiet">{totalsOf(tasksOf(plan))}</p>
    </div>
    {#each plan.weeks as week, index (week.id)}
      <WeekCard
        {own}
        {editor}
        {week}
        {index}
        {late}
        {hasLessons}
        onadd={() => (picking = week.id)}
      />
    {/each}
    <div>
      <Button
        id="add-week"
        variant="outlined"
        size="medium"
        icon="plus"
        disabled={plan.weeks.length >= planLimits.weeks}
        onclick={addWeek}
      >
        {words.addWeek}
      </Button>
    </div>
    {#if plan.retired.length > 0}
      <section class="retired">
        <h2>{words.retired}</h2>
        <p class="quiet">{words.retiredAbout}</p>
        <ul>
          {#each plan.retired as task (task.id)}<li>{factsOf(task).title}</li>{/each}
        </ul>
      </section>
    {/if}
  </div>
</div>
<div class="printed"><Syllabus {plan} /></div>

{#if pickedWeek}<TaskPicker
    {plan}
    {editor}
    week={pickedWeek}
    onclose={() => (picking = undefined)}
  />{/if}
{#if dialog === 'give'}<GiveOut {own} onclose={() => (dialog = undefined)} />{/if}
{#if dialog === 'preview'}<Preview {own} onclose={() => (dialog = undefined)} />{/if}

<style>
  .bar {
    position: sticky;
    top: 0;
    z-index: 1;
    padding: 8px 0;
    border-bottom: 1px solid var(--hairline);
    background: var(--paper);
  }
  .bar p {
    flex: 1 1 200px;
    padding-inline: 8px;
    outline: none;
    color: var(--quiet);
    font-size: var(--type);
  }
  .bar .warning {
    color: var(--warning);
    font-weight: 600;
  }
  .body {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
    padding-block: 14px 72px;
  }
  .texts {
    display: grid;
    gap: 8px;
  }
  .texts .title {
    font-size: 21px;
    font-weight: 680;
  }
  .summary {
    justify-content: space-between;
  }
  .retired ul {
    margin: 8px 0 0;
    font-size: 14px;
  }
  .undo {
    display: flex;
    align-items: center;
    gap: 8px;
    max-width: 290px;
    font-size: var(--type);
  }
  .undo span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media screen {
    .printed {
      display: none;
    }
  }
  @media (--phone) {
    .bar {
      position: static;
    }
    .bar p {
      flex-basis: 100%;
      order: 1;
      padding: 0;
    }
    .up {
      flex-basis: 100%;
    }
    /* The bar scrolls away here. */
    .undo {
      position: fixed;
      inset: auto 12px 12px;
      z-index: 1;
      justify-content: space-between;
      max-width: none;
    }
    .undo:has(span) {
      padding: 6px 6px 6px 14px;
      border: 1px solid var(--rim);
      border-radius: 12px;
      background: var(--raised);
    }
  }
</style>
