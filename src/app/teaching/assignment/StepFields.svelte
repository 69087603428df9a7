<script lang="ts">
  /** The task, the goals and the hints of one step. */
  import Button from '../../ui/Button.svelte';
  import type { AssignmentDraft, DraftStep } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';
  import PointsInput from './PointsInput.svelte';

  let { draft, step, index }: { draft: AssignmentDraft; step: DraftStep; index: number } = $props();
  const uid = $props.id();
  const words = $derived(assignmentMessages.current);
  const saved = $derived(draft.saved);
  const texts = $derived(step.texts);
  const isOneOfSeveral = $derived(draft.steps.length > 1);

  const maxHints = 5;
</script>

<section class:framed={isOneOfSeveral} aria-label={words.step(index + 1)}>
  {#if isOneOfSeveral}<h4>{words.step(index + 1)}</h4>{/if}
  <label>
    {words.task}
    <textarea class="task" rows="3" aria-describedby={uid} bind:value={texts.task}></textarea>
  </label>
  <p id={uid}>{words.taskAbout}</p>
  <p>
    <b>{words.goalsTitle}</b>
    {#if step.goals === undefined}{words.proposing}
    {:else}{step.goals.length === 0 ? words.noChange : words.goalsAbout}{/if}
  </p>
  {#each step.goals ?? [] as { goal, key, sentence, isTicked, points }, i (goal.id)}
    {@const result = draft.verdict?.goals[index]?.[goal.id]}
    <div class="goal">
      <input
        type="checkbox"
        aria-label={words.useGoal(i + 1)}
        checked={isTicked}
        onchange={(event) => (saved.ticks[key] = event.currentTarget.checked)}
      />
      <textarea
        rows="1"
        maxlength="500"
        aria-label={words.sentence(i + 1)}
        disabled={!isTicked}
        value={sentence}
        oninput={(event) => (saved.sentences[key] = event.currentTarget.value)}></textarea>
      {#if saved.isGraded}
        <PointsInput
          value={points}
          label={words.goalPoints(i + 1)}
          disabled={!isTicked}
          onchange={(value) => (saved.points[key] = value)}
        />
      {/if}
      {#if result?.isMetBySolution === false}<small class="bad">{words.notMet}</small>
      {:else if result?.isMetAtStart}<small class="warning">{words.metAtStart}</small>
      {:else if result}<small class="good">{words.met}</small>{/if}
    </div>
  {/each}
  {#each texts.hints.keys() as i (i)}
    <div class="row">
      <label>{words.hint(i + 1)}<textarea rows="2" bind:value={texts.hints[i]}></textarea></label>
      <Button
        icon="close"
        aria-label={words.removeHint(i + 1)}
        onclick={() => texts.hints.splice(i, 1)}
      />
    </div>
  {/each}
  {#if texts.hints.length < maxHints}
    <Button variant="outlined" onclick={() => texts.hints.push('')}>{words.addHint}</Button>
  {/if}
</section>

<style>
  textarea.task {
    min-height: 64px;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .goal {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: 0 var(--s2);
    align-items: center;
    margin-bottom: 6px;
  }
  small {
    grid-column: 2;
    font-size: var(--type-small);
  }
  .good {
    color: var(--ready);
  }
  .warning {
    color: var(--warning);
  }
  .bad {
    color: var(--failed);
  }
  @media (--phone) {
    .goal > :global(.points) {
      grid-column: 2;
      justify-self: start;
      margin-top: 2px;
    }
  }
</style>
