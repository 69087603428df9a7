/** Monaco with Kubernetes' schema: loaded when the editor is first opened, never before. */
import * as monaco from 'monaco-editor/editor';
import './features.ts';
import 'monaco-editor/languages/definitions/javascript/register';
import 'monaco-editor/languages/definitions/yaml/register';
import { configureMonacoYaml, type MonacoYaml } from 'monaco-yaml';
import EditorWorker from 'monaco-editor/editor/editor.worker?worker';
import YamlWorker from './yaml.worker.ts?worker';
import type { LineEdit } from '../../../worker/protocol.ts';
import type { Format } from './format.ts';
import { bindKeys } from './keys.ts';
import { labelLines } from './label-lines.ts';
import { firstChangedLine, firstLineFor } from './subject-lines.ts';
import { palette } from '../../../scene/palette.ts';

self.MonacoEnvironment = {
  getWorker: (_moduleId: string, label: string) =>
    label === 'yaml' ? new YamlWorker() : new EditorWorker(),
};

interface OldOptions {
  readonly moduleId: string;
  readonly label: string;
  readonly createData: unknown;
}

/**
 * monaco-yaml 5.5 creates workers with the API from before Monaco 0.55, which now needs a Worker.
 */
const bridged = {
  ...monaco,
  editor: {
    ...monaco.editor,
    createWebWorker(options: OldOptions) {
      const worker = new YamlWorker();
      worker.postMessage('ignore');
      worker.postMessage(options.createData);
      return monaco.editor.createWebWorker({ worker });
    },
  },
} as unknown as typeof monaco;

let languageServer: MonacoYaml | undefined;

/**
 * Starts the language server. Only the first call counts.
 * @param changedSchema returns the schema after a change of release. An editor asks when it gets the focus.
 */
export function configure(schema: unknown, changedSchema: () => Promise<unknown>): void {
  if (languageServer !== undefined) return;
  // Tab accepts the first suggestion even if none is selected.
  monaco.editor.addKeybindingRule({
    keybinding: monaco.KeyCode.Tab,
    command: 'focusAndAcceptSuggestion',
    when: 'suggestWidgetVisible && textInputFocus && !suggestWidgetHasFocusedSuggestion',
  });
  languageServer = configureMonacoYaml(bridged, {
    validate: false,
    isKubernetes: true,
    enableSchemaRequest: false,
    format: { enable: false },
    schemas: schema === undefined ? [] : schemaSettings(schema),
  });
  const refresh = async (): Promise<void> => {
    const changed = await changedSchema();
    if (changed !== undefined) await languageServer?.update({ schemas: schemaSettings(changed) });
  };
  if (schema === undefined) void refresh();
  monaco.editor.onDidCreateEditor((editor) => editor.onDidFocusEditorText(() => void refresh()));
}

const schemaSettings = (schema: unknown) => [
  {
    uri: 'inmemory://schemas/kubernetes.json',
    fileMatch: ['*.manifest.yaml'],
    schema: schema as never,
  },
];

/** An error in a file, with its position. */
export interface Diagnostic {
  readonly line: number;
  readonly column: number;
  /** Without it, the error reaches to the end of the line. */
  readonly length?: number | undefined;
  readonly message: string;
}

export interface ManifestEditor {
  readonly code: monaco.editor.IStandaloneCodeEditor;
  /** Shows a text. Each key has its own undo history. */
  open(key: string, text: string, isReadOnly: boolean, format: Format): void;
  readonly text: string;
  compare(host: HTMLElement, before: string, after: string): void;
  leaveComparison(): void;
  restyle(): void;
  /** Gives the labels their current hues. It is reactive. */
  colourLabels(): void;
  /** Marks a line and keeps it in view, until the text changes. */
  showError(line: number): void;
  /** Marks the line of an exception. The mark moves with its line. */
  markException(line: number | undefined): void;
  /** Scrolls to that line, unless the user is typing. */
  revealException(): void;
  focus(): void;
  /** Takes the selection, the scroll position and the focus of a text field with the same text. */
  takeOver(field: HTMLTextAreaElement): void;
  scrollToTerms(terms: readonly string[]): void;
  /** Moves the cursor to an error. */
  goTo(diagnostic: Diagnostic): void;
  /** Underlines these errors. Without a list, it underlines syntax errors in kubectl's words. */
  mark(diagnostics: readonly Diagnostic[] | undefined): void;
  /** Changes lines, as one step for Ctrl+Z. */
  edit(edits: readonly LineEdit[]): void;
  dispose(): void;
}

