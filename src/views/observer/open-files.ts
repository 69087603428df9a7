/** Files that a program has opened in the editor and is waiting for (`vim`, `kubectl edit`). */
import type { EditorState } from '../../host/terminals/editing.ts';
import type { OpenFile } from '../views.ts';

type Fields = Readonly<Record<string, unknown>>;

export class OpenFiles {
  /** By machine and process. */
  private readonly files = new Map<string, OpenFile>();
  private isChanged = false;

  take(fields: Fields): void {
    const [machine, path] = [String(fields['machine']), String(fields['path'])];
    const state = fields['file'] as EditorState;
    const key = `${machine} ${state.pid}`;
    if (fields['isOpen'] === true) this.files.set(key, { ...state, machine, path });
    else this.files.delete(key);
    this.isChanged = true;
  }

  /** Forgets an editor whose terminal is back at its prompt, as after a lost connection. */
  prompt(fields: Fields): void {
    if (fields['isAtPrompt'] !== true) return;
    for (const [key, file] of this.files)
      if (file.terminal === fields['terminal']) this.isChanged = this.files.delete(key);
  }

  /** Returns all open files, or nothing if they are unchanged since the last update. */
  update(reset: boolean): { readonly openFiles?: readonly OpenFile[] } {
    if (!this.isChanged && !reset) return {};
    this.isChanged = false;
    return this.view;
  }

  get view(): { readonly openFiles: readonly OpenFile[] } {
    return { openFiles: [...this.files.values()] };
  }
}
