/**
 * The file in the editor, and the drafts: what was typed and is not on the laptop yet. Drafts are
 * stored in this browser at once, separately for each lesson, and saved before each command.
 */
import { SvelteMap } from 'svelte/reactivity';
import { manifestOf, startingPoints } from '../../../lib/starting-points.ts';
import { loadDrafts, rescueDraft, saveDraft } from '../../session/drafts.ts';
import type { SnapshotParts } from '../../session/snapshot-parts.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
import type { TerminalFeed } from '../../state/terminal-feed.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { guide } from '../guide.ts';
import { waitForCommandStart } from './command-start.ts';

const FIRST = 'nginx-deployment.yaml';
/** Drafts of lessons and of `kubectl edit` have a prefix; those of the sandbox are plain paths. */
const PREFIXED = /^(lesson|edit):/;
const STORE_AFTER_MS = 250;
/** A saved text has reached the laptop after this many simulated ms, in any thread. */
const WRITE_MS = 100;

/** The paths that `saveAll` has handled. */
interface SaveReport {
  readonly saved: string[];
  /** Saved over a file, from a draft that was not started from it in this visit. */
  readonly replaced: string[];
  /** Not saved, because the file has changed since the draft was started. */
  readonly conflicts: string[];
}

/** A saved text that has not been read back yet. */
interface PendingWrite {
  readonly path: string;
  readonly text: string;
  readonly at: number;
  readonly resets: number;
}

const exampleIn = (names: readonly string[]): string | undefined =>
  startingPoints.map(manifestOf).find((name) => names.includes(name));

const simulatedTime = async (): Promise<number> => (await world.director?.stats())?.now ?? 0;

