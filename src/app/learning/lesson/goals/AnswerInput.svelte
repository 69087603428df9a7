<script lang="ts">
  /**
   * The input for a goal that asks a question. The answer is typed, or clicked in the cluster view.
   */
  import type { GoalView } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import { selection } from '../../../state/selection.svelte.ts';
  import { world } from '../../../state/world.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import { readDraft, writeDraft } from '../input-drafts.ts';
  import { lesson } from '../lesson.svelte.ts';
  import { objectNameOf } from '../object-name.ts';
  import { messages } from '../messages.ts';
  import { cleanAnswer } from './clean-answer.ts';

  let { goal, labelledby }: { goal: GoalView; labelledby: string } = $props();

  const draftKey = $derived(`${lesson.stepKey}/${goal.id}`);
  let text = $derived(readDraft(draftKey));
  const isWaiting = $derived(!lifecycle.isInPast && lesson.view?.isShown !== true);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    writeDraft(draftKey, '');
    const answer = cleanAnswer(text);
    if (answer !== '') void world.move({ do: 'tell', goal: goal.id, answer });
  }

  /** A selection in the cluster view is the answer, and does not open the inspector. */
  $effect(() => {
    const { selected } = selection;
    if (goal.asks !== 'object' || selected === undefined || !isWaiting) return;
    const answer = objectNameOf(selected, world.model);
    if (answer === undefined) return;
    selection.select(undefined);
    void world.move({ do: 'tell', goal: goal.id, answer });
  });
</script>

{#if goal.asks === 'object'}
  <span class="pick">{messages.current.pick}</span>
{:else}
  <form onsubmit={submit}>
    <input
      bind:value={text}
      oninput={({ currentTarget }) => writeDraft(draftKey, currentTarget.value)}
      aria-labelledby={labelledby}
      aria-invalid={goal.why?.is === 'wrong' && goal.answer === cleanAnswer(text)}
      inputmode={goal.asks === 'number' ? 'decimal' : 'text'}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      disabled={!isWaiting}
    />
    <Button variant="strong" disabled={!isWaiting}>{messages.current.answer}</Button>
  </form>
{/if}

<style>
  form {
    display: flex;
    gap: 6px;
    margin-top: 6px;
  }
  input {
    flex: 1;
    min-width: 0;
    height: 32px;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: 8px;
    background: var(--screen);
    color: var(--ink);
    font: 14px var(--mono);
  }
  form > :global(.button) {
    height: 32px;
  }
  .pick {
    display: block;
    color: var(--accent);
    font-size: 14px;
  }
  input[aria-invalid='true'] {
    border-color: var(--warning);
    outline-color: var(--warning);
  }
</style>
