<script lang="ts">
  /** Names the imported files that a link or a file will include, and lets the user add the others. */
  import { onMount } from 'svelte';
  import type { SharedDocument, SharedFile } from '../../../lib/import/shared-files.ts';
  import { messages as english } from '../../locales/en/shared-files.ts';
  import { i18n, translated } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';

  interface Props {
    action: string;
    /** Replays the sessions with the user's decisions, by path. */
    prepare: (chosen: Record<string, boolean>) => Promise<SharedDocument<unknown>>;
    /** Without a document, the user has chosen all files because the replay failed. */
    onconfirm: (shared?: SharedDocument<unknown>) => void;
    onclose: () => void;
  }

  let { action, prepare, onconfirm, onclose }: Props = $props();

  const messages = translated(
    english,
    import.meta.glob('../../locales/*/shared-files.ts', { eager: true }),
  );
  const MAX_AFFECTED = 5;

  const words = $derived(messages.current);
  let dialog: Dialog;
  /** The first answer decides the groups, so that a row stays in its place. */
  let proposed = $state.raw<readonly SharedFile[]>([]);
  let shared = $state.raw<SharedDocument<unknown>>();
  let chosen = $state.raw<Record<string, boolean>>({});
  let isBusy = $state(false);
  let hasFailed = $state(false);

  const isOn = ({ path, form }: SharedFile): boolean => chosen[path] ?? form === 'included';
  const groups = $derived.by(() => {
    const others = proposed.filter(({ form }) => form !== 'included');
    return [
      { title: words.used, files: proposed.filter(({ form }) => form === 'included') },
      { title: words.ignored, files: others.filter(({ isIgnored }) => isIgnored) },
      { title: words.unused, files: others.filter(({ isIgnored }) => !isIgnored) },
    ].filter(({ files }) => files.length > 0);
  });
  const placeholders = $derived(
    new Set(shared?.files.flatMap(({ path, form }) => (form === 'placeholder' ? path : []))),
  );

  async function update(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    try {
      for (let asked; asked !== chosen;) shared = await prepare((asked = chosen));
      if (proposed.length === 0) proposed = shared?.files ?? [];
      hasFailed = false;
    } catch {
      hasFailed = true;
    }
    isBusy = false;
  }

  function choose(files: readonly SharedFile[], isIncluded: boolean): void {
    chosen = { ...chosen, ...Object.fromEntries(files.map(({ path }) => [path, isIncluded])) };
    void update();
  }

  function share(): void {
    onconfirm(hasFailed ? undefined : shared);
    dialog.close();
  }

  onMount(() => void update());
</script>

<Dialog title={words.title} width={560} bind:this={dialog} {onclose}>
  <p>{words.about}</p>
  {#each hasFailed ? [] : groups as { title, files } (title)}
    <fieldset>
      <legend>
        <label>
          <input
            type="checkbox"
            checked={files.every(isOn)}
            indeterminate={files.some(isOn) && !files.every(isOn)}
            onchange={({ currentTarget }) => choose(files, currentTarget.checked)}
          />
          <b>{title} ({files.length})</b>
        </label>
      </legend>
      <div class="files">
        {#each files as file (file.path)}
          <label>
            <input
              type="checkbox"
              checked={isOn(file)}
              onchange={({ currentTarget }) => choose([file], currentTarget.checked)}
            />
            <code>{file.path}</code>
            {#if !isOn(file) && placeholders.has(file.path)}<small>{words.placeholder}</small>{/if}
          </label>
        {/each}
      </div>
    </fieldset>
  {/each}
  {#snippet footer()}
    <div class="status" role="status">
      {#if isBusy}{words.checking}
      {:else if hasFailed}{words.failed}
      {:else if shared}
        {words.count(proposed.filter(isOn).length, proposed.length)}
        {#if shared.affected.length > 0}
          {words.affected}
          {#each shared.affected.slice(0, MAX_AFFECTED) as name (name)}<code>{name}</code>{/each}
        {/if}
      {/if}
    </div>
    <Button size="medium" data-focus onclick={() => dialog.close()}>{i18n.current.cancel}</Button>
    <Button variant="strong" size="medium" disabled={isBusy} onclick={share}>
      {hasFailed ? words.includeAll : action}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: 0;
  }
  fieldset {
    min-width: 0;
    margin: var(--s2) 0 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
  }
  .files {
    max-height: 156px;
    padding-left: var(--s4);
    overflow: auto;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 26px;
  }
  input {
    flex: none;
  }
  code {
    overflow-wrap: anywhere;
  }
  small {
    color: var(--quiet);
  }
  .status {
    flex: 1 1 200px;
    min-width: 0;
  }
  .status code {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
