/** The drafts of the open session. They are stored under its key, and follow it to a new one. */
import { untrack } from 'svelte';
import {
  addDrafts,
  type Draft,
  type Drafts,
  loadDrafts,
  removeDrafts,
  rescueDraft,
  saveDraft,
} from '../../session/drafts.ts';
import type { SessionSlot } from '../../session/session-slots.ts';
import { hasUnstoredSessions } from '../../session/store.ts';
import { can } from '../../route/capabilities.ts';
import { requestPersistence } from '../../storage/persistence.ts';
import { Listeners } from '../listeners.ts';
import { keeper, saver } from './saver.ts';

const STORE_AFTER_MS = 250;
/** The cluster of `kubarium serve` has no slot. */
const SERVED_KEY = 'served';

/** Reads and writes run in order, so that a session that opens again has its last drafts. */
let queue: Promise<unknown> = Promise.resolve();
function inTurn(work: () => Promise<void>): Promise<void> {
  const done = queue.then(work).catch(console.warn);
  queue = done;
  return done;
}

let openings = 0;

export class SessionDrafts {
  /** Differs for each opening of a session. */
  readonly id = (openings += 1);
  all = $state.raw<Drafts>({});
  isLoaded = $state(false);
  readonly loaded: Promise<void>;
  #slot: SessionSlot | undefined;
  /** The session's key in the database. The demo has none. */
  #key: string | undefined;
  /** By name: the text that this tab last read or wrote under that key. */
  readonly #stored = new Map<string, string | undefined>();
  readonly #unstored = new Set<string>();
  /** The drafts that this tab has written under that key. */
  readonly #written = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(key: string | undefined, slot?: SessionSlot) {
    this.#key = key;
    this.#slot = slot;
    this.loaded = this.load();
  }

  get isEmpty(): boolean {
    return Object.keys(this.all).length === 0;
  }

  /** Adds the stored drafts that this tab does not have. */
  load(): Promise<void> {
    return inTurn(async () => {
      const found = this.#key === undefined ? {} : await loadDrafts(this.#key);
      const added = Object.entries(found).filter(
        ([name]) => !(name in this.all) && !this.#unstored.has(name),
      );
      for (const [name, { text }] of added) this.#stored.set(name, text);
      this.all = { ...this.all, ...Object.fromEntries(added) };
      this.isLoaded = true;
      if (added.length > 0 && this.#slot?.stored === undefined) saver.saveSoon(false);
    });
  }

  /** Changes a draft, or ends it. */
  set(name: string, draft: Draft | undefined): void {
    const { [name]: old, ...others } = untrack(() => this.all);
    if (old?.text === draft?.text && old?.base === draft?.base && old?.sent === draft?.sent) return;
    this.all = draft ? { ...others, [name]: draft } : others;
    this.#unstored.add(name);
    untrack(() => this === openDrafts.current && this.#claimSession());
    this.#timer ??= setTimeout(() => void this.store(), STORE_AFTER_MS);
  }

  /** Drafts need a stored session, under a key that no other tab has. */
  #claimSession(): void {
    openDrafts.changes.emit();
    if (can.useStorage) requestPersistence();
    if (this.#slot === undefined || this.#slot.hasChangedDrafts) return;
    this.#slot.hasChangedDrafts = true;
    void saver.saveNow();
  }

  async store(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#unstored.size === 0) return;
    // Another tab has the session open. This one gets a key of its own first.
    if (this.#slot === keeper.slot && (await this.#slot?.isTaken)) await saver.saveNow();
    await inTurn(() => this.#write());
  }

  /** Stores the drafts while the page closes. */
  rescue(): void {
    for (const name of this.#unstored) {
      const draft = this.all[name];
      if (draft && this.#key !== undefined) rescueDraft(this.#key, name, draft);
    }
    this.leave();
  }

  /** Stores the drafts before anything that is read later. */
  leave(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    void inTurn(() => this.#write());
  }

  /** @param isConflict whether another tab's session has the old key, which must not keep this tab's texts. */
  moveTo(slot: SessionSlot, isConflict: boolean): void {
    this.#slot = slot;
    const { key } = slot;
    void inTurn(async () => {
      const old = this.#key;
      const own = [...this.#stored].filter(([name]) => this.#written.has(name));
      const isLeft = isConflict && !hasUnstoredSessions();
      this.#key = key;
      this.#stored.clear();
      this.#written.clear();
      for (const name of Object.keys(this.all)) this.#unstored.add(name);
      await this.#write();
      if (old !== undefined && isLeft)
        for (const [name, text] of own) await saveDraft(old, name, undefined, text);
    });
  }

  async #write(): Promise<void> {
    const key = this.#key;
    if (key === undefined) return;
    for (const name of [...this.#unstored]) {
      const draft = this.all[name];
      await saveDraft(key, name, draft, this.#stored.get(name));
      this.#stored.set(name, draft?.text);
      this.#written.add(name);
      if (this.all[name] === draft) this.#unstored.delete(name);
    }
  }
}

class OpenDrafts {
  current = $state.raw(new SessionDrafts(can.leaveCluster ? undefined : SERVED_KEY));
  /** Called when the user changes a draft. */
  readonly changes = new Listeners<void>();
  readonly #bySlot = new WeakMap<SessionSlot, SessionDrafts>();

  constructor() {
    keeper.onNewKey = (slot, previous) => {
      const drafts = (previous && this.#bySlot.get(previous)) ?? this.current;
      this.#bySlot.set(slot, drafts);
      drafts.moveTo(slot, slot === previous);
    };
    globalThis.addEventListener?.('pagehide', () => this.current.rescue());
  }

  /** Shows the drafts of a session that is opening. */
  open(slot: SessionSlot | undefined): void {
    this.current.leave();
    this.current = (slot && this.#bySlot.get(slot)) ?? new SessionDrafts(slot?.key, slot);
    if (slot) this.#bySlot.set(slot, this.current);
  }

  /** Gives the open session's drafts to one that continues its files, before it opens. Returns its slot. */
  copyTo(slot: SessionSlot, drafts = this.current.all): SessionSlot {
    void inTurn(() => addDrafts(slot.key, drafts));
    return slot;
  }

  /** Returns the drafts of a stored session, with the latest changes if it is the open one. */
  async of({ key }: SessionSlot): Promise<Drafts> {
    this.current.leave();
    await queue;
    return loadDrafts(key);
  }

  /** Adds drafts to the open session. One whose file already has another draft becomes a copy. */
  async add(drafts: Drafts): Promise<void> {
    const { slot } = keeper;
    this.current.leave();
    if (slot) void inTurn(() => addDrafts(slot.key, drafts));
    await this.current.load();
  }

  /** Deletes a slot's drafts, before a new session replaces its own. */
  clear(slot: SessionSlot): void {
    this.current.leave();
    void inTurn(async () => void (await removeDrafts([slot.key])));
  }
}

export const openDrafts = new OpenDrafts();
