/** The editor's keys for YAML. Only key presses indent, so pasted text stays as it is. */
import * as monaco from 'monaco-editor/editor';
import { indentAfterEnter, indentOfDash } from './indent.ts';

type CodeEditor = monaco.editor.IStandaloneCodeEditor;

const IN_YAML =
  "editorTextFocus && !editorReadonly && !editorHasMultipleSelections && editorLangId == 'yaml'";

/** Binds Enter, the space after a dash, and Alt+Enter. Chinese input methods take Ctrl+Period. */
export function bindKeys(editor: CodeEditor, onFix: () => void): monaco.IDisposable[] {
  const bind = (id: string, keybinding: number, unless: string, run: () => void) => {
    const command = `${editor.getId()}.${id}`;
    const when = `editorId == '${editor.getId()}' && ${IN_YAML} && !(${unless})`;
    return [
      monaco.editor.addCommand({ id: command, run }),
      monaco.editor.addKeybindingRule({ keybinding, command, when }),
    ];
  };
  const isChoosing = 'suggestWidgetVisible && suggestWidgetHasFocusedSuggestion';
  return [
    ...bind('newLine', monaco.KeyCode.Enter, isChoosing, () => breakLine(editor)),
    ...bind('fix', monaco.KeyMod.Alt | monaco.KeyCode.Enter, 'findWidgetVisible', onFix),
    editor.onKeyDown((event) => {
      if (event.equals(monaco.KeyCode.Space) && moveDash(editor)) event.preventDefault();
    }),
  ];
}

/** Returns the text around the selection, if there is exactly one and the text is YAML. */
function aroundCursor(editor: CodeEditor) {
  const model = editor.getModel();
  const [selection, other] = editor.getSelections() ?? [];
  if (model?.getLanguageId() !== 'yaml' || !selection || other) return undefined;
  return {
    range: monaco.Range.lift(selection),
    above: model.getLinesContent().slice(0, selection.startLineNumber - 1),
    before: model.getLineContent(selection.startLineNumber).slice(0, selection.startColumn - 1),
    after: model.getLineContent(selection.endLineNumber).slice(selection.endColumn - 1),
  };
}

/** Replaces a range, and puts the cursor after the new text. Returns false if the file is read-only. */
function replace(editor: CodeEditor, range: monaco.Range, text: string): boolean {
  editor.trigger('keyboard', 'hideSuggestWidget', undefined);
  editor.pushUndoStop();
  const isDone = editor.executeEdits('keyboard', [{ range, text }], (undo) =>
    undo.map((edit) => monaco.Selection.fromPositions(edit.range.getEndPosition())),
  );
  editor.revealPosition(
    editor.getPosition() ?? range.getEndPosition(),
    monaco.editor.ScrollType.Immediate,
  );
  return isDone;
}

function breakLine(editor: CodeEditor): void {
  const cursor = aroundCursor(editor);
  if (cursor === undefined) return;
  const { range, above, before, after } = cursor;
  // Monaco puts a closing bracket on a line of its own.
  if (/[[{]$/.test(before)) return editor.trigger('keyboard', 'type', { text: '\n' });
  const replaced =
    before.trim() === ''
      ? range.setStartPosition(range.startLineNumber, 1)
      : range.setEndPosition(range.endLineNumber, range.endColumn + after.search(/[^ ]|$/));
  replace(editor, replaced, `\n${' '.repeat(indentAfterEnter(above, before))}`);
}

/** Moves a dash on an otherwise empty line to its list, and adds the space. Returns whether it did. */
function moveDash(editor: CodeEditor): boolean {
  const cursor = aroundCursor(editor);
  if (cursor?.after !== '' || !/^ +-$/.test(cursor.before)) return false;
  const { range, above, before } = cursor;
  const dash = `${' '.repeat(indentOfDash(above, before.length - 1))}-`;
  return (
    dash !== before && replace(editor, range.setStartPosition(range.startLineNumber, 1), `${dash} `)
  );
}
