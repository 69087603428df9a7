<script lang="ts">
  /** The assignments that the teacher has made, and the one that the form is changing. */
  import Button from '../../ui/Button.svelte';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import { importSession } from '../../state/sessions/saved-sessions.ts';
  import { world } from '../../state/world.svelte.ts';
  import type { AssignmentDraft } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';
  import { type OwnAssignment, ownAssignments } from './own-assignments.ts';

  let { draft, close }: { draft: AssignmentDraft; close: () => void } = $props();
  const words = $derived(assignmentMessages.current);
  let isOpen = $state(false);

  async function replaceDraft(own?: OwnAssignment): Promise<void> {
    const action = own ? words.edit : words.startNew;
    if (draft.hasUnkeptText && !(await askToConfirm(action, words.confirmReplace))) return;
    draft.reset(own);
    isOpen = false;
    await draft.load();
  }

  async function remove({ id, title }: OwnAssignment): Promise<void> {
    if (await askToConfirm(words.remove, words.confirmRemove(title))) ownAssignments.remove(id);
  }

  /** Opens the assignment's session. The next form has the same texts, and that session's actions. */
  async function changeActions({ session }: OwnAssignment): Promise<void> {
    draft.saved.isReopened = false;
    draft.save();
    close();
    await importSession(session, 'file', world.play);
  }
</script>

{#if ownAssignments.all.length > 0}
  <details bind:open={isOpen}>
    <summary>{words.kept(ownAssignments.all.length)}</summary>
    <ul>
      {#each ownAssignments.all.toReversed() as own (own.id)}
        <li>
          <span>
            <bdi>{own.title}</bdi>
            <small>{own.isGraded ? words.total(own.maxPoints) : words.practice}</small>
          </span>
          <Button
            variant="outlined"
            aria-label="{words.edit}: {own.title}"
            onclick={() => replaceDraft(own)}
          >
            {words.edit}
          </Button>
          <Button aria-label="{words.remove}: {own.title}" onclick={() => remove(own)}>
            {words.remove}
          </Button>
        </li>
      {/each}
    </ul>
  </details>
{/if}
{#if draft.replaced}
  {@const own = draft.replaced}
  <div class="changing">
    <span>{words.changing(own.title)}</span>
    {#if draft.saved.isReopened}
      <Button variant="outlined" onclick={() => changeActions(own)}>{words.changeActions}</Button>
    {/if}
    <Button variant="outlined" onclick={() => replaceDraft()}>{words.startNew}</Button>
  </div>
{/if}

<style>
  details {
    margin-top: var(--s2);
  }
  summary {
    padding-block: var(--s1);
    color: var(--accent);
    font-weight: 600;
    cursor: pointer;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li,
  .changing {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s2);
    align-items: center;
    padding: var(--s1) var(--s2);
  }
  li {
    border-top: 1px solid var(--hairline);
  }
  .changing {
    margin-top: var(--s1);
    border-radius: var(--radius);
    background: color-mix(in srgb, var(--accent) 9%, transparent);
  }
  span {
    flex: 1 1 180px;
    overflow-wrap: anywhere;
  }
  small {
    color: var(--quiet);
    white-space: nowrap;
  }
</style>
