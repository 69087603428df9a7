<script lang="ts">
  /** The fields of a figure's buttons, and the menu of ready ones. */
  import { tick } from 'svelte';
  import { isLanguage } from '../../../lib/languages.ts';
  import type { SessionFile } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Popover from '../../ui/Popover.svelte';
  import { draft } from './draft.svelte.ts';
  import { type FigureButton, MAX_BUTTONS, MAX_LABEL_LENGTH } from './link.ts';
  import { withLookups } from './lookups.ts';
  import { messages } from './messages.ts';
  import { nodeButtons, recentButtons, workloadButtons } from './suggestions.ts';

  let { session }: { session: SessionFile } = $props();

  let list: HTMLElement;
  const words = $derived(messages.current);
  const labels = $derived(
    messages[isLanguage(draft.language) ? draft.language : 'current'].suggestions,
  );
  const groups = $derived(
    [
      { title: i18n.current.owners, buttons: workloadButtons(world.model, labels) },
      { title: words.recent, buttons: recentButtons(session, world.model) },
      { title: i18n.current.views.nodes, buttons: nodeButtons(world.model, labels) },
    ].filter(({ buttons }) => buttons.length > 0),
  );
  const hasAction = (pattern: RegExp): boolean =>
    draft.buttons.some(({ action }) => pattern.test(action));

  async function add(button: FigureButton): Promise<void> {
    draft.buttons.push({ ...button });
    await tick();
    [...list.querySelectorAll<HTMLElement>('.label')].at(-1)?.focus();
  }

  async function remove(index: number): Promise<void> {
    draft.buttons.splice(index, 1);
    await tick();
    list.querySelector<HTMLElement>('[aria-haspopup]')?.focus();
  }
</script>

<fieldset bind:this={list}>
  <legend>{words.buttons}</legend>
  {#each draft.buttons as button, i (button)}
    <div class="fields">
      <input
        class="label"
        aria-label={words.label(i + 1)}
        placeholder={words.label(i + 1)}
        bind:value={button.label}
      />
      <input
        class="action"
        aria-label={words.action(i + 1)}
        placeholder={words.action(i + 1)}
        spellcheck="false"
        autocapitalize="off"
        bind:value={button.action}
        onchange={() => (button.action = withLookups(button.action, world.model))}
      />
      <Button icon="close" aria-label={words.remove(i + 1)} onclick={() => remove(i)} />
      {#if button.action.trim() === ''}<p class="warning">{words.noAction}</p>{/if}
      {#if [...button.label.trim()].length > MAX_LABEL_LENGTH}<p class="warning">
          {words.longLabel(MAX_LABEL_LENGTH)}
        </p>{/if}
    </div>
  {/each}
  <div hidden={draft.buttons.length >= MAX_BUTTONS}>
    <Popover label={words.addButton} text={words.addButton} side="below">
      <button class="item" onclick={() => add({ label: '', action: '' })}>{words.ownButton}</button>
      {#each groups as { title, buttons } (title)}
        <hr />
        <h3>{title}</h3>
        {#each buttons as button (button)}
          <button class="item" title={button.action} onclick={() => add(button)}>
            {button.label}
          </button>
        {/each}
      {/each}
    </Popover>
  </div>
  {#if draft.buttons.length >= MAX_BUTTONS}<p>{words.allButtons}</p>{/if}
  {#if hasAction(/\{pod:/)}<p>{words.podLookup}</p>{/if}
  {#if hasAction(/^(power-off|cut-cable) /) && draft.pace === 1}<p>{words.slowFault}</p>{/if}
</fieldset>

<style>
  fieldset {
    min-width: 0;
    margin: var(--s3) 0 0;
    padding: 0;
    border: 0;
  }
  fieldset :global([aria-haspopup]) {
    border: 1px solid var(--accent);
    color: var(--accent);
  }
  legend {
    padding: 0 0 2px;
  }
  .fields {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 2px;
    margin-bottom: 10px;
  }
  .fields > * {
    grid-column: 1;
  }
  .fields > :global(.button) {
    grid-area: 1 / 2;
  }
  .action {
    font: 12px var(--mono);
  }
  p {
    margin: var(--s1) 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
  }
  .warning {
    margin: 0;
    color: var(--warning);
  }
</style>