/** When a command changes the file, this many lines after the first change come into view. */
const LINES_AFTER_CHANGE = 8;

const EDITOR_OPTIONS = {
  automaticLayout: true,
  // A textarea gives screen readers the text, and vim/input.ts its events. An EditContext does not.
  editContext: false,
  accessibilityPageSize: 100,
  minimap: { enabled: false },
  fontFamily: '"JetBrains Mono Variable", ui-monospace, Menlo, monospace',
  fontSize: 13,
  lineHeight: 18,
  scrollBeyondLastLine: false,
  // The scrollbar shows that the file continues below.
  scrollbar: { vertical: 'visible', verticalScrollbarSize: 10 },
  renderLineHighlight: 'none',
  overviewRulerBorder: false,
  tabSize: 2,
  // An empty file has no indentation to detect, and YAML allows no tabs.
  detectIndentation: false,
  autoIndentOnPaste: false,
  lineNumbersMinChars: 3,
  // Dimmed, the last line's number has too little contrast.
  renderFinalNewline: 'on',
  stickyScroll: { enabled: false },
  fixedOverflowWidgets: true,
  // Pointing at a line first highlights its shape in the picture, which the description may cover.
  hover: { delay: 1_200, above: false },
  padding: { top: 0, bottom: 0 },
  wordWrap: 'on',
  wrappingIndent: 'deepIndent',
  quickSuggestions: { other: true, comments: false, strings: true },
  // No suggestion is preselected, so Enter always inserts a new line.
  suggest: { selectionMode: 'never' },
} as const;

/** For vim and nano, which bring their own keys and type nothing by themselves. */
const PLAIN_OPTIONS = {
  quickSuggestions: false,
  suggestOnTriggerCharacters: false,
  autoClosingBrackets: 'never',
  autoClosingQuotes: 'never',
  autoSurround: 'never',
  autoIndent: 'none',
  useTabStops: false,
  folding: false,
  guides: { indentation: false },
  occurrencesHighlight: 'off',
  selectionHighlight: false,
} as const;

interface EditorSetup {
  readonly isPlain?: boolean;
  readonly onChange: (key: string, text: string) => void;
  readonly onDiagnostic: (first: Diagnostic | undefined) => void;
  readonly onFix: () => void;
}

/** Counts the models of all editors, since each needs its own URI. */
let modelCount = 0;

function createModel(text: string, format: Format): monaco.editor.ITextModel {
  const uri = monaco.Uri.from({ scheme: 'inmemory', path: `/${modelCount++}.${format}.yaml` });
  const model = monaco.editor.createModel(text, format === 'manifest' ? 'yaml' : format, uri);
  // On Windows, a text without line breaks would get CRLF.
  if (!text.includes('\r')) model.setEOL(monaco.editor.EndOfLineSequence.LF);
  return model;
}

