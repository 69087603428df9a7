/** Stores the unsaved text of a file that a program has opened, like vim's swap file. */
import { fnv1a } from '../../../kernel/fnv.ts';
import type { OpenFile } from '../../../worker/protocol.ts';
import { loadDrafts, rescueDraft, saveDraft } from '../../session/drafts.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { guide } from '../guide.ts';

const STORE_AFTER_MS = 250;

interface Draft {
  readonly key: string;
  readonly text: string;
}

export class AwaitedDraft {
  readonly #prefix = `lesson:${lifecycle.isForeign ? 'foreign/' : ''}${guide.current.task ?? ''}:`;
  /** "Show me" leaves the user's drafts alone. */
  readonly #isOff = guide.current.isDemonstrating === true;
  /** Tells apart the editors that have the same file open. */
  readonly #index: number;
  #wanted: Draft | undefined;
  #stored: Draft | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor({ machine, path, pid }: OpenFile) {
    this.#index = world.openFiles.filter(
      (each) => each.machine === machine && each.path === path && each.pid < pid,
    ).length;
  }

  /** A draft belongs to one text of one file. `kubectl edit` and `sudoedit` number their copies anew each time. */
  #keyOf({ machine, path, text }: OpenFile): string {
    const name = path.replace(/^(\/tmp\/(?:kubectl-|sudo)edit)-\d+/, '$1');
    return `edit:${this.#prefix}${machine}:${name}:${this.#index}:${fnv1a(text) >>> 0}`;
  }

  async load(file: OpenFile): Promise<string | undefined> {
    if (this.#isOff) return undefined;
    const earlierReleaseKey = `edit:${guide.current.ignoresSharedDrafts ? this.#prefix : ''}${file.path}\n${file.text}`;
    const drafts = await loadDrafts().catch(() => undefined);
    for (const key of [earlierReleaseKey, this.#keyOf(file)]) {
      const text = drafts?.get(key);
      if (text !== undefined) this.#wanted = this.#stored = { key, text };
    }
    return this.#stored?.text;
  }

  /** Stores a text soon, or deletes the draft at once. */
  set(file: OpenFile, text: string | undefined): void {
    if (this.#isOff) return;
    this.#wanted = text === undefined ? undefined : { key: this.#keyOf(file), text };
    if (text === undefined) this.store();
    else this.#timer ??= setTimeout(() => this.store(), STORE_AFTER_MS);
  }

  store(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const [old, next] = [this.#stored, this.#wanted];
    if (old === next) return;
    this.#stored = next;
    if (next) saveDraft(next.key, next.text, old?.text).catch(console.warn);
    if (old && old.key !== next?.key) saveDraft(old.key, undefined, old.text).catch(console.warn);
  }

  /** Stores the text while the page closes. */
  rescue(): void {
    if (this.#wanted) rescueDraft(this.#wanted.key, this.#wanted.text);
  }
}
