<script lang="ts">
  /** The dialog in which a teacher turns the session into an assignment. */
  import { untrack } from 'svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import ActionList from './ActionList.svelte';
  import type { AssignmentDraft } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';
  import KeptList from './KeptList.svelte';
  import QuestionFields from './QuestionFields.svelte';
  import Sharing from './Sharing.svelte';
  import StepFields from './StepFields.svelte';
  import { languages, lessonLanguages } from '../../../lib/languages.ts';
  import ManualLink from '../../ui/ManualLink.svelte';

  let { draft, onclose }: { draft: AssignmentDraft; onclose: () => void } = $props();
  let dialog: Dialog;
  const words = $derived(assignmentMessages.current);
  const saved = $derived(draft.saved);
  const isReady = $derived(draft.actions !== undefined && draft.split >= 0);

  $effect(() => draft.save());
  $effect(() => draft.follow());
  $effect(() => {
    void draft.steps;
    untrack(() => void draft.propose());
  });
</script>

{#snippet sharing()}<Sharing {draft} close={() => dialog.close()} />{/snippet}

<Dialog
  class="assignment"
  title={words.title}
  width={760}
  footer={isReady ? sharing : undefined}
  bind:this={dialog}
  {onclose}
>
  {#snippet tools()}<ManualLink to="assignment" />{/snippet}
  <div class="body">
    <KeptList {draft} close={() => dialog.close()} />
    {#if !isReady}
      <p class="waiting" role="status">
        {#if draft.failure !== undefined}{words.failure(draft.failure)}
        {:else}{draft.actions === undefined ? words.reading : words.nothingDone}{/if}
      </p>
    {:else}
      <h3>{words.splitTitle}</h3>
      <p>{words.splitAbout}</p>
      <ActionList {draft} />

      <h3>{words.textTitle}</h3>
      <div class="row">
        <label>
          {words.titleField}<input type="text" maxlength="200" bind:value={saved.title} />
        </label>
        <label>
          {words.language}
          <select bind:value={saved.language}>
            {#each lessonLanguages as code (code)}
              <option value={code} lang={languages[code].tag}>{languages[code].name}</option>
            {/each}
          </select>
        </label>
      </div>
      <div class="kinds" role="radiogroup" aria-label={words.kind}>
        {#each [true, false] as isGraded (isGraded)}
          <label>
            <input
              type="radio"
              name="assignment-kind"
              value={isGraded}
              bind:group={saved.isGraded}
            />
            <span>
              <b>{isGraded ? words.graded : words.practice}</b>
              {isGraded ? words.gradedAbout : words.practiceAbout}
            </span>
          </label>
        {/each}
      </div>
      {#each draft.steps as step, index (step.key)}<StepFields {draft} {step} {index} />{/each}

      <h3>{words.questionsTitle}</h3>
      <QuestionFields {draft} />
    {/if}
  </div>
</Dialog>

<style>
  .body {
    font-size: var(--type);
  }
  h3 {
    margin: var(--s4) 0 2px;
    font-size: var(--type-large);
    font-weight: 600;
  }
  .kinds {
    margin-block: var(--s2);
    color: var(--quiet);
  }
  .kinds label {
    grid-template-columns: auto 1fr;
    gap: var(--s2);
    align-items: baseline;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .body p.waiting {
    margin-top: var(--s2);
  }
  /* The fields of the steps and the questions share these rules. */
  .body :global(p) {
    margin: 0 0 var(--s2);
    color: var(--quiet);
  }
  :where(.body) :global(:is(.row, .kinds, section) > label) {
    display: grid;
    gap: 2px;
    margin-top: var(--s1);
  }
  :where(.body) :global(:is(textarea, select, input[type='text'], input[type='number'])) {
    width: 100%;
    min-height: 32px;
    padding: 5px var(--s2);
    border: 1px solid var(--rim);
    border-radius: 6px;
    background: var(--paper);
  }
  .body :global(input) {
    accent-color: var(--accent);
  }
  .body :global(textarea) {
    field-sizing: content;
    resize: vertical;
    overflow-wrap: anywhere;
  }
  .body :global(:is(textarea, input[type='number']):disabled) {
    border-color: var(--hairline);
    color: var(--quiet);
  }
  :where(.body) :global(.row) {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s2);
    align-items: end;
    margin-bottom: var(--s1);
  }
  .body :global(.framed) {
    margin-block: var(--s2);
    padding: var(--s2);
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
  }
  .body :global(h4) {
    margin: 0;
    font-weight: 600;
  }
</style>
