/**
 * The file in the editor, and the drafts: what was typed and is not on the laptop yet. Drafts belong
 * to the open session, and are saved before each command.
 */
import { manifestOf, startingPoints } from '../../../lib/starting-points.ts';
import { FILE_DRAFT } from '../../session/draft-keys.ts';
import { type Draft, versionOf } from '../../session/drafts.ts';
import type { SnapshotParts } from '../../session/snapshot-parts.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
import type { TerminalFeed } from '../../state/terminal-feed.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { guide } from '../guide.ts';
import { waitForCommandStart } from './command-start.ts';

const FIRST = 'nginx-deployment.yaml';
/** A saved text has reached the laptop after this many simulated ms, in any thread. */
const WRITE_MS = 100;

/** The paths that `saveAll` has handled. */
interface SaveReport {
  readonly saved: string[];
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

/** Identifies a file of the open session. Work that has waited finds by it that the session has changed. */
const keyOf = (path: string): string => `${openDrafts.current.id}:${path}`;

const draftOf = (path: string): Draft | undefined => openDrafts.current.all[FILE_DRAFT + path];

const setDraft = (path: string, draft: Draft | undefined): void =>
  openDrafts.current.set(FILE_DRAFT + path, draft);

/** Whether saving a draft would undo a change of its file. Without a base, that may be so for any file. */
const isInConflict = (
  { text, base = versionOf(undefined), sent }: Draft,
  onLaptop: string | undefined,
): boolean => text !== onLaptop && ![base, sent].includes(versionOf(onLaptop));

export class EditorFiles {
  names = $state.raw<readonly string[]>([]);
  path = $state(FIRST);
  /** The file as it was last read from the laptop. */
  #read = $state.raw<{ readonly key: string; readonly text: string | undefined }>();
  /** The drafts that were typed in this visit. Others come from storage, or from going back in time. */
  readonly #typed = new Set<string>();
  /** By draft: its text when its conflict was last reported. */
  readonly #reported = new Map<string, string>();
  /** By file: the last text that came from elsewhere, which is not the user's own work. */
  readonly #offered = new Map<string, string>();
  readonly #pending = new Map<string, PendingWrite>();
  /** By file: what the user saved last, and on which replay of the history. */
  readonly #saved = new Map<string, { readonly text: string; readonly resets: number }>();
  /** The manifest of the session's starting point. */
  #example: string | undefined;
  /** That manifest when the shown file was last chosen. */
  #knownExample: string | undefined;

  /** "Show me" plays on its own branch, and leaves the user's drafts alone. */
  get isReadOnly(): boolean {
    return guide.current.isDemonstrating === true;
  }

  /** Identifies the text that is shown. */
  get key(): string {
    return (this.isReadOnly ? 'shown:' : '') + keyOf(this.path);
  }

  get #draft(): Draft | undefined {
    return this.isReadOnly ? undefined : draftOf(this.path);
  }