export class EditorFiles {
  names = $state.raw<readonly string[]>([]);
  path = $state(FIRST);
  #drafts = $state.raw<ReadonlyMap<string, string>>(new Map());
  /** The file as it was last read from the laptop. */
  #read = $state.raw<{ readonly key: string; readonly text: string | undefined }>();
  /** By draft: what the laptop had when the draft was started. */
  readonly #bases = new SvelteMap<string, string | undefined>();
  /** The drafts that were typed in this session. Others come from storage, or from going back in time. */
  readonly #typed = new Set<string>();
  /** The drafts from storage. Their file may have changed since they were started. */
  readonly #inherited = new Set<string>();
  /** By draft: its text when its conflict was last reported. */
  readonly #reported = new Map<string, string>();
  readonly #pending = new Map<string, PendingWrite>();
  /** By file: what the user saved last, and on which replay of the history. */
  readonly #saved = new Map<string, { readonly text: string; readonly resets: number }>();
  /** The drafts as this tab last read or wrote them in the database. */
  readonly #stored = new Map<string, string | undefined>();
  readonly #unstored = new Set<string>();
  /** The drafts that this tab has written or discarded. */
  readonly #touched = new Set<string>();
  /** The manifest of the session's starting point. */
  #example: string | undefined;
  /** That manifest when the shown file was last chosen. */
  #knownExample: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  get #prefix(): string {
    const owner = lifecycle.isForeign ? 'foreign/' : '';
    return guide.current.task === undefined ? '' : `lesson:${owner}${guide.current.task}:`;
  }

  /** "Show me" plays on its own branch, and leaves the user's drafts alone. */
  get isReadOnly(): boolean {
    return guide.current.isDemonstrating === true;
  }

  /** Identifies the text that is shown. */
  get key(): string {
    return (this.isReadOnly ? 'shown:' : '') + this.#prefix + this.path;
  }

  get onLaptop(): string | undefined {
    return this.#read?.key === this.key ? this.#read.text : undefined;
  }

  /** Undefined until the file has been read. */
  get text(): string | undefined {
    const text = this.#drafts.get(this.key);
    return text ?? (this.#read?.key === this.key ? (this.#read.text ?? '') : undefined);
  }

  get isUnsaved(): boolean {
    return this.#drafts.has(this.key);
  }

  /** Whether something else has written or deleted the file since the draft was started. */
  get isOutdated(): boolean {
    const { key, onLaptop } = this;
    const base = this.#bases.has(key) ? this.#bases.get(key) : onLaptop;
    return this.isUnsaved && this.#read?.key === key && base !== onLaptop;
  }

  hasDraft(path: string): boolean {
    return this.#drafts.has(this.#prefix + path);
  }

  /** Returns what a snapshot needs to show the file again. */
  toSnapshot(isVisible: boolean): SnapshotParts {
    return { editor: { isVisible, path: this.path, names: this.names, read: this.#read } };
  }

  /** Takes the laptop's file from a snapshot, until it can be read. Call it after `load`. */
  showSnapshot({ editor }: SnapshotParts): void {
    if (editor) ({ path: this.path, names: this.names, read: this.#read } = editor);
    if (editor) this.#knownExample = exampleIn(editor.names);
  }

  /** Reads the stored drafts. Another tab changes neither the shown text nor a file edited here. */
  async load(): Promise<void> {
    const found = await loadDrafts().catch(() => new Map<string, string>());
    const added = [...found].filter(
      ([key, text]) =>
        !this.#touched.has(key) && key !== this.#read?.key && text !== this.#drafts.get(key),
    );
    for (const [key, text] of added) {
      this.#stored.set(key, text);
      this.#inherited.add(key);
    }
    if (added.length > 0) this.#drafts = new Map([...this.#drafts, ...added]);
  }

  /** Lists the editable files on the laptop, and the drafts. */
  async list(): Promise<void> {
    const found =
      (lifecycle.isResuming ? lifecycle.snapshot?.editor?.names : await world.director?.files()) ??
      [];
    this.#example = exampleIn(found);
    this.names = [...new Set([...found, ...this.#draftPaths])].toSorted();
  }

  get #draftPaths(): string[] {
    const prefix = this.#prefix;
    return [...this.#drafts.keys()]
      .filter((key) => (prefix === '' ? !PREFIXED.test(key) : key.startsWith(prefix)))
      .map((key) => key.slice(prefix.length));
  }

  /** Shows the manifest of a new starting point, or another file if the shown one is gone. */
  chooseFile(): void {
    const example = this.#example;
    const isNew = example !== undefined && example !== this.#knownExample;
    if (isNew || !this.names.includes(this.path)) this.path = example ?? this.#defaultPath;
    this.#knownExample = example;
  }

  get #defaultPath(): string {
    if (this.names.includes(FIRST)) return FIRST;
    return this.names.find((name) => /\.(ya?ml|json)$/.test(name)) ?? this.names[0] ?? FIRST;
  }

  /** Reads the file again: commands, step setups and the timeline can all change it. */
  async refresh(): Promise<void> {
    const { key, path } = this;
    if (!lifecycle.isSettled) return;
    await this.#confirmWrites();
    const { resets, now } = world;
    const text = await world.director?.readFile(path);
    // The director may have gone back in time before the page hears of it. Its update refreshes again.
    const isAhead = this.#saved.has(key) && (await simulatedTime()) < now;
    if (key !== this.key || resets !== world.resets || isAhead) return;
    const saved = this.#saved.get(key);
    const draft = this.#drafts.get(key);
    if (key !== this.#read?.key || text !== this.#read.text) this.#read = { key, text };
    if (draft !== undefined && !this.#bases.has(key)) this.#bases.set(key, text);
    this.#saved.delete(key);
    if (text !== undefined && text === (draft ?? saved?.text)) {
      if (draft !== undefined) this.discard();
      this.#saved.set(key, { text, resets });
    } else if (draft === undefined && saved !== undefined && saved.resets !== resets) {
      // Going back in time took the file away. What the user wrote is a draft again.
      this.write(saved.text);
      this.#typed.delete(key);
    }
  }

  /** Ends the drafts that have reached the laptop. One that a command replaced at once is kept. */
  async #confirmWrites(): Promise<void> {
    for (const [key, write] of this.#pending) {
      const isDue = (await simulatedTime()) > write.at + WRITE_MS;
      const found = await world.director?.readFile(write.path);
      if (this.#pending.get(key) !== write) continue;
      const { text, resets } = write;
      if (resets !== world.resets) {
        this.#pending.delete(key);
        if (this.#drafts.get(key) === text) this.#typed.delete(key);
      } else if (isDue || found === text) {
        this.#pending.delete(key);
        if (this.#read?.key === key) this.#read = { key, text: found };
        if (this.#drafts.has(key)) this.#bases.set(key, text);
        if (found === text) this.#saved.set(key, { text, resets });
        if (this.#drafts.get(key) === text && (found === text || text === '')) this.discard(key);
      }
    }
  }

  /** Another session starts from its own files. */
  forgetSaved(): void {
    this.#saved.clear();
    this.#pending.clear();
    this.#typed.clear();
  }

  /** Makes a text the draft of the file that is shown, or of the one at `path`. */
  write(text: string, path?: string): void {
    const key = path === undefined ? this.key : this.#prefix + path;
    if (!this.#drafts.has(key) && this.#read?.key === key) this.#bases.set(key, this.#read.text);
    this.#drafts = new Map(this.#drafts).set(key, text);
    this.#typed.add(key);
    this.#storeSoon(key);
  }

  discard(key = this.key): void {
    const drafts = new Map(this.#drafts);
    drafts.delete(key);
    this.#drafts = drafts;
    for (const byDraft of [this.#bases, this.#typed, this.#inherited, this.#reported])
      byDraft.delete(key);
    this.#storeSoon(key);
  }

  /** Writes the file to the laptop. The draft goes when `refresh` finds it there. */
  async save(): Promise<void> {
    const { path, text } = this;
    if (text === undefined || this.isReadOnly) return;
    if (lifecycle.isResuming) return this.#sendLater(path, text);
    if (text === this.onLaptop) return;
    await this.#send(path, text);
    await this.refresh();
  }

  /**
   * Saves the drafts that were typed in this session, and the one in view. A draft whose file has changed
   * is left for the user to decide, and reported once.
   * @param feed the terminal that is about to run a command.
   */
  async saveAll(feed: TerminalFeed, isInView: boolean): Promise<SaveReport> {
    const report: SaveReport = { saved: [], replaced: [], conflicts: [] };
    if (guide.current.isDemonstrating === true) return report;
    const paths = (): string[] =>
      this.#draftPaths.filter(
        (path) => this.#typed.has(this.#prefix + path) || (isInView && path === this.path),
      );
    if (lifecycle.isResuming)
      for (const path of paths())
        void this.#sendLater(path, this.#drafts.get(this.#prefix + path) ?? '');
    if (lifecycle.isResuming || lifecycle.isOpening) return report;
    await this.#confirmWrites();
    for (const path of paths()) {
      const key = this.#prefix + path;
      const found = await world.director?.readFile(path);
      const text = this.#drafts.get(key);
      const pending = this.#pending.get(key);
      if (text === undefined || text === (pending?.text ?? found)) continue;
      if (!pending && this.#bases.has(key) && this.#bases.get(key) !== found) {
        if (this.#reported.get(key) !== text) report.conflicts.push(path);
        this.#reported.set(key, text);
        continue;
      }
      if (found !== undefined && this.#inherited.has(key)) report.replaced.push(path);
      report.saved.push(path);
      await this.#send(path, text);
      if (text !== '') void this.#keepIfReplaced(feed, path, text);
    }
    return report;
  }

  /**
   * Makes a text a draft again if the command that it was saved for replaces or deletes the file at once.
   * `refresh` ends the draft if it happens to read the file between the save and the command.
   */
  async #keepIfReplaced(feed: TerminalFeed, path: string, text: string): Promise<void> {
    const key = this.#prefix + path;
    const { resets } = world;
    if (!(await waitForCommandStart(feed))) return;
    const found = await world.director?.readFile(path);
    const isIntact = found === (this.#saved.get(key)?.text ?? text);
    if (isIntact || this.#drafts.has(key) || resets !== world.resets) return;
    this.write(text, path);
    this.#bases.set(key, text);
  }

  /** Adds a write to the inputs that wait for a replay, unless the file will have that text anyway. */
  async #sendLater(path: string, text: string): Promise<void> {
    const last = heldInputs.inputs.findLast((each) => each.type === 'file' && each.path === path);
    const known = path === this.path ? this.onLaptop : undefined;
    if (text !== (last?.type === 'file' ? last.text : known)) await this.#send(path, text);
  }

  async #send(path: string, text: string): Promise<void> {
    const key = this.#prefix + path;
    const input = { type: 'file', path, text } as const;
    await world.act(input);
    if (heldInputs.dropped.includes(input)) return;
    this.#inherited.delete(key);
    this.#pending.set(key, { path, text, at: await simulatedTime(), resets: world.resets });
  }

  #storeSoon(key: string): void {
    this.#touched.add(key);
    this.#unstored.add(key);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.store, STORE_AFTER_MS);
  }

  /** Stores the drafts while the page closes. */
  rescue = (): void => {
    for (const key of this.#unstored) {
      const text = this.#drafts.get(key);
      if (text !== undefined) rescueDraft(key, text);
    }
    this.store();
  };

  store = (): void => {
    for (const key of this.#unstored) {
      const text = this.#drafts.get(key);
      saveDraft(key, text, this.#stored.get(key)).catch(() => this.#unstored.add(key));
      this.#stored.set(key, text);
    }
    this.#unstored.clear();
  };
}
