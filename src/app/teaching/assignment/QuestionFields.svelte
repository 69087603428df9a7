<script lang="ts">
  /** The questions that follow the last step. */
  import { tick } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import type { AssignmentDraft } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';
  import PointsInput from './PointsInput.svelte';

  let { draft }: { draft: AssignmentDraft } = $props();
  const words = $derived(assignmentMessages.current);
  const questions = $derived(draft.saved.questions);
  let list: HTMLElement;

  const maxQuestions = 20;
  const maxOptions = 8;
  const emptyOption = () => ({ text: '', isRight: false });

  async function add(isTyped: boolean): Promise<void> {
    const rest = isTyped ? { answer: '', options: [] } : { options: [1, 2, 3].map(emptyOption) };
    questions.push({ text: '', points: 1, ...rest });
    await tick();
    list.lastElementChild?.querySelector('textarea')?.focus();
  }

  async function remove(index: number): Promise<void> {
    const text = questions[index]?.text ?? '';
    if (text === '' || (await askToConfirm(words.removeQuestion(index + 1), text)))
      questions.splice(index, 1);
  }
</script>

<div bind:this={list}>
  {#each questions as question, i (question)}
    <section class="framed" aria-label={words.question(i + 1)}>
      <div class="row head">
        <label>
          {words.question(i + 1)}
          <textarea rows="1" maxlength="500" bind:value={question.text}></textarea>
        </label>
        {#if draft.saved.isGraded}
          <PointsInput
            value={question.points}
            label={words.questionPoints(i + 1)}
            onchange={(value) => (question.points = value)}
          />
        {/if}
        <Button icon="close" aria-label={words.removeQuestion(i + 1)} onclick={() => remove(i)} />
      </div>
      {#if question.answer === undefined}
        <p>{words.optionsAbout}</p>
        {#each question.options as option, n (option)}
          <div class="option">
            <input
              type="checkbox"
              aria-label={words.isRight(n + 1)}
              bind:checked={option.isRight}
            />
            <input
              type="text"
              maxlength="300"
              aria-label={words.option(n + 1)}
              placeholder={words.option(n + 1)}
              bind:value={option.text}
            />
          </div>
        {/each}
        {#if question.options.length < maxOptions}
          <Button onclick={() => question.options.push(emptyOption())}>{words.addOption}</Button>
        {/if}
      {:else}
        <label>
          {words.answer}<input type="text" maxlength="200" bind:value={question.answer} />
        </label>
        <p>{words.answerAbout}</p>
      {/if}
    </section>
  {/each}
</div>
{#if questions.length < maxQuestions}
  <div class="add">
    <Button variant="outlined" onclick={() => add(false)}>{words.addChoice}</Button>
    <Button variant="outlined" onclick={() => add(true)}>{words.addTyped}</Button>
  </div>
{/if}

<style>
  div.row.head {
    display: flex;
    flex-wrap: wrap;
  }
  .head label {
    flex: 1 1 220px;
  }
  .option {
    display: flex;
    gap: var(--s2);
    align-items: center;
    margin-bottom: var(--s1);
  }
  .add {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