  get #isRead(): boolean {
    return this.#read?.key === this.key;
  }

  get onLaptop(): string | undefined {
    return this.#isRead ? this.#read?.text : undefined;
  }

  /** Undefined until the file has been read. */
  get text(): string | undefined {
    return this.#draft?.text ?? (this.#isRead ? (this.onLaptop ?? '') : undefined);
  }

  get isUnsaved(): boolean {
    return this.#draft !== undefined;
  }

  /** Whether something else has written or deleted the file since the draft was started. */
  get isOutdated(): boolean {
    return this.#draft !== undefined && this.#isRead && isInConflict(this.#draft, this.onLaptop);
  }

  /** Whether the draft is from a release that did not store which file it was started from. */
  get hasUnknownBase(): boolean {
    return this.#draft?.base === undefined;
  }

  hasDraft(path: string): boolean {
    return draftOf(path) !== undefined;
  }

  /** Returns what a snapshot needs to show the file again. */
  toSnapshot(isVisible: boolean): SnapshotParts {
    const read = this.#isRead ? { text: this.onLaptop } : undefined;
    return { editor: { isVisible, path: this.path, names: this.names, read } };
  }

  /** Takes the laptop's file from a snapshot, until it can be read. */
  showSnapshot({ editor }: SnapshotParts): void {
    if (editor === undefined) return;
    ({ path: this.path, names: this.names } = editor);
    this.#read = editor.read && { key: this.key, text: editor.read.text };
    this.#knownExample = exampleIn(editor.names);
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
    return Object.keys(openDrafts.current.all)
      .filter((name) => name.startsWith(FILE_DRAFT))
      .map((name) => name.slice(FILE_DRAFT.length));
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
    const draft = this.#draft?.text;
    if (key !== this.#read?.key || text !== this.#read.text) this.#read = { key, text };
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
      const { path, text, resets } = write;
      const isDue = (await simulatedTime()) > write.at + WRITE_MS;
      const found = await world.director?.readFile(path);
      if (this.#pending.get(key) !== write || key !== keyOf(path)) continue;
      const draft = draftOf(path);
      if (resets !== world.resets) {
        this.#pending.delete(key);
        if (draft?.text === text) this.#typed.delete(key);
      } else if (isDue || found === text) {
        this.#pending.delete(key);
        if (this.#read?.key === key) this.#read = { key, text: found };
        if (found === text) this.#saved.set(key, { text, resets });
        if (draft?.text === text && (found === text || text === '')) this.discard(path);
        else if (draft) setDraft(path, { text: draft.text, base: versionOf(text) });
      }
    }
  }

  /** Another session starts from its own files. */
  forgetSaved(): void {
    this.#saved.clear();
    this.#pending.clear();
    this.#typed.clear();
  }

  /** Makes a text the draft of the file that is shown. */
  write(text: string): void {
    if (this.isReadOnly) return;
    setDraft(this.path, { ...(this.#draft ?? { base: versionOf(this.onLaptop) }), text });
    this.#typed.add(this.key);
  }

  /**
   * Makes a text from elsewhere, such as a dropped file, the draft of a file.
   * @param mayReplace asked if the user has another draft, or another file, of that name.
   */
  async offer(
    path: string,
    text: string,
    mayReplace: (isDraft: boolean) => Promise<boolean>,
  ): Promise<void> {
    const key = keyOf(path);
    const found = await this.#readLatest(path);
    if (key !== keyOf(path)) return;
    const own = draftOf(path)?.text ?? found;
    // An empty text only creates a file.
    if (own === text || (text === '' && own !== undefined)) return;
    const isOwnWork = own !== undefined && own !== '' && own !== this.#offered.get(key);
    if (isOwnWork && !(await mayReplace(this.hasDraft(path)))) return;
    if (key !== keyOf(path)) return;
    setDraft(path, { text, base: versionOf(found) });
    this.#typed.add(key);
    this.#offered.set(key, text);
  }

  discard(path = this.path): void {
    setDraft(path, undefined);
    this.#typed.delete(keyOf(path));
    this.#reported.delete(keyOf(path));
  }

  /** Returns the text that the next command would find in a file. */
  async #readLatest(path: string): Promise<string | undefined> {
    await this.#confirmWrites();
    const found = await world.director?.readFile(path);
    return this.#pending.get(keyOf(path))?.text ?? found;
  }

  /** Whether the next command finds a text in a file, or what the user has made of it since. */
  async willHave(path: string, text: string | undefined): Promise<boolean> {
    const found = await this.#readLatest(path);
    const latest = draftOf(path) ?? this.#saved.get(keyOf(path));
    return found === (latest?.text ?? text);
  }

  /**
   * Writes the file to the laptop. The draft goes when `refresh` finds it there.
   * @param mayReplace asked if the file has changed since the draft was started.
   */
  async save(mayReplace: () => Promise<boolean>): Promise<'saved' | 'unwritable' | 'cancelled'> {
    const { key, path } = this;
    if (this.text === undefined || this.isReadOnly) return 'cancelled';
    if (lifecycle.isResuming) {
      if (this.isOutdated && !(await mayReplace())) return 'cancelled';
      if (key !== this.key) return 'cancelled';
      void this.#sendLater(path, this.text);
      return 'saved';
    }
    const found = await this.#readLatest(path);
    if ((await world.director?.canWrite(path)) === false) return 'unwritable';
    const draft = draftOf(path) ?? { text: found ?? '', base: versionOf(found) };
    const isChanged = !this.#pending.has(key) && isInConflict(draft, found);
    if ((isChanged && !(await mayReplace())) || key !== keyOf(path)) return 'cancelled';
    if (draft.text !== found && !(await this.#send(path, draft.text))) return 'cancelled';
    await this.refresh();
    return 'saved';
  }

  /**
   * Saves the drafts that were typed in this session, and the one in view. A draft whose file has changed
   * is left for the user to decide, and reported once.
   * @param feed the terminal that is about to run a command.
   */
  async saveAll(feed: TerminalFeed, isInView: boolean): Promise<SaveReport> {
    const report: SaveReport = { saved: [], conflicts: [] };
    if (guide.current.isDemonstrating === true) return report;
    const paths = (): string[] =>
      this.#draftPaths.filter(
        (path) => this.#typed.has(keyOf(path)) || (isInView && path === this.path),
      );
    if (lifecycle.isResuming)
      for (const path of paths()) {
        if (path === this.path && this.isOutdated) report.conflicts.push(path);
        else if (this.#typed.has(keyOf(path)) || this.#isRead)
          void this.#sendLater(path, draftOf(path)?.text ?? '');
      }
    if (lifecycle.isResuming || lifecycle.isOpening) return report;
    await this.#confirmWrites();
    for (const path of paths()) {
      const key = keyOf(path);
      const found = await world.director?.readFile(path);
      if (key !== keyOf(path)) break;
      const draft = draftOf(path);
      const pending = this.#pending.get(key);
      if (draft === undefined || draft.text === (pending?.text ?? found)) continue;
      const { text } = draft;
      if (!pending && isInConflict(draft, found)) {
        if (this.#reported.get(key) !== text) report.conflicts.push(path);
        this.#reported.set(key, text);
        continue;
      }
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
    const key = keyOf(path);
    const { resets } = world;
    if (!(await waitForCommandStart(feed))) return;
    const found = await world.director?.readFile(path);
    const isIntact = found === (this.#saved.get(key)?.text ?? text);
    if (isIntact || this.hasDraft(path) || resets !== world.resets || key !== keyOf(path)) return;
    setDraft(path, { text, base: versionOf(text) });
    this.#typed.add(key);
  }

  /** Adds a write to the inputs that wait for a replay, unless the file will have that text anyway. */
  async #sendLater(path: string, text: string): Promise<void> {
    const last = heldInputs.inputs.findLast((each) => each.type === 'file' && each.path === path);
    const known = path === this.path ? this.onLaptop : undefined;
    if (text !== (last?.type === 'file' ? last.text : known)) await this.#send(path, text);
  }

  /** Returns false if the input was dropped, as when its session did not open. */
  async #send(path: string, text: string): Promise<boolean> {
    const key = keyOf(path);
    const input = { type: 'file', path, text } as const;
    const draft = draftOf(path);
    if (draft) setDraft(path, { ...draft, sent: versionOf(text) });
    await world.act(input);
    if (heldInputs.dropped.includes(input)) return false;
    this.#pending.set(key, { path, text, at: await simulatedTime(), resets: world.resets });
    return true;
  }
}
