/** Files that a program has opened in the editor and is waiting for (`kubectl edit`). */
import type { OpenFile } from '../views.ts';

export class OpenFiles {
  private readonly files = new Map<string, OpenFile>();
  private isChanged = false;

  take(fields: Readonly<Record<string, unknown>>): void {
    const [machine, path] = [String(fields['machine']), String(fields['path'])];
    const { text } = fields['file'] as { text: string };
    if (fields['isOpen'] === true) this.files.set(`${machine} ${path}`, { machine, path, text });
    else this.files.delete(`${machine} ${path}`);
    this.isChanged = true;
  }

  /** Returns all open files, or nothing if they are unchanged since the last update. */
  update(reset: boolean): { readonly openFiles?: readonly OpenFile[] } {
    if (!this.isChanged && !reset) return {};
    this.isChanged = false;
    return { openFiles: [...this.files.values()] };
  }
}
