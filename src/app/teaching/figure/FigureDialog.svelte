<script lang="ts">
  /** The dialog in which a teacher makes a figure. */
  import { languages } from '../../../lib/languages.ts';
  import type { SessionFile } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { linkTo } from '../../route/address.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { copyText } from '../../ui/clipboard.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { shownDiagram } from '../../workspace/diagrams/shown.svelte.ts';
  import { type MainView, panes } from '../../workspace/layout/panes.svelte.ts';
  import { shownPicture } from '../../workspace/picture/shown.svelte.ts';
  import ButtonFields from './ButtonFields.svelte';
  import { draft } from './draft.svelte.ts';
  import FigurePreview from './FigurePreview.svelte';
  import { type Figure, figureFragment, iframeCode, sessionAsShown } from './link.ts';
  import { subjectOfKey } from './lookups.ts';
  import { messages } from './messages.ts';
  import LinkWarning from '../../ui/LinkWarning.svelte';
  import ManualLink from '../../ui/ManualLink.svelte';

  let { session, onclose }: { session: SessionFile; onclose: () => void } = $props();

  const SPEEDS = [0.25, 0.5, 1, 2, 5, 10, 60];
  const LONG_HISTORY_MINUTES = 15;

  const views = new Map<MainView, Figure['view']>([
    ['nodes', 'nodes'],
    ['application', 'application'],
  ]);
  if (selection.selected !== undefined && shownDiagram.current) {
    const { view, option } = shownDiagram.current;
    views.set('diagram', {
      kind: view.kind,
      subject: subjectOfKey(selection.selected, world.model),
      option,
    });
  }
  if (shownPicture.closeUp?.view) {
    const { form, subject: step } = shownPicture.closeUp.view;
    const subject = subjectOfKey(panes.closeUpTarget?.key ?? '', world.model);
    views.set('close-up', { kind: 'close-up', subject, option: form, step });
  }

  let view = $state([...views.keys()].find((name) => name === panes.main) ?? 'nodes');
  /** The last text that the author asked to copy. */
  let copy = $state.raw<{ text: string; isDone: boolean }>();

  const words = $derived(messages.current);
  const shown = $derived(sessionAsShown(session));
  const minutes = $derived(Math.round(shown.until / 60_000));
  const buttons = $derived(draft.buttons.filter(({ action }) => action.trim() !== ''));
  const link = $derived.by(() => {
    const { pace, language, theme } = draft;
    const fragment = figureFragment({
      session: shown,
      view: views.get(view) ?? 'nodes',
      expanded: [...selection.expanded],
      pace,
      buttons,
    });
    const query = `?figure${language && `&lang=${language}`}${theme && `&theme=${theme}`}`;
    return fragment && linkTo(query + fragment);
  });
  const code = $derived(link && iframeCode(link, words.frameTitle));
  const isComplete = $derived(link !== undefined && buttons.length === draft.buttons.length);

  async function copyOut(text = ''): Promise<void> {
    copy = { text, isDone: await copyText(text) };
  }
</script>

<Dialog class="make-figure" title={words.title} width={1120} {onclose}>
  {#snippet tools()}<ManualLink to="figure" />{/snippet}
  <div class="body">
    <p class="about">{words.about}</p>
    <div>
      <div class="choices">
        <label>
          {words.view}
          <select bind:value={view}>
            {#each views.keys() as name (name)}<option value={name}>
                {i18n.current.views[name]}
              </option>{/each}
          </select>
        </label>
        <label>
          {i18n.current.speed}
          <select bind:value={draft.pace}>
            <option value="explain">{i18n.current.explainSpeed}</option>
            {#each SPEEDS as speed (speed)}<option value={speed}>{speed}×</option>{/each}
          </select>
        </label>
        <label>
          {words.language}
          <select bind:value={draft.language}>
            {#each Object.entries(languages) as [value, { tag, name }] (value)}<option
                {value}
                lang={tag}
              >
                {name}
              </option>{/each}
            <option value="">{words.readers}</option>
          </select>
        </label>
        <label>
          {i18n.current.theme}
          <select bind:value={draft.theme}>
            <option value="chart">{words.light}</option>
            <option value="abyss">{words.dark}</option>
            <option value="">{words.readers}</option>
          </select>
        </label>
      </div>
      <ButtonFields {session} />
    </div>
    <div class="preview">
      {words.preview}
      {#if link}<FigurePreview {link} />{:else}<p class="warning" role="alert">
          {words.tooLong}
        </p>{/if}
      {#if minutes >= LONG_HISTORY_MINUTES}<p class="warning">{words.longHistory(minutes)}</p>{/if}
      <LinkWarning />
    </div>
  </div>
  {#snippet footer()}
    <p role="status">
      {#if copy && [link, code].includes(copy.text)}
        {#if copy.isDone}{copy.text === link ? words.linkCopied : words.codeCopied}
        {:else}<label>
            {words.notCopied}<input
              readonly
              value={copy.text}
              onfocus={(event) => event.currentTarget.select()}
            />
          </label>{/if}
      {/if}
    </p>
    <Button variant="outlined" disabled={!isComplete} onclick={() => copyOut(link)}>
      {words.copyLink}
    </Button>
    <Button variant="strong" disabled={!isComplete} onclick={() => copyOut(code)}>
      {words.copyCode}
    </Button>
  {/snippet}
</Dialog>

<style>
  input,
  .body :global(:is(input, select)) {
    width: 100%;
    height: 28px;
    padding: 0 var(--s2);
    border: 1px solid var(--rim);
    border-radius: 6px;
    background: var(--paper);
  }
  p {
    margin: 0;
    color: var(--quiet);
  }
  .body {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 640px;
    gap: var(--s2) var(--side);
    font-size: var(--type);
  }
  .about {
    grid-column: 1 / -1;
  }
  .choices {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s1) var(--s2);
  }
  .preview p {
    margin-top: var(--s1);
    font-size: var(--type-small);
  }
  .warning {
    color: var(--warning);
  }
  @media (--tablet) {
    .body {
      grid-template-columns: minmax(0, 640px);
      justify-content: center;
    }
  }
</style>