export function createManifestEditor(
  host: HTMLElement,
  { isPlain = false, onChange, onDiagnostic, onFix }: EditorSetup,
): ManifestEditor {
  restyle(host);
  const options = { ...EDITOR_OPTIONS, ...(isPlain && PLAIN_OPTIONS) };
  const editor = monaco.editor.create(host, { ...options, ariaLabel: 'YAML', model: null });
  const error = editor.createDecorationsCollection();
  const exception = editor.createDecorationsCollection();
  // A message that appears below the text must hide neither the line that is being typed, nor the error.
  editor.onDidLayoutChange(() => {
    const kept = editor.hasTextFocus()
      ? editor.getPosition()
      : (error.getRange(0) ?? exception.getRange(0))?.getStartPosition();
    if (kept) editor.revealPosition(kept, monaco.editor.ScrollType.Immediate);
  });
  let diffEditor: monaco.editor.IStandaloneDiffEditor | undefined;
  let path = '';
  let isLoading = false;
  const keys = isPlain ? [] : bindKeys(editor, onFix);
  const models = new Map<string, monaco.editor.ITextModel>();
  const flags = editor.createDecorationsCollection();
  const colour = (): void => void flags.set(labelDecorations(editor.getValue()));
  editor.onDidChangeModelContent(() => {
    if (!isLoading) onChange(path, editor.getValue());
    error.clear();
    colour();
  });
  const reportDiagnostic = (): void => onDiagnostic(firstDiagnostic(editor.getModel()?.uri));
  editor.onDidChangeModel(() => {
    colour();
    reportDiagnostic();
  });
  const markerListener = monaco.editor.onDidChangeMarkers(reportDiagnostic);

  function leaveComparison(): void {
    const pair = diffEditor?.getModel();
    diffEditor?.dispose();
    pair?.original.dispose();
    pair?.modified.dispose();
    diffEditor = undefined;
  }

  return {
    code: editor,
    open(next, text, isReadOnly, format) {
      const model = models.get(next) ?? createModel(text, format);
      models.set(next, model);
      path = next;
      const before = model.getValue();
      if (before !== text) {
        // As an edit, so that Ctrl+Z brings back the text before it.
        isLoading = true;
        model.pushStackElement();
        model.pushEditOperations(null, [{ range: model.getFullModelRange(), text }], () => null);
        model.pushStackElement();
        isLoading = false;
        monaco.editor.setModelMarkers(model, 'yaml', []);
        const line = firstChangedLine(before, text);
        if (editor.getModel() === model)
          editor.revealLines(line, line + LINES_AFTER_CHANGE, monaco.editor.ScrollType.Immediate);
      }
      if (editor.getModel() === model) return;
      editor.setModel(model);
      editor.updateOptions({ readOnly: isReadOnly });
    },
    get text() {
      return editor.getValue();
    },
    compare(compareHost, before, after) {
      leaveComparison();
      diffEditor = monaco.editor.createDiffEditor(compareHost, {
        ...EDITOR_OPTIONS,
        readOnly: true,
        renderSideBySide: true,
        useInlineViewWhenSpaceIsLimited: true,
        hideUnchangedRegions: { enabled: true },
      });
      diffEditor.setModel({
        original: monaco.editor.createModel(before, 'yaml'),
        modified: monaco.editor.createModel(after, 'yaml'),
      });
    },
    leaveComparison,
    restyle: () => restyle(host),
    colourLabels: colour,
    showError(line) {
      const range = new monaco.Range(line, 1, line, 1);
      error.set([{ range, options: { isWholeLine: true, className: 'error-line' } }]);
      editor.layout();
      editor.revealLinesInCenterIfOutsideViewport(
        line - 1,
        line + 1,
        monaco.editor.ScrollType.Immediate,
      );
    },
    markException(line) {
      const options = { isWholeLine: true, className: 'error-line exception-line' };
      exception.set(line ? [{ range: new monaco.Range(line, 1, line, 1), options }] : []);
    },
    revealException() {
      const range = exception.getRange(0);
      if (range && !editor.hasTextFocus())
        editor.revealRangeInCenterIfOutsideViewport(range, monaco.editor.ScrollType.Immediate);
    },
    focus: () => editor.focus(),
    takeOver: (field) => takeOver(editor, field),
    scrollToTerms(terms) {
      editor.layout();
      const rows = Math.floor(editor.getLayoutInfo().height / EDITOR_OPTIONS.lineHeight);
      const lineNumber = firstLineFor(editor.getValue(), terms, rows);
      editor.setScrollTop(editor.getTopForLineNumber(lineNumber));
    },
    goTo({ line, column }) {
      editor.setPosition({ lineNumber: line, column });
      editor.revealLineInCenterIfOutsideViewport(line);
      editor.focus();
    },
    mark(diagnostics) {
      const validate = diagnostics === undefined;
      if (languageServer?.getOptions().validate !== validate)
        void languageServer?.update({ validate });
      const model = editor.getModel();
      if (model === null) return;
      const markers = (diagnostics ?? [])
        .filter(({ line }) => line <= model.getLineCount())
        .map(({ line, column, length, message }) => ({
          startLineNumber: line,
          startColumn: column,
          endLineNumber: line,
          endColumn: length ? column + length : model.getLineMaxColumn(line),
          severity: monaco.MarkerSeverity.Error,
          message,
        }));
      monaco.editor.setModelMarkers(model, 'kubarium', markers);
    },
    edit(edits) {
      const model = editor.getModel();
      if (model === null) return;
      const operations = edits.map(({ line, text }) => ({
        range:
          text === null
            ? new monaco.Range(line, 1, line + 1, 1)
            : new monaco.Range(line, 1, line, model.getLineMaxColumn(line)),
        text,
      }));
      editor.pushUndoStop();
      editor.executeEdits('fix', operations, (undo) =>
        undo.slice(0, 1).map(({ range }) => monaco.Selection.fromPositions(range.getEndPosition())),
      );
      editor.pushUndoStop();
      editor.revealLineInCenterIfOutsideViewport(edits[0]?.line ?? 1);
      editor.focus();
    },
    dispose() {
      for (const listener of [markerListener, ...keys]) listener.dispose();
      leaveComparison();
      editor.dispose();
      for (const model of models.values()) model.dispose();
    },
  };
}

