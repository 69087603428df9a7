/** Files that a program has opened in the editor and is waiting for (`vim`, `kubectl edit`). */
import type { EditorState } from '../../host/editing.ts';
import type { OpenFile } from '../views.ts';

type Fields = Readonly<Record<string, unknown>>;

export class OpenFiles {
  /** By machine and process. `banner` is the first line that the editor prints. */
  private readonly editors = new Map<string, { file: OpenFile; readonly banner: string }>();
  private isChanged = false;

  take(fields: Fields): void {
    const [machine, path] = [String(fields['machine']), String(fields['path'])];
    const { banner, ...state } = fields['file'] as EditorState & { banner: string };
    const key = `${machine} ${state.pid}`;
    const file = { ...this.editors.get(key)?.file, ...state, machine, path };
    if (fields['isOpen'] === true) this.editors.set(key, { file, banner });
    else this.editors.delete(key);
    this.isChanged = true;
  }

  /** Behind ssh or `kubectl exec`, an editor cannot know its terminal. It is the one that shows its banner. */
  print(fields: Fields): void {
    for (const editor of this.editors.values()) {
      const { file, banner } = editor;
      if (file.terminal !== undefined || !String(fields['text']).includes(banner)) continue;
      editor.file = { ...file, terminal: String(fields['terminal']) };
      this.isChanged = true;
      return;
    }
  }

  /** Forgets an editor whose terminal is back at its prompt, as after a lost connection. */
  prompt(fields: Fields): void {
    if (fields['isAtPrompt'] !== true) return;
    for (const [key, { file }] of this.editors)
      if (file.terminal === fields['terminal']) this.isChanged = this.editors.delete(key);
  }

  /** Returns all open files, or nothing if they are unchanged since the last update. */
  update(reset: boolean): { readonly openFiles?: readonly OpenFile[] } {
    if (!this.isChanged && !reset) return {};
    this.isChanged = false;
    return { openFiles: [...this.editors.values()].map(({ file }) => file) };
  }
}
