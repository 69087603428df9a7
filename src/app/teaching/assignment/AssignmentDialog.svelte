<script lang="ts">
  /** The dialog in which a teacher turns the session into an assignment. */
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import ActionList from './ActionList.svelte';
  import type { AssignmentDraft } from './draft.svelte.ts';
  import { assignmentMessages } from './messages.ts';
  import Sharing from './Sharing.svelte';
  import { languages, lessonLanguages } from '../../../lib/languages.ts';
  import ManualLink from '../../ui/ManualLink.svelte';

  let { draft, onclose }: { draft: AssignmentDraft; onclose: () => void } = $props();
  let dialog: Dialog;
  const words = $derived(assignmentMessages.current);
  const saved = $derived(draft.saved);
  const isReady = $derived(draft.actions !== undefined && draft.split >= 0);

  const maxHints = 5;

  $effect(() => draft.save());
  $effect(() => draft.follow());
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
  {#if !isReady}
    <p role="status">
      {#if draft.failure !== undefined}{words.failure(draft.failure)}
      {:else}{draft.actions === undefined ? words.reading : words.nothingDone}{/if}
    </p>
  {:else}
    <div class="body">
      <h3>{words.splitTitle}</h3>
      <p>{words.splitAbout}</p>
      <ActionList {draft} />

      <h3>{words.goalsTitle}</h3>
      <p>
        {#if draft.proposed === undefined}{words.proposing}
        {:else}{draft.goals.length === 0 ? words.noChange : words.goalsAbout}{/if}
      </p>
      {#each draft.goals as { goal, key, sentence, isTicked }, i (goal.id)}
        {@const result = draft.verdict?.goals[goal.id]}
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
          {#if result?.isMetBySolution === false}<small class="bad">{words.notMet}</small>
          {:else if result?.isMetAtStart}<small class="warning">{words.metAtStart}</small>
          {:else if result}<small class="good">{words.met}</small>{/if}
        </div>
      {/each}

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
      <label>
        {words.task}
        <textarea class="task" rows="4" aria-describedby="assignment-format" bind:value={saved.task}
        ></textarea>
      </label>
      <p id="assignment-format">{words.taskAbout}</p>
      {#each saved.hints.keys() as i (i)}
        <div class="row">
          <label>
            {words.hint(i + 1)}<textarea rows="2" bind:value={saved.hints[i]}></textarea>
          </label>
          <Button
            icon="close"
            aria-label={words.removeHint(i + 1)}
            onclick={() => saved.hints.splice(i, 1)}
          />
        </div>
      {/each}
      {#if saved.hints.length < maxHints}
        <Button variant="outlined" onclick={() => saved.hints.push('')}>{words.addHint}</Button>
      {/if}
    </div>
  {/if}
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
  p {
    margin: 0 0 var(--s2);
    color: var(--quiet);
  }
  label {
    display: grid;
    gap: 2px;
    margin-top: var(--s1);
  }
  textarea,
  select,
  input[type='text'] {
    width: 100%;
    min-height: 32px;
    padding: 5px var(--s2);
    border: 1px solid var(--rim);
    border-radius: 6px;
    background: var(--paper);
  }
  textarea {
    field-sizing: content;
    resize: vertical;
    overflow-wrap: anywhere;
  }
  textarea:disabled {
    border-color: var(--hairline);
    color: var(--quiet);
  }
  .task {
    min-height: 84px;
  }
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s2);
    align-items: end;
    margin-bottom: var(--s1);
  }
  .goal {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--s2);
    align-items: center;
    margin-bottom: 6px;
  }
  .goal input {
    accent-color: var(--accent);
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
</style>
