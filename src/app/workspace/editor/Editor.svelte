<script lang="ts">
  /** The editor: writes files on the laptop and applies them. */
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
  import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
  import { notify } from '../../ui/notices.svelte.ts';
  import { shell } from '../console/console.svelte.ts';
  import { askToConfirm } from '../../ui/ask-to-confirm.ts';
  import Button from '../../ui/Button.svelte';
  import { guide, offersAids } from '../guide.ts';
  import { messages } from './messages.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { offerToSnapshot } from '../../session/snapshot-parts.ts';
  import type { TerminalFeed } from '../../state/terminal-feed.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { answerIn, type ApplyAnswer, applyCommand, lineOfError } from './apply.ts';
  import { pathOfName } from './file-name.ts';
  import FileNameField from './FileNameField.svelte';
  import { EditorFiles } from './files.svelte.ts';
  import { type Format, mayBePatch, isYaml, otherFormatOf, yamlFormatOf } from './format.ts';
  import LastException from './LastException.svelte';
  import { loadMonaco } from './load-monaco.ts';
  import type { ManifestEditor, Diagnostic } from './monaco.ts';
  import { EditorProblems } from './problems.svelte.ts';
  import type { EditorRequest } from './request.ts';
  import './sheet.css';
  import Status from './Status.svelte';
  import { announcer } from '../../ui/announcer.ts';
  import { pointInEditor } from './point-in-editor.svelte.ts';

  let {
    request = $bindable(),
    isVisible,
    isConsoleVisible = false,
    mayTakeFocus,
    onapplied,
    onwaiting,
    onclose,
    children,
  }: {
    request: EditorRequest | undefined;
    isVisible: boolean;
    /** The editor repeats kubectl's answer only while the console is out of view. */
    isConsoleVisible?: boolean;
    /** Returns false if the user has gone on elsewhere since the request. */
    mayTakeFocus: () => boolean;
    /** Called unless kubectl reports an error, whose line the editor then shows. */
    onapplied?: () => void;
    /** Called if Apply waits for the console, which says why. */
    onwaiting?: () => void;
    onclose?: () => void;
    /** Further buttons for the toolbar. */
    children?: Snippet;
  } = $props();

  /** Real ms between two reads of the file on the laptop. */
  const REFRESH_MS = 700;
  /** Real ms that the other panes get to show a resumed session, before Monaco blocks the page. */
  const MONACO_DELAY_MS = 600;

  const files = new EditorFiles();
  let host: HTMLElement;
  let compareHost: HTMLElement;
  let editor = $state.raw<ManifestEditor | undefined>();
  let hasFailed = $state(false);
  const hasDrafts = $derived(openDrafts.current.isLoaded);
  /** Whether a text field has the file until Monaco has loaded. */
  let hasField = $state(lifecycle.isResuming);
  let field = $state<HTMLTextAreaElement>();
  let hasSession = $state(lifecycle.isResuming);
  let isComposing = $state(false);
  let message = $state('');
  /** The first syntax error in kubectl's words, where errors are not explained. */
  let diagnostic = $state.raw<Diagnostic | undefined>();
  let answer = $state.raw<ApplyAnswer | undefined>();
  let isApplying = $state(false);
  /** Whether the file is a script or notes. Notepad saves a manifest as `web.yaml.txt`. */
  const isOtherText = $derived(
    /\.(sh|bash|py|[cm]?js|ts|go|mod|java|rb|rs|php|c|sql|conf|toml|ini|env|properties|html?|css|tpl|md|txt|dockerignore)$|(^|\/)(Docker|Container)file[^/]*$/i.test(
      files.path,
    ) && !/\.(ya?ml|json)\.txt$/i.test(files.path),
  );
  let comparison = $state.raw<{ name: string; before: string; after: string }[] | undefined>();
  let compared = $state(0);
  let isNaming = $state(false);
  let wantsFocus = $state<() => boolean>();
  /** Counts the files that were asked for by name. */
  let opened = 0;
  let requested: { path: string; owner: string | number } | undefined;
  /** The terms to scroll to, as soon as their file is in view. */
  let subject = $state.raw<EditorRequest | undefined>();

  const isReady = $derived(
    hasDrafts && hasSession && (editor !== undefined || hasFailed || hasField),
  );
  const key = $derived(files.key);
  const text = $derived(files.text);
  const status = $derived.by(() => {
    if (heldInputs.inputs.some(({ type }) => type === 'file')) return messages.current.savesLater;
    return isApplying ? messages.current.applying : message;
  });
  const isHelping = $derived(!guide.current.hasPlainVim && guide.current.helpLevel !== 'none');
  const format = $derived.by((): Format => {
    const found = isOtherText ? otherFormatOf(files.path) : yamlFormatOf(files.path, text ?? '');
    return found === 'manifest' && !isHelping ? 'yaml' : found;
  });
  const problems = new EditorProblems(() => {
    if (!isHelping || !isReady || format === 'plaintext' || text === undefined) return undefined;
    const { path } = files;
    if (answer?.isError !== true && guide.current.hidesProblemsIn?.(path, text)) return undefined;
    const scriptPath = isYaml(format) ? undefined : path;
    return { key, text, mayBePatch: mayBePatch(path, files.names), scriptPath };
  });

  onMount(() => {
    let isGone = false;
    void lifecycle.started.then(() => (hasSession = true));
    void start().catch((problem: unknown) => {
      hasFailed = true;
      console.warn('the editor could not be loaded', problem);
    });

    async function start(): Promise<void> {
      if (hasField) await new Promise((resolve) => setTimeout(resolve, MONACO_DELAY_MS));
      const { createManifestEditor } = await loadMonaco();
      if (isGone) return;
      editor = createManifestEditor(host, {
        onChange: typed,
        onDiagnostic: (first) => (diagnostic = first),
        onFix: () => void fix(),
      });
    }
    shell.beforeLine = saveBeforeCommand;
    return () => {
      isGone = true;
      shell.beforeLine = undefined;
      editor?.dispose();
    };
  });

  $effect(() => {
    void settings.theme;
    editor?.restyle();
  });

  $effect(() => editor?.colourLabels());

  const canPoint = $derived(isVisible && isYaml(format) && offersAids.current);
  $effect(() => (editor && canPoint ? pointInEditor(editor, host) : undefined));

  // kubectl's answer belongs to one step and one history.
  const stepId = $derived(guide.current.step?.key);
  $effect(() => {
    void [stepId, world.resets];
    answer = undefined;
  });

  $effect(() => {
    if (heldInputs.dropped.length > 0) message = '';
  });

  $effect(() => {
    if (world.restores > 0) files.forgetSaved();
  });

  $effect(() => offerToSnapshot(() => files.toSnapshot(isVisible)));
  $effect(() => {
    const { snapshot } = lifecycle;
    if (hasDrafts && snapshot) untrack(() => files.showSnapshot(snapshot));
  });

  // Each session has its own files.
  $effect(() => {
    if (lifecycle.isOpening) return files.forgetSaved();
    if (!isReady || lifecycle.isResuming) return;
    const before = opened;
    void untrack(() => files.list()).then(() => {
      const isRequested = requested?.path === files.path && requested.owner === ownerOfFiles();
      const isKept = before !== opened || (isVisible && isRequested);
      if (!isKept) files.chooseFile();
    });
  });

  $effect(() => {
    if (!isReady || request === undefined) return;
    const { path, text: draft, takesFocus } = request;
    if (request.terms !== undefined) subject = request;
    request = undefined;
    if (path !== undefined)
      untrack(() => (draft === undefined ? open(path) : void offer(path, draft)));
    if (takesFocus) wantsFocus = mayTakeFocus;
  });

  $effect(() => {
    void [key, world.feeds.map((feed) => feed.isAtPrompt), world.resets, guide.current.step?.key];
    if (!isReady || lifecycle.isPreviewing || lifecycle.isResuming) return undefined;
    const refresh = (): void => void files.refresh();
    untrack(refresh);
    const timer = isVisible ? setInterval(refresh, REFRESH_MS) : undefined;
    return () => clearInterval(timer);
  });

  $effect(() => {
    void key;
    untrack(leaveComparison);
    message = '';
    answer = undefined;
  });

  $effect(() => {
    if (isReady && text !== undefined) editor?.open(key, text, files.isReadOnly, format);
  });

  $effect(() => {
    if (!hasField || !editor || isComposing) return;
    if (field) editor.takeOver(field);
    hasField = false;
  });

  $effect(() =>
    editor?.mark(isHelping || guide.current.hasPlainVim ? problems.diagnostics : undefined),
  );

  $effect(() => {
    if (!isVisible || !editor || text === undefined || subject?.path !== files.path) return;
    const { terms = [] } = subject;
    subject = undefined;
    void tick().then(() => editor?.scrollToTerms(terms));
  });

  // Monaco can be focused only when it has a model.
  $effect(() => {
    if (!wantsFocus || !isReady || text === undefined) return;
    if (wantsFocus()) void tick().then(() => (field ?? editor)?.focus());
    wantsFocus = undefined;
  });

  /** A lesson that starts again has the same files. Another sandbox has not. */
  const ownerOfFiles = (): string | number => guide.current.task ?? openDrafts.current.id;

  function open(path: string): void {
    opened += 1;
    requested = { path, owner: ownerOfFiles() };
    files.path = path;
    void files.list();
    void files.refresh();
  }

  /** Makes a text from elsewhere a file's draft. It asks first if that would replace the user's. */
  async function offer(path: string, next: string): Promise<void> {
    open(path);
    const { replaceText, askToReplaceDraft, askToReplaceSaved } = messages.current;
    await files.offer(path, next, (isDraft) =>
      askToConfirm(replaceText, (isDraft ? askToReplaceDraft : askToReplaceSaved)(path)),
    );
    await files.list();
  }

  function typed(at: string, next: string): void {
    if (at !== key || next === text) return;
    message = '';
    // An error stays in view while it is being fixed.
    if (answer?.isError !== true) answer = undefined;
    files.write(next);
  }

  function press(event: KeyboardEvent): void {
    if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    void save();
  }

  /** Returns whether the laptop gets the text. */
  async function save(): Promise<boolean> {
    const { path } = files;
    const words = messages.current;
    const outcome = await files.save(() =>
      askToConfirm(words.replaceFile, words.askToReplaceFile(path)),
    );
    if (outcome === 'saved') message = words.saved;
    if (outcome === 'unwritable') notify(words.cannotWrite(path), 'bad');
    return outcome === 'saved';
  }

  /** Saves what was typed, so that every command sees it, and reports the result. */
  async function saveBeforeCommand(feed: TerminalFeed): Promise<void> {
    answer = undefined;
    const { saved, conflicts } = await files.saveAll(feed, isVisible);
    const words = messages.current;
    if (saved.length > 0) message = words.savedForCommand(saved.join(', '));
    if (conflicts.length > 0) notify(words.notSavedForCommand(conflicts.join(', ')), 'bad');
  }

  async function fix(): Promise<void> {
    // The text may have changed since it was last checked.
    const edits = (await problems.check()) ? problems.fix : undefined;
    if (edits === undefined) return;
    editor?.edit(edits);
    message = messages.current.fixApplied;
    await problems.check();
  }

  async function apply(): Promise<void> {
    if (isApplying && !lifecycle.isResuming) return;
    isApplying = true;
    answer = undefined;
    leaveComparison();
    const clusters = [...world.model.machines.values()].flatMap(({ cluster }) => cluster ?? []);
    const applied = { key, path: files.path };
    const isSaved = await save();
    const output = isSaved ? await runApply(applied.path, clusters) : undefined;
    isApplying = false;
    if (!isSaved || key !== applied.key) return;
    answer = output === undefined ? undefined : answerIn(output);
    // "Saved" would come back, and be read aloud, when the answer goes.
    if (answer) message = '';
    if (answer?.isError) await revealError(answer);
    else onapplied?.();
  }

  function runApply(path: string, clusters: readonly string[]): Promise<string | undefined> {
    const sent = files.text;
    const command = applyCommand(path, clusters);
    // While the command waits for the prompt, another one may change the file.
    const isStillWanted = async (): Promise<boolean> => {
      const isIntact = await files.willHave(path, sent);
      if (!isIntact) notify(messages.current.notApplied(path), 'bad');
      return isIntact;
    };
    const running = shell.run(command, { takesFocus: false, isStillWanted });
    if (shell.waiting.some((job) => job.command === command)) onwaiting?.();
    return running;
  }

  async function revealError(error: ApplyAnswer): Promise<void> {
    const applied = text;
    await tick();
    await problems.check();
    if (answer !== error || text !== applied) return;
    const found = (isHelping ? problems.diagnostics[0] : diagnostic)?.line;
    const named = lineOfError(error.text, text ?? '');
    // For broken YAML, kubectl often names a line before the wrong one.
    const line = error.text.includes('yaml: ') ? (found ?? named) : (named ?? found);
    if (line !== undefined) editor?.showError(line);
  }

  async function compare(): Promise<void> {
    const diff = await world.director?.diff(text ?? '');
    if (diff === undefined) return;
    message = '';
    answer = diff.error ? { text: diff.error, isError: true, isOnlyHere: true } : undefined;
    if (answer !== undefined) return announcer.say(answer.text);
    const changed = diff.objects.filter((each) => each.before !== each.after);
    if (changed.length === 0) return void (message = messages.current.diffNothing);
    comparison = changed;
    showComparison(0);
  }

  function showComparison(index: number): void {
    compared = index;
    const object = comparison?.[index];
    if (object !== undefined) editor?.compare(compareHost, object.before, object.after);
  }

  function leaveComparison(): void {
    comparison = undefined;
    editor?.leaveComparison();
  }

  async function nameFile(name: string): Promise<void> {
    const path = pathOfName(name);
    if (name !== '' && path === undefined) return notify(messages.current.cannotWrite(name), 'bad');
    isNaming = false;
    wantsFocus = () => true;
    if (name === '' || path === undefined) return;
    open(path);
    // A file that exists is opened, not overwritten.
    await files.offer(path, '', async () => false);
    if (!lifecycle.isResuming && (await world.director?.canWrite(path)) === false)
      notify(messages.current.cannotWrite(name), 'bad');
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<section class="editor" data-mirror="left" aria-label={i18n.current.editor} onkeydown={press}>
  <div class="row">
    {#if isNaming}
      <FileNameField onname={(name) => void nameFile(name)} oncancel={() => (isNaming = false)} />
    {:else}
      <select
        aria-label={i18n.current.file}
        title={files.path}
        value={files.path}
        onchange={(event) => open(event.currentTarget.value)}
        onfocus={() => void files.list()}
      >
        {#each new Set([...files.names, files.path]) as name (name)}<option value={name}>
            {name}{files.hasDraft(name) ? ' •' : ''}
          </option>{/each}
      </select>
      <Button
        icon="plus"
        label={messages.current.newFile}
        disabled={files.isReadOnly}
        onclick={() => (isNaming = true)}
      />
    {/if}
    <span class="space"></span>
    {#if comparison}
      {#if comparison.length > 1}
        <select
          aria-label={messages.current.diff}
          value={String(compared)}
          onchange={(event) => showComparison(Number(event.currentTarget.value))}
        >
          {#each comparison as object, index (object.name)}<option value={String(index)}>
              {object.name}
            </option>{/each}
        </select>
      {/if}
      <Button onclick={leaveComparison}>{messages.current.backToEditing}</Button>
    {:else}
      <Button title={messages.current.diffHint} onclick={() => void compare()}>
        {messages.current.diff}
      </Button>
      <Button disabled={files.isReadOnly} onclick={() => void save()}>
        {messages.current.save}
      </Button>
    {/if}
    {#if !isOtherText}<Button
        variant="strong"
        class="apply"
        icon="play"
        title={messages.current.applyHint}
        disabled={files.isReadOnly || text === undefined}
        aria-busy={isApplying}
        onclick={() => void apply()}
      >
        {i18n.current.apply}
      </Button>{/if}
    {@render children?.()}
    <Button class="close" icon="close" label={messages.current.closeEditor} onclick={onclose} />
  </div>
  <div class="sheets">
    {#if hasFailed || (hasField && isReady && text !== undefined)}
      <textarea
        bind:this={field}
        oncompositionstart={() => (isComposing = true)}
        oncompositionend={() => (isComposing = false)}
        aria-label="YAML"
        value={text ?? ''}
        readonly={files.isReadOnly}
        spellcheck="false"
        oninput={(event) => typed(key, event.currentTarget.value)}></textarea>
    {:else if editor === undefined || (lifecycle.isResuming && text === undefined)}<p
        class="opening"
        role="status"
      >
        {messages.current.openingEditor}
      </p>{/if}
    <div
      class="sheet"
      bind:this={host}
      data-ready={isReady && text !== undefined && (!hasField || hasFailed)}
      style:visibility={lifecycle.isResuming && text === undefined ? 'hidden' : undefined}
      hidden={comparison !== undefined}
    ></div>
    <div class="sheet" bind:this={compareHost} hidden={comparison === undefined}></div>
    {#if editor && text === '' && !files.isReadOnly}
      <p class="empty" aria-hidden="true">{messages.current.emptyFile}</p>
    {/if}
  </div>
  {#if editor && format === 'javascript' && isHelping && isVisible && text !== undefined}
    <LastException {editor} path={files.path} {text} />
  {/if}
  <Status
    {files}
    answer={isConsoleVisible && !answer?.isOnlyHere ? undefined : answer}
    message={status}
    slip={comparison || !isVisible ? undefined : isHelping ? problems.diagnostics[0] : diagnostic}
    onfix={editor && problems.fix && !files.isReadOnly ? () => void fix() : undefined}
    ongo={(found) => editor?.goTo(found)}
  />
  <p class="unseen">{messages.current.tabMoves}</p>
</section>

<style>
  .editor {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    background: var(--screen);
  }
  .row {
    display: flex;
    align-items: center;
    flex: none;
    flex-wrap: wrap;
    padding: 1px 4px 1px 6px;
    border-bottom: 1px solid var(--hairline);
    background: var(--paper);
  }
  select {
    height: 28px;
    flex: 100 1 70px;
    max-width: max-content;
    border: 0;
    border-radius: 7px;
    background: transparent;
    font-family: var(--mono);
    font-size: 12px;
    min-width: 0;
    text-overflow: ellipsis;
  }
  option {
    background: var(--raised);
  }
  .space {
    flex: 1;
  }
  .row > :global(.button) {
    flex: none;
    padding-inline: 6px;
  }
  .row > :global(.strong) {
    height: 26px;
    padding-inline: 9px;
  }
  .row > :global(.apply svg) {
    width: 13px;
    fill: currentColor;
  }
  .row > :global(.apply[aria-busy='true']) {
    opacity: 0.7;
  }
  .empty {
    position: absolute;
    inset: 0 12px auto 50px;
    margin: 0;
    color: var(--quiet);
    font: 13px/18px var(--mono);
    pointer-events: none;
  }
  /* The switch above the editor closes it too, and the file's name needs the room. */
  @media (--small-laptop) {
    .row > :global(.close),
    .row > :global(.apply svg) {
      display: none;
    }
  }
  .row > :global(.strong) {
    margin-inline: 4px;
  }
</style>
