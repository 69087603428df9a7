<script lang="ts">
  /** The session's actions, of which the teacher chooses the first of the solution and of each later step. */
  import Button from '../../ui/Button.svelte';
  import { type AssignmentDraft, isLeftOut } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';

  let { draft }: { draft: AssignmentDraft } = $props();
  const words = $derived(assignmentMessages.current);
</script>

<div class="actions" role="radiogroup" aria-label={words.splitTitle}>
  {#each draft.actions ?? [] as action, i (i)}
    {@const { type, label, repeat } = action}
    {#if i > draft.split && !isLeftOut(action) && action.at > (draft.actions?.[i - 1]?.at ?? 0)}
      {@const isBreak = draft.beginsStep(i)}
      {@const number = draft.steps.findIndex(({ actions }) => actions[0] === action) + 1}
      <div class="break solution" class:made={isBreak}>
        {#if isBreak}<strong>{words.step(number)}</strong>{/if}
        <Button variant="underlined" onclick={() => draft.setBreak(action, !isBreak)}>
          {isBreak ? words.joinStep : words.splitStep}
        </Button>
      </div>
    {/if}
    <label class:solution={i >= draft.split} class:out={isLeftOut(action)}>
      <input
        type="radio"
        name="assignment-split"
        checked={i === draft.split}
        disabled={isLeftOut(action)}
        onchange={() => draft.choose(action)}
      />
      <code>{type === 'file' ? `${words.saved} ${label}` : label.slice(0, 400)}</code>
      <small>
        {#if repeat === 'reads' || repeat === 'failed' || repeat === 'visitors'}{words[repeat]}
        {:else if typeof repeat === 'string'}<b>{words.unsupported}</b>
        {:else}{i < draft.split ? words.start : words.solution}{/if}
      </small>
    </label>
  {/each}
</div>

<style>
  .actions {
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
    overflow: hidden;
  }
  label {
    display: grid;
    grid-template-columns: auto 1fr auto;
    gap: 0 var(--s2);
    align-items: baseline;
    padding: 5px var(--s2);
  }
  input {
    accent-color: var(--accent);
  }
  code {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  .solution {
    background: color-mix(in srgb, var(--accent) 9%, transparent);
  }
  .break {
    display: flex;
    gap: var(--s2);
    align-items: baseline;
    justify-content: end;
    padding: 0 var(--s2);
    font-size: var(--type-small);
  }
  .made {
    justify-content: space-between;
    border-top: 2px solid var(--accent);
  }
  small,
  .out {
    color: var(--quiet);
  }
  small {
    font-size: var(--type-small);
  }
  b {
    color: var(--warning);
  }
  @media (--phone) {
    small {
      grid-area: 2 / 2;
    }
  }
</style>
