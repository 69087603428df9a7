/** Stores the unsaved text of a file that a program has opened, like vim's swap file. */
import { fnv1a } from '../../../kernel/fnv.ts';
import type { OpenFile } from '../../../worker/protocol.ts';
import { PROGRAM_DRAFT } from '../../session/draft-keys.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { guide } from '../guide.ts';

export class AwaitedDraft {
  /** "Show me" leaves the user's drafts alone. */
  readonly #drafts = guide.current.isDemonstrating === true ? undefined : openDrafts.current;
  /** Tells apart the editors that have the same file open. */
  readonly #index: number;
  /** The name under which the text is stored. */
  #name: string | undefined;

  constructor({ machine, path, pid }: OpenFile) {
    this.#index = world.openFiles.filter(
      (each) => each.machine === machine && each.path === path && each.pid < pid,
    ).length;
  }

  /** A draft belongs to one text of one file. `kubectl edit` and `sudoedit` number their copies anew each time. */
  #nameOf({ machine, path, text }: OpenFile): string {
    const name = path.replace(/^(\/tmp\/(?:kubectl-|sudo)edit)-\d+/, '$1');
    return `${PROGRAM_DRAFT}${machine}:${name}:${this.#index}:${fnv1a(text) >>> 0}`;
  }

  async load(file: OpenFile): Promise<string | undefined> {
    await this.#drafts?.loaded;
    const all = this.#drafts?.all ?? {};
    const earlierReleaseName = `${PROGRAM_DRAFT}${file.path}\n${file.text}`;
    this.#name = [this.#nameOf(file), earlierReleaseName].find((name) => name in all);
    return all[this.#name ?? '']?.text;
  }

  /** Stores a text soon, or deletes the draft at once. */
  set(file: OpenFile, text: string | undefined): void {
    const [old, name] = [this.#name, this.#nameOf(file)];
    this.#name = text === undefined ? undefined : name;
    if (text !== undefined) this.#drafts?.set(name, { text });
    if (old === undefined || old === this.#name) return;
    this.#drafts?.set(old, undefined);
    void this.#drafts?.store();
  }
}
