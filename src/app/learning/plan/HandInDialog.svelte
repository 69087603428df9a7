<script lang="ts">
  /** Asks who the learner is, shows what the file will have, and saves it. */
  import {
    type CoursePlan,
    maxLearnerIdLength,
    maxSubmissionBytes,
    type PlanTask,
    tasksOf,
  } from '../../../worker/for-plans.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { progress as learner } from '../progress/progress.svelte.ts';
  import UnsettledNote from '../progress/UnsettledNote.svelte';
  import { messages as lessonMessages } from '../lesson/messages.ts';
  import { roundPoints } from './format.ts';
  import { messages } from './messages.ts';
  import { PlanProgress } from './plan-progress.svelte.ts';
  import { planHistory } from './plan-history.ts';
  import { type SavedSubmission, saveSubmission } from './save-submission.ts';
  import { factsOf } from './task-facts.ts';

  interface Props {
    plan: CoursePlan;
    offersSingle: boolean;
    onclose: (isSingle?: boolean) => void;
  }

  let { plan, offersSingle, onclose }: Props = $props();

  const progress = new PlanProgress(() => plan);
  const words = $derived(messages.current);
  let saved = $state.raw<SavedSubmission>();
  let problem = $state<'noName' | 'saveFailed'>();
  let isSaving = $state(false);
  let nameField: HTMLElement;

  const isInFile = ({ id }: PlanTask): boolean => progress.work?.get(id)?.stamp !== undefined;
  const included = $derived([...tasksOf(plan), ...plan.retired].filter(isInFile));
  const missing = $derived(tasksOf(plan).filter((task) => task.points > 0 && !isInFile(task)));
  const titlesOf = (tasks: readonly PlanTask[]): string[] =>
    tasks.map((task) => factsOf(task).title);

  function describe(task: PlanTask): string {
    const { share, attempts = [], state } = progress.work?.get(task.id) ?? {};
    if (plan.retired.includes(task)) return words.retired;
    if (task.points === 0 || share === undefined) return words.states[state ?? 'new'];
    const points = words.pointsOf(roundPoints(share * task.points), task.points);
    return attempts.length > 1 ? `${points} · ${words.firstOf(attempts.length)}` : points;
  }

  async function save(): Promise<void> {
    if (isSaving || included.length === 0) return;
    const name = learner.name.trim();
    problem = name === '' ? 'noName' : undefined;
    if (name === '') return nameField.focus();
    [isSaving, saved] = [true, undefined];
    saved = await saveSubmission(plan, name, planHistory.learnerId.trim()).catch(() => undefined);
    isSaving = false;
    if (saved === undefined) problem = 'saveFailed';
  }

  function saveOnEnter({ key, isComposing }: KeyboardEvent): void {
    if (key === 'Enter' && !isComposing) void save();
  }
</script>

<!-- There is no form, because a sandboxed frame may forbid forms. -->
<Dialog title={words.handIn} width={600} onclose={() => onclose()}>
  <p>{words.handInAbout(plan.title)}</p>
  <div class="fields">
    <label>
      {words.name}
      <input
        autocomplete="name"
        maxlength="80"
        data-focus
        aria-invalid={problem === 'noName' && learner.name.trim() === ''}
        bind:this={nameField}
        bind:value={learner.name}
        onkeydown={saveOnEnter}
      />
    </label>
    <label>
      {words.learnerId}
      <input
        maxlength={maxLearnerIdLength}
        bind:value={planHistory.learnerId}
        onkeydown={saveOnEnter}
      />
    </label>
  </div>
  {#if progress.work === undefined}<p class="quiet">{words.loading}</p>
  {:else}
    {#if included.length === 0}<p>{words.noWork}</p>
    {:else}
      <h3>{words.inFile(included.length)}</h3>
      <ul>
        {#each included as task (task.id)}
          <li><span>{factsOf(task).title}</span> <span class="quiet">{describe(task)}</span></li>
        {/each}
      </ul>
    {/if}
    {#if missing.length > 0}
      <details open={missing.length <= 5}>
        <summary>{words.notInFile(missing.length)}</summary>
        <ul>
          {#each missing as task (task.id)}
            <li>
              <span>{factsOf(task).title}</span>
              <span class="quiet">
                {progress.stateOf(task) === 'new' ? words.points(task.points) : words.stillRunning}
              </span>
            </li>
          {/each}
        </ul>
      </details>
    {/if}
    <p class="quiet">{lifecycle.isForeign ? words.notForeign : words.thisBrowser}</p>
  {/if}
  {#snippet footer()}
    <div class="outcome" role="status">
      {#if !saved}<UnsettledNote />{/if}
      {#if problem}<p class="bad">{words[problem]}</p>{/if}
      {#if saved}
        {#if progress.pointsOf(tasksOf(plan)) > saved.points}
          <p class="bad">{lessonMessages.current.handInOutdated}</p>
        {:else}<p class="good">{words.saved(saved.fileName)}</p>{/if}
        {#if saved.tooLarge.length > 0}<p class="bad">
            {words.tooLarge(maxSubmissionBytes / 2 ** 20, titlesOf(saved.tooLarge))}
          </p>{/if}
        {#if saved.unloaded.length > 0}<p class="bad">
            {words.unloaded(titlesOf(saved.unloaded))}
          </p>{/if}
      {/if}
    </div>
    {#if offersSingle}
      <Button size="medium" onclick={() => onclose(true)}>{words.onlyThisTask}</Button>
    {/if}
    <Button
      variant="strong"
      size="medium"
      disabled={included.length === 0}
      aria-busy={isSaving}
      onclick={() => void save()}
    >
      {words.saveFile}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: var(--s2) 0 0;
  }
  .fields {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--s3);
    margin-top: var(--s3);
  }
  label {
    display: grid;
    flex: 1 1 220px;
    gap: var(--s1);
  }
  input {
    min-width: 0;
    height: 34px;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: 8px;
    background: var(--screen);
    font-size: 16px;
  }
  input[aria-invalid='true'] {
    border-color: var(--failed);
  }
  h3,
  summary {
    margin: var(--s4) 0 var(--s1);
    font-size: 14px;
    font-weight: 660;
  }
  summary {
    cursor: pointer;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding-block: 3px;
    border-top: 1px solid var(--hairline);
  }
  li .quiet {
    flex: none;
    max-width: 55%;
    text-align: right;
  }
  .outcome {
    flex-basis: 100%;
    min-width: 0;
  }
  .outcome p {
    margin: 0 0 var(--s1);
  }
  .quiet {
    color: var(--quiet);
  }
  .good {
    color: var(--ready);
  }
  .bad {
    color: var(--failed);
  }
</style>
