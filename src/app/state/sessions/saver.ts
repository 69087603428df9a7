/** Keeps the open session saved. */
import type { SessionDifference, SessionFile } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { AutoSaver } from '../../session/auto-saver.ts';
import { SessionKeeper } from '../../session/session-keeper.ts';
import { hasUnstoredSessions } from '../../session/store.ts';
import { hasWork, hasInput } from '../../session/work.ts';
import { requestPersistence } from '../../storage/persistence.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { world } from '../world.svelte.ts';
import { heldInputs } from './held-inputs.svelte.ts';

export const keeper = new SessionKeeper();

class Saver {
  #markWorked: () => void = () => undefined;
  /** Resolves when the learner has work to lose. */
  readonly worked = new Promise<void>((resolve) => (this.#markWorked = resolve));
  readonly #timer = new AutoSaver(() => this.#save());
  /** The number of changes to the session's work, and how many of them are saved. */
  #changes = 0;
  #savedChanges = 0;
  #solvedCount = 0;
  /** The open session as it was saved, and its differences that were shown, as JSON. */
  #original: { readonly session: SessionFile; readonly reported: Set<string> } | undefined;

  constructor() {
    world.inputs.add((input) => {
      const { unsaved } = heldInputs;
      if (can.save && keeper.slot && !unsaved.includes(input))
        heldInputs.unsaved = [...unsaved, input];
    });
    world.changes.add((change) => {
      // A reload must not repeat an input that was undone.
      if (change === 'branch') heldInputs.unsaved = [];
      this.saveSoon(change !== 'output');
      if (change === 'step' || change === 'branch') this.flush();
    });
    world.updates.add(() => this.#saveIfSolved());
  }

  get hasUnsavedWork(): boolean {
    return this.#changes !== this.#savedChanges;
  }

  saveSoon(hasNewWork = true): void {
    if (hasNewWork) this.#changes += 1;
    if (can.save) this.#timer.schedule();
  }

  saveNow(): Promise<void> {
    return this.#timer.saveNow();
  }

  /** Saves without the usual delay, because the page may be about to close. */
  flush(): void {
    this.#timer.flush();
  }

  /** Remembers the file from which the open session came, in case its replay differs. */
  setOriginal(session: SessionFile | undefined): void {
    this.#original = session && { session, reported: new Set() };
  }

  /** Shows the differences that the learner has not seen, and keeps the stored session as it is. */
  reportDifferences(all: readonly SessionDifference[] = []): void {
    if (this.#original === undefined) return;
    const { session, reported } = this.#original;
    const differences = all.filter((each) => !reported.has(JSON.stringify(each)));
    if (differences.length === 0) return;
    for (const each of differences) reported.add(JSON.stringify(each));
    const isKept = keeper.keepOriginal();
    void import('./differences.ts').then(({ showDifferences }) =>
      showDifferences(differences, session, isKept),
    );
  }

  /** Saves a solved step or new points at once, before an undo or a rewind can hide them. */
  #saveIfSolved(): void {
    if (lifecycle.isPreviewing) return;
    const { steps = [], grade } = world.lesson ?? {};
    const count =
      steps.filter(({ solvedAt }) => solvedAt !== undefined).length + (grade?.points ?? 0);
    if (count > this.#solvedCount && lifecycle.isOpen) void this.saveNow();
    this.#solvedCount = count;
  }

  /** Returns false if some session is only in memory. */
  async #save(): Promise<boolean> {
    const { slot } = keeper;
    if (slot === undefined || lifecycle.isUnanswered || !can.save) return true;
    const changes = this.#changes;
    const exported = heldInputs.unsaved;
    const { director } = world;
    const [counted, differences] = await Promise.all([
      director?.exportCounted(),
      director?.differences(),
    ]);
    if (counted === undefined || slot !== keeper.slot || lifecycle.isUnanswered) return true;
    // Another branch is migrated only when it is shown.
    this.reportDifferences(differences);
    await keeper.save(counted, this.#original?.session);
    this.#savedChanges = changes;
    if (slot === keeper.slot)
      heldInputs.unsaved = heldInputs.unsaved.filter(
        (input) => !exported.includes(input) && !hasInput(counted.session, input),
      );
    if (hasWork(counted.session)) {
      this.#markWorked();
      requestPersistence();
    }
    return !hasUnstoredSessions();
  }
}

export const saver = new Saver();