function takeOver(editor: monaco.editor.IStandaloneCodeEditor, field: HTMLTextAreaElement): void {
  const model = editor.getModel();
  if (model === null) return;
  const start = model.getPositionAt(field.selectionStart);
  const end = model.getPositionAt(field.selectionEnd);
  const [anchor, cursor] = field.selectionDirection === 'backward' ? [end, start] : [start, end];
  editor.layout();
  editor.setSelection(monaco.Selection.fromPositions(anchor, cursor));
  editor.setScrollTop(field.scrollTop);
  if (document.activeElement === field) editor.focus();
}

/** Returns the language server's most severe diagnostic, and among those the first in the file. */
function firstDiagnostic(resource: monaco.Uri | undefined): Diagnostic | undefined {
  if (resource === undefined) return undefined;
  const [first] = monaco.editor
    .getModelMarkers({ owner: 'yaml', resource })
    .toSorted((a, b) => b.severity - a.severity || a.startLineNumber - b.startLineNumber);
  if (first === undefined || first.severity < monaco.MarkerSeverity.Warning) return undefined;
  return { line: first.startLineNumber, column: first.startColumn, message: first.message };
}

/** Returns decorations that give labels the same hues as in the cluster view. */
function labelDecorations(text: string): monaco.editor.IModelDeltaDecoration[] {
  return labelLines(text, palette.draft()).map(({ line, from, to, hue }) => ({
    range: new monaco.Range(line, from, line, to),
    options: { inlineClassName: `pair hue-${hue}` },
  }));
}

/** Builds Monaco's theme from the page's. Monaco needs plain hexadecimal colours. */
function restyle(host: HTMLElement): void {
  const style = getComputedStyle(host);
  const colour = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const bare = (name: string): string => colour(name).slice(1, 7);
  const isDark = document.documentElement.dataset['theme'] !== 'chart';
  monaco.editor.defineTheme('kubarium', {
    base: isDark ? 'vs-dark' : 'vs',
    inherit: true,
    rules: [
      { token: 'type', foreground: bare('accent') },
      { token: 'string', foreground: bare('ink') },
      // In YAML, nearly every value is a string. In a program, strings must differ from names.
      { token: 'string.js', foreground: bare('warning') },
      { token: 'number', foreground: bare('running') },
      { token: 'keyword', foreground: bare('running') },
      { token: 'comment', foreground: bare('quiet') },
    ],
    colors: {
      'editor.background': colour('screen'),
      'editor.foreground': colour('ink'),
      'editorLineNumber.foreground': colour('quiet'),
      'editorWidget.background': colour('raised'),
      'editorHoverWidget.background': colour('raised'),
      'editorSuggestWidget.background': colour('raised'),
      'editor.selectionBackground': colour('selection'),
      'editorCursor.foreground': colour('accent'),
      focusBorder: colour('accent'),
    },
  });
  monaco.editor.setTheme('kubarium');
}
