<script lang="ts">
  /** The text of a file that a program has opened, in Monaco with one set of keys. */
  import { tick, untrack } from 'svelte';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { showNotice } from '../../ui/notices.svelte.ts';
  import { shell } from '../console/console.svelte.ts';
  import { guide } from '../guide.ts';
  import type { AwaitedFile } from './awaited-file.svelte.ts';
  import { type Format, mayBePatch, isYaml, otherFormatOf, yamlFormatOf } from './format.ts';
  import type { AttachKeyMode, Key, KeyMode } from './key-mode.ts';
  import LastException from './LastException.svelte';
  import { loadMonaco } from './load-monaco.ts';
  import { messages } from './messages.ts';
  import type { Diagnostic, ManifestEditor } from './monaco.ts';
  import { pressOrdinaryKey } from './ordinary-keys.ts';
  import Problem from './Problem.svelte';
  import { EditorProblems } from './problems.svelte.ts';
  import './sheet.css';
  import { keyOf } from './terminal-keys.ts';
  import { type KeyTarget, typeAheadOf } from './type-ahead.ts';

  let {
    awaited,
    hasSchema,
    oninserting,
    onsave,
  }: {
    awaited: AwaitedFile;
    hasSchema: boolean;
    oninserting: (isInserting: boolean) => void;
    /** Called for Ctrl+S in the ordinary editor. */
    onsave: () => void;
  } = $props();

  const KEY_MODES = {
    vim: () => import('./vim/index.ts'),
    nano: () => import('./nano/index.ts'),
    ordinary: () => undefined,
  };

  const keys = untrack(() => awaited.keys);
  let frame: HTMLElement;
  let sheet: HTMLElement;
  let title: HTMLElement;
  let status: HTMLElement;
  let mode: KeyMode | undefined;
  let loaded = $state.raw<[typeof import('./monaco.ts'), { attach: AttachKeyMode } | undefined]>();
  let editor = $state.raw<ManifestEditor>();
  let hasFailed = $state(false);
  /** The first syntax error in kubectl's words, where errors are not explained. */
  let diagnostic = $state.raw<Diagnostic>();
  let fileNames: readonly string[] = [];

  const typeAhead = $derived(typeAheadOf(awaited.file.terminal));
  const hasText = $derived(awaited.text !== undefined);
  const isHelping = $derived(
    hasSchema && !guide.current.hasPlainVim && guide.current.helpLevel !== 'none',
  );
  const format = $derived.by((): Format => {
    const { path } = awaited.file;
    if (!/\.(ya?ml|json)$/i.test(path)) return otherFormatOf(path);
    const found = yamlFormatOf(path, awaited.text ?? '');
    return found === 'manifest' && !isHelping ? 'yaml' : found;
  });
  const problems = new EditorProblems(() => {
    const { text, file } = awaited;
    const path = file.path.replace(/^\/home\/[^/]+\//, '');
    if (
      !isHelping ||
      format === 'plaintext' ||
      !text ||
      guide.current.hidesProblemsIn?.(path, text)
    )
      return undefined;
    const scriptPath = isYaml(format) ? undefined : path;
    return { key: path, text, mayBePatch: mayBePatch(path, fileNames), scriptPath };
  });
  const slip = $derived(isHelping ? problems.diagnostics[0] : diagnostic);

  void world.director?.files().then((names) => (fileNames = names));
  Promise.all([loadMonaco(), KEY_MODES[keys]()]).then(
    (modules) => (loaded = modules),
    (problem: unknown) => {
      console.warn('the editor could not be loaded', problem);
      hasFailed = true;
      awaited.keys = 'ordinary';
    },
  );

  $effect(() => {
    const modules = loaded;
    return modules && hasText ? untrack(() => create(modules)) : undefined;
  });

  function create([monaco, keyMode]: NonNullable<typeof loaded>): () => void {
    const made = monaco.createManifestEditor(sheet, {
      isPlain: keyMode !== undefined,
      onChange: (_key, text) => (awaited.shownText = text),
      onDiagnostic: (first) => (diagnostic = first),
      onFix: () => void fix(),
    });
    made.open('', awaited.shownText, false, format);
    const { write, read, run, open, quit } = awaited;
    mode = keyMode?.attach({
      ...{ title, status, write, read, run, open, quit },
      editor: made.code,
      file: awaited.forKeyMode,
      text: () => awaited.text ?? '',
      isModified: () => awaited.isModified,
      setInserting: oninserting,
    });
    editor = made;
    return () => {
      mode?.dispose();
      made.dispose();
    };
  }

  $effect(() => {
    void settings.theme;
    editor?.restyle();
  });

  $effect(() =>
    editor?.mark(isHelping || guide.current.hasPlainVim ? problems.diagnostics : undefined),
  );

  const target: KeyTarget = {
    get isReady() {
      return (editor !== undefined || hasFailed) && !awaited.isBusy;
    },
    interrupt: () => awaited.interrupt(),
    focus,
    press(key) {
      focus();
      if (pressFrameKey(key)) return;
      if (mode) mode.press(key);
      else if (editor) pressOrdinaryKey(editor.code, key);
    },
  };

  $effect(() => {
    const queue = typeAhead;
    untrack(() => queue.attach(target));
    return () => queue.detach(target);
  });

  $effect(() => {
    if (editor === undefined) return;
    const queue = typeAhead;
    void tick().then(() => {
      focus();
      queue.flush();
    });
  });

  /** Takes the focus, unless the user has gone to another terminal. */
  function focus(): void {
    if (typeAhead.terminal !== shell.active) return;
    shell.endBorrowedFocus();
    if (!frame?.contains(document.activeElement)) editor?.focus();
  }

  async function fix(): Promise<void> {
    // The text may have changed since it was last checked.
    const edits = (await problems.check()) ? problems.fix : undefined;
    if (edits !== undefined) editor?.edit(edits);
  }

  /** Handles Ctrl+S in the ordinary editor, and Ctrl+Z in the others. Returns false for other keys. */
  function pressFrameKey({ key, ctrlKey }: Key): boolean {
    if (!ctrlKey || key !== (mode ? 'z' : 's')) return false;
    if (mode) showNotice({ text: messages.current.noSuspend, kind: 'bad', closesOnInput: true });
    else onsave();
    return true;
  }

  function capture(event: KeyboardEvent): void {
    const key = event.metaKey && event.key === 's' ? { key: 's', ctrlKey: true } : keyOf(event);
    if (!key?.ctrlKey) return;
    const isSubstitute = mode !== undefined && (event.metaKey || (event.altKey && !key.altKey));
    if (isSubstitute) mode?.press(key);
    if (isSubstitute || pressFrameKey(key)) {
      event.preventDefault();
      event.stopPropagation();
    } else if (mode && /^[a-z]$/.test(key.key) && !'cvx'.includes(key.key)) {
      // Once the key mode has seen the key, the browser must not reload, print or search.
      event.target?.addEventListener('keydown', () => event.preventDefault(), { once: true });
    }
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  class="text"
  bind:this={frame}
  data-editor-of={typeAhead.terminal.feed.terminal}
  onfocusin={() => typeAhead.terminal !== shell.active && shell.select(typeAhead.terminal)}
  data-keys={keys}
  onkeydowncapture={capture}
  onkeydown={(event) => event.key === 'Escape' && event.stopPropagation()}
>
  <div class="bar" bind:this={title}></div>
  <div class="sheets">
    {#if hasFailed}
      <textarea aria-label="YAML" spellcheck="false" bind:value={awaited.shownText}></textarea>
    {:else if editor === undefined}
      <p class="opening" role="status">{messages.current.openingEditor}</p>
    {/if}
    <div class="sheet" bind:this={sheet} data-ready={editor !== undefined}></div>
  </div>
  <div class="bar" bind:this={status}></div>
</div>
{#if editor && format === 'javascript' && isHelping && awaited.text}
  <LastException {editor} path={awaited.file.path} text={awaited.text} />
{/if}
{#if slip && !guide.current.hasPlainVim}
  <Problem
    {slip}
    ongo={(found) => editor?.goTo(found)}
    onfix={problems.fix && (() => void fix())}
  />
{/if}

<style>
  .text {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    background: var(--screen);
  }
  .bar {
    flex: none;
    font: 13px/18px var(--mono);
    font-variant-ligatures: none;
  }
</style>
