import type { Pos } from '@replit/codemirror-vim-core';
import * as monaco from 'monaco-editor/editor';
import type { KeyModeHost } from '../key-mode.ts';
import type { Screen, VimSession } from './session.ts';
import { StatusLine } from './status-line.ts';
import { findChange } from './text-change.ts';

type Decoration = monaco.editor.IModelDeltaDecoration;

const MAX_HIGHLIGHTS = 2000;

const toPosition = ({ line, ch }: Pos): monaco.Position => new monaco.Position(line + 1, ch + 1);

/** Shows a session in Monaco. Monaco has one cursor, and vim's selection is a decoration. */
export class MonacoScreen implements Screen {
  /** Whether Monaco's current change comes from here. */
  isEditing = false;
  readonly #host: KeyModeHost;
  readonly #model: monaco.editor.ITextModel;
  readonly #language: string;
  readonly #decorations: monaco.editor.IEditorDecorationsCollection;
  readonly #status: StatusLine;
  readonly #resizing: monaco.IDisposable;
  #settings = '';
  #isDisposed = false;

  constructor(host: KeyModeHost) {
    const { editor } = host;
    this.#host = host;
    this.#model = editor.getModel() as monaco.editor.ITextModel;
    this.#model.setEOL(monaco.editor.EndOfLineSequence.LF);
    this.#language = this.#model.getLanguageId();
    this.#decorations = editor.createDecorationsCollection();
    this.#status = new StatusLine(host.status);
    this.#resizing = editor.onDidLayoutChange(() => this.#reveal(editor.getPosition()));
    editor.updateOptions({
      cursorBlinking: 'solid',
      folding: false,
      dragAndDrop: false,
      occurrencesHighlight: 'off',
      selectionHighlight: false,
    });
  }

  measure(): ReturnType<Screen['measure']> {
    const { editor } = this.#host;
    return {
      top: editor.getScrollTop(),
      clientHeight: editor.getLayoutInfo().height,
      lineHeight: editor.getOption(monaco.editor.EditorOption.lineHeight),
    };
  }

  topOf(line: number): number {
    return this.#host.editor.getTopForLineNumber(line + 1);
  }

  scrollTo(top: number): void {
    this.#host.editor.setScrollTop(top);
  }

  showText(wanted: string): void {
    if (this.#isDisposed) return;
    const shown = this.#model.getValue();
    if (shown === wanted) return;
    const { start, end, text } = findChange(shown, wanted);
    this.isEditing = true;
    this.#model.applyEdits([{ range: this.#rangeOf(start, end), text }]);
    this.isEditing = false;
  }

  draw(session: VimSession): void {
    if (this.#isDisposed) return;
    const { buffer, prompt } = session;
    const { visualMode, insertMode, sel } = buffer.state.vim;
    const cursor = buffer.clipPos(visualMode ? sel.head : buffer.getCursor());
    this.showText(buffer.getValue());
    this.#applyOptions(session);
    this.#host.editor.setPosition(toPosition(cursor), 'vim');
    const { hlsearch, incsearch, list } = session.options.values;
    const label = prompt?.request.label;
    const typed =
      incsearch && prompt && (label === '/' || label === '?') ? prompt.before + prompt.after : '';
    const matches = this.#findMatches(
      session,
      typed || (hlsearch && session.search.isHighlighted ? session.search.pattern : ''),
    );
    const starts = typed ? matches.map((range) => range.getStartPosition()) : [];
    const here = toPosition(cursor);
    const next =
      label === '/'
        ? (starts.find((start) => here.isBefore(start)) ?? starts[0])
        : (starts.findLast((start) => start.isBefore(here)) ?? starts.at(-1));
    const selections = buffer
      .listSelections()
      .map(({ anchor, head }) => monaco.Range.fromPositions(toPosition(anchor), toPosition(head)));
    this.#decorations.set([
      ...matches.map((range) => ({ range, options: { className: 'vim-match' } })),
      ...selections.map((range) => ({ range, options: { className: 'vim-selection' } })),
      ...(list ? this.#lineEnds(session) : []),
    ]);
    this.#reveal(next ?? here);
    this.#status.draw(session, cursor);
    this.#host.setInserting(insertMode);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#resizing.dispose();
    this.#decorations.clear();
    this.#host.status.replaceChildren();
  }

  #reveal(position: monaco.Position | null): void {
    if (position) this.#host.editor.revealPosition(position, monaco.editor.ScrollType.Immediate);
  }

  #applyOptions({ options: { values }, features, buffer: { state }, prompt }: VimSession): void {
    const typingStyle = state.overwrite ? 'underline' : 'line';
    const cursorStyle = prompt ? 'block-outline' : state.vim.insertMode ? typingStyle : 'block';
    const settings = JSON.stringify([values, features, cursorStyle]);
    if (settings === this.#settings) return;
    this.#settings = settings;
    this.#host.editor.updateOptions({
      cursorStyle,
      lineNumbers: values.relativenumber ? 'relative' : values.number ? 'on' : 'off',
      wordWrap: values.wrap ? 'on' : 'off',
      renderWhitespace: values.list ? 'all' : 'none',
      renderLineHighlight: values.cursorline ? 'line' : 'none',
      cursorSurroundingLines: values.scrolloff,
    });
    const language = values.filetype === 'yaml' ? 'yaml' : this.#language;
    monaco.editor.setModelLanguage(this.#model, features.syntax ? language : 'plaintext');
    this.#model.updateOptions({
      tabSize: values.tabstop,
      indentSize: values.shiftwidth || values.tabstop,
    });
  }

  #findMatches({ search, buffer }: VimSession, pattern: string): monaco.Range[] {
    if (pattern === '') return [];
    try {
      return [...buffer.getValue().matchAll(search.compile(pattern))]
        .slice(0, MAX_HIGHLIGHTS)
        .map((match) => this.#rangeOf(match.index, match.index + match[0].length));
    } catch {
      // The pattern is still being typed. Enter reports its error.
      return [];
    }
  }

  #lineEnds({ buffer }: VimSession): Decoration[] {
    return buffer.lines.map((_, line) => ({
      range: monaco.Range.fromPositions(toPosition(buffer.lineEnd(line))),
      options: { afterContentClassName: 'vim-line-end' },
    }));
  }

  #rangeOf(start: number, end: number): monaco.Range {
    return monaco.Range.fromPositions(
      this.#model.getPositionAt(start),
      this.#model.getPositionAt(end),
    );
  }
}
