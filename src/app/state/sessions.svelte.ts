/** Opens sessions from the store, a link, a file or a lesson, and keeps the open one saved. */
import type {
  Director,
  Input,
  OpenRequest,
  SessionDifference,
  SessionFile,
  SessionProblem,
  UpdateMessage,
} from '../../worker/protocol.ts';
import { fetchLesson, reportMissingLesson } from '../learning/library/fetch-lesson.ts';
import { currentRoute, lessonInAddress } from '../route/address.ts';
import { can } from '../route/capabilities.ts';
import { pageOptions } from '../route/page-options.ts';
import { AutoSaver } from '../session/auto-saver.ts';
import { checkSession, isRefusal, lessonOf } from '../session/check.ts';
import {
  type EarlierSession,
  type PlaybackPosition,
  type ResumedSession,
  SessionKeeper,
} from '../session/session-keeper.ts';
import { isForeignKey, isSandboxKey, LESSON_KEY_PREFIX } from '../session/session-keys.ts';
import {
  newSlot,
  type SessionSlot,
  slotForImport,
  slotOf,
  slotOfLesson,
} from '../session/session-slots.ts';
import { hasUnstoredSessions } from '../session/store.ts';
import type { ViewSnapshot } from '../session/view-snapshot.ts';
import { showNotice } from '../ui/notices.svelte.ts';
import { HeldInputs } from './sessions/held-inputs.svelte.ts';
import { continues, hasWork } from '../session/work.ts';
import { download } from '../ui/download.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { refusalText } from '../session/refusals.ts';
import { demoOpening, opening } from './opening.ts';
import { isSameWorld } from '../../lib/kubernetes/world-name.ts';
import type { StartingPoint } from '../../lib/starting-points.ts';
import { DEFAULT_WORLD, DEMO } from '../session/first-sessions.ts';
import { showInAddress } from './sessions/session-address.ts';
import { settings } from './settings.svelte.ts';

/** The page in which sessions are shown. */
interface SessionHost {
  readonly director: () => Director | undefined;
  /** Shows a recorded update until the director sends its first. */
  readonly showPicture: (picture: UpdateMessage & Partial<ViewSnapshot>) => void;
  readonly restorePlayback: (position: PlaybackPosition) => void;
  readonly play: () => void;
  readonly act: (input: Input) => Promise<void>;
  readonly hasCrashed: () => boolean;
  readonly onOpening: (request: OpenRequest) => void;
  /** Called when the welcome screen's demo starts or ends. */
  readonly onDemo: (isDemo: boolean) => void;
  /** Called when another session has replaced the open one. */
  readonly onSwitched: () => void;
  /** Called after a save of a session in which the learner has done something. */
  readonly onWorkSaved: () => void;
}

/** The code that stores and restores the page's views. It loads on demand. */
interface Reopening {
  findSnapshot(
    session: SessionFile,
    found: ResumedSession,
  ): Promise<{ readonly session: SessionFile; readonly snapshot: ViewSnapshot } | undefined>;
  saveSnapshot(isLeaving: boolean): void;
  saveTabState(): void;
  restoreTabState(key: string, session: SessionFile): void;
  restoreUnstored(): void;
}

export class Sessions {
  isOpen = $state(false);
  /** Whether another session was requested and its first update has not arrived. */
  isOpening = $state(false);
  /** The slot of the stored session that is being replayed, and what is shown of it meanwhile. */
  resumedSlot = $state.raw<SessionSlot>();
  snapshot = $state.raw<ViewSnapshot>();
  readonly held = new HeldInputs();
  #reopening: Reopening | undefined;
  /** The number of changes to the session's work, and how many of them are saved. */
  #changes = 0;
  #savedChanges = 0;
  /** Whether the session is new, with no history to replay. */
  isNew = $state(true);
  /** Whether the session is the welcome screen's demo, which has no slot and is not saved. */
  isDemo = $state(false);
  /** Whether a lesson was requested, which makes a demo that has not started needless. */
  #isLessonRequested = false;
  /** The session's lesson. Undefined in free play. */
  lessonId = $state<string | undefined>();
  /** Whether the open slot is foreign, and whether the one before it was. */
  #isForeign = $state(false);
  #wasForeign = $state(false);
  /** The stored sessions other than the open one. */
  earlier = $state.raw<readonly EarlierSession[]>([]);
  #markOpened: () => void = () => undefined;
  /** Resolves when the first world is open. Inputs typed before that wait for it. */
  readonly opened = new Promise<void>((resolve) => (this.#markOpened = resolve));
  readonly keeper = new SessionKeeper();
  readonly #saver = new AutoSaver(() => this.#save());
  /** The number of sessions that the director is opening. */
  #openings = 0;
  #requested: OpenRequest | undefined;
  /** The open session as it was saved, and its differences that were shown, as JSON. */
  #original: { readonly session: SessionFile; readonly reported: Set<string> } | undefined;
  readonly #host: SessionHost;

  constructor(host: SessionHost) {
    this.#host = host;
  }

  /** Whether the shown session of a lesson came from someone's link or file. Its steps earn nothing. */
  get isForeign(): boolean {
    return this.#isForeign || (this.#wasForeign && this.isOpening);
  }

  /** Returns false if some session is only in memory. */
  async #save(): Promise<boolean> {
    const { slot } = this.keeper;
    if (slot === undefined || this.#openings > 0 || !can.save) return true;
    const changes = this.#changes;
    const director = this.#host.director();
    const [counted, differences] = await Promise.all([
      director?.exportCounted(),
      director?.differences(),
    ]);
    // An export that overlaps an opening may be of either session.
    if (counted === undefined || slot !== this.keeper.slot || this.#openings > 0) return true;
    // Another branch is migrated only when it is shown.
    this.#reportDifferences(differences);
    await this.keeper.save(counted);
    this.#savedChanges = changes;
    if (!this.hasUnsavedWork) this.held.unsaved = [];
    if (hasWork(counted.session)) this.#host.onWorkSaved();
    return !hasUnstoredSessions();
  }

  get hasUnsavedWork(): boolean {
    return this.#changes !== this.#savedChanges;
  }

  async #loadReopening(): Promise<Reopening | undefined> {
    return (this.#reopening ??= await import('./sessions/reopening.ts').catch(() => undefined));
  }

  /** Stores what the next opening of this session shows before its replay. */
  saveView(isLeaving: boolean): void {
    this.#reopening?.saveTabState();
    this.#reopening?.saveSnapshot(isLeaving);
  }

  markOpen(): void {
    if (can.openSessions) void this.#loadReopening().then((loaded) => loaded?.restoreUnstored());
    void this.held.release(this.#host.act);
    this.isOpen = true;
    this.#markOpened();
  }

  /** Opens the session from the address or the store, or else a new one. */
  async openFirst(): Promise<void> {
    if (this.keeper.isReturning) void this.#loadReopening();
    const found = await this.keeper.find();
    const asked = this.keeper.newlyAskedWorld();
    const route = currentRoute();
    if (route.is === 'session' && (await this.#openLink(route.fragment))) return;
    if (route.is === 'start' && (await this.openStart(route.name, found?.slot))) return;
    const isFirstVisit =
      found === undefined &&
      !settings.hasLookedAround &&
      pageOptions.isPlain &&
      route.is === 'sandbox';
    if (isFirstVisit && (await this.#openDemo())) return;
    const id = lessonInAddress();
    const isOpen = id === undefined || id === lessonOf(found?.session);
    if (!isOpen && (await this.#openLesson(id))) return;
    if (id === undefined && asked !== undefined && (await this.#openWorld(asked, found))) return;
    if (found === undefined || !(await this.#resume(found))) await this.#openNew();
  }

  /** Returns false if the visitor has chosen something else meanwhile. */
  async #openDemo(): Promise<boolean> {
    this.#setDemo(true);
    if (demoOpening !== undefined) this.#host.showPicture(demoOpening);
    // The answer comes when the worker has loaded.
    await this.#host.director()?.stats();
    if (this.isDemo && !this.#isLessonRequested) await this.#open(DEMO);
    else this.#setDemo(false);
    return this.isDemo;
  }

  #setDemo(isDemo: boolean): void {
    if (isDemo !== this.isDemo) this.#host.onDemo(isDemo);
    this.isDemo = isDemo;
  }

  /** Replaces the demo, if it is open, by an empty cluster. */
  async leaveDemo(): Promise<void> {
    if (!this.isDemo) return;
    this.#setDemo(false);
    this.#host.onSwitched();
    if (this.isOpen) await this.#openNew();
    else if (opening !== undefined) this.#host.showPicture(opening);
  }

  /** Makes the demo, if it is open, a session of the visitor's own, so that their input is saved. */
  keepDemo(input: Input): void {
    const isBlank = input.type === 'resize' || (input.type === 'line' && input.text.trim() === '');
    if (!this.isDemo || isBlank) return;
    this.#setDemo(false);
    this.#use(newSlot());
  }

  /** Opens the starting point in the address. Returns false, with a notice, if there is none. */
  async openStart(name: string, last?: SessionSlot): Promise<boolean> {
    const start = (await import('../learning/starting-points/address.ts')).parseStart(name);
    if (typeof start === 'string') return this.openFresh(DEFAULT_WORLD, start, last);
    showNotice(start);
    return false;
  }

  /** Opens the learner's cluster of a world, or a new one, if the last session is of another world. */
  async #openWorld(name: string, last: ResumedSession | undefined): Promise<boolean> {
    if (last === undefined) return false;
    const slot = await this.keeper.findSandbox(name);
    if (slot.key === last.slot.key) return false;
    return (await this.#resume({ slot, session: slot.stored?.session })) || this.#openNamed(name);
  }

  /** Resumes a stored session. Returns false if there is none or it is damaged. */
  async #resume(found: ResumedSession): Promise<boolean> {
    const saved = found.session;
    if (saved === undefined) return false;
    const session = checkSession(saved);
    const refusal = isRefusal(session)
      ? session
      : await this.#reopen(session, found, (shown) => this.openSaved(shown, found.slot));
    if (refusal !== undefined) this.#reportUnopened(saved, refusal);
    return refusal === undefined;
  }

  /** Offers a session that was not opened as a file. It also stays in the store. */
  #reportUnopened(saved: unknown, refusal: SessionProblem): void {
    const run = (): void => download('kubarium-damaged.json', JSON.stringify(saved));
    const text = refusal.error === 'cancelled' ? i18n.current.cancelled : i18n.current.saveDamaged;
    showNotice({ text, kind: 'bad', action: { text: i18n.current.download, run } });
  }

  /** Opens a session with its lesson. */
  async openSaved(
    session: SessionFile,
    slot = this.keeper.slot ?? newSlot(),
  ): Promise<SessionProblem | undefined> {
    const id = lessonOf(session);
    const found = id === undefined ? undefined : await fetchLesson(id);
    if (id && !found) return { error: 'damaged', detail: `there is no lesson ${id}` };
    return this.#open({ session, ...(found && { lesson: found.lesson }) }, slot);
  }

  /** Shows the differences that the learner has not seen, and keeps the stored session as it is. */
  #reportDifferences(all: readonly SessionDifference[] = []): void {
    if (this.#original === undefined) return;
    const { session, reported } = this.#original;
    const differences = all.filter((each) => !reported.has(JSON.stringify(each)));
    if (differences.length === 0) return;
    for (const each of differences) reported.add(JSON.stringify(each));
    const isKept = this.keeper.keepOriginal();
    void import('./sessions/differences.ts').then(({ showDifferences }) =>
      showDifferences(differences, session, isKept),
    );
  }

  async #openNew(): Promise<void> {
    if (!(await this.#openNamed(pageOptions.world ?? DEFAULT_WORLD)))
      await this.#open({ world: DEFAULT_WORLD });
  }

  /** Starts a world. Returns false, with a notice, if there is none of that name. */
  async #openNamed(name: string): Promise<boolean> {
    // Show the recorded first update until the world itself has started.
    if (isSameWorld(name, DEFAULT_WORLD) && opening !== undefined) {
      this.#host.showPicture(opening);
    }
    const refusal = await this.#open({ world: name });
    if (refusal !== undefined) showNotice({ text: refusalText(refusal, 'file'), kind: 'bad' });
    return refusal === undefined;
  }

  /** Opens a lesson: from the start if `isAnew`, else from `saved` or its stored session. */
  async openLesson(id: string, isAnew = false, saved?: SessionFile): Promise<void> {
    this.#isLessonRequested = true;
    await this.opened;
    await this.#openLesson(id, isAnew, saved);
  }

  /** Starts a lesson in one of its other worlds, as an exam of an earlier release needs. */
  async startLessonIn(id: string, world: string): Promise<void> {
    await this.opened;
    await this.#openLesson(id, true, undefined, world);
  }

  async #openLesson(
    id: string,
    isAnew = false,
    saved?: SessionFile,
    world?: string,
  ): Promise<boolean> {
    const found = await fetchLesson(id);
    if (found === undefined) {
      await reportMissingLesson(id);
      return false;
    }
    const { lesson } = found;
    await this.#saver.saveNow();
    let slot = await slotOfLesson(id);
    const stored = slot.stored?.session;
    if (stored !== undefined && !this.#mayReplace(stored, isAnew, saved)) slot = newSlot(slot.key);
    const wanted = isAnew ? undefined : (saved ?? stored);
    const fresh = { lesson, world: world ?? lesson.world.name, seed: lesson.world.seed };
    if (wanted === undefined) await this.#open(fresh, slot);
    else {
      const session = checkSession(wanted);
      const refusal = isRefusal(session)
        ? session
        : await this.#reopen(session, { slot, session }, (shown) =>
            this.#open({ session: shown, lesson }, slot),
          );
      if (refusal !== undefined) {
        this.#reportUnopened(wanted, refusal);
        await this.#open(fresh, newSlot(slot.key));
      }
    }
    this.#host.onSwitched();
    return true;
  }

  /** Only a restart of the learner's own session replaces their work, and nothing replaces a damaged session. */
  #mayReplace(stored: SessionFile, isAnew: boolean, saved = stored): boolean {
    if (isRefusal(checkSession(stored))) return false;
    return !hasWork(stored) || (isAnew ? !this.isForeign : continues(saved, stored));
  }

  /** Returns to the user's own cluster, as it was left. */
  async openSandbox(): Promise<void> {
    await this.opened;
    await this.#saver.saveNow();
    const slot = await this.keeper.findSandbox();
    if (!(await this.#resume({ slot, session: slot.stored?.session }))) await this.#openNew();
    this.#host.onSwitched();
  }

  /** Shows a stored session's snapshot while `open` replays it. */
  async #reopen(
    stored: SessionFile,
    found: ResumedSession,
    open: (session: SessionFile) => Promise<SessionProblem | undefined>,
  ): Promise<SessionProblem | undefined> {
    const { slot, left } = found;
    const reopening = await this.#loadReopening();
    const { session = stored, snapshot } = (await reopening?.findSnapshot(stored, found)) ?? {};
    this.saveView(true);
    this.#stopResuming();
    this.isOpening = true;
    if (snapshot) this.#host.showPicture(snapshot);
    // A picture counts as a session's first update.
    this.isOpening = true;
    this.isNew = false;
    [this.resumedSlot, this.snapshot] = [slot, snapshot];
    if (!this.isOpen) {
      this.#isForeign = isForeignKey(slot.key);
      this.lessonId = lessonOf(session);
      if (left) this.#host.restorePlayback(left);
      reopening?.restoreTabState(slot.key, session);
    }
    const refusal = await open(session);
    if (refusal !== undefined) {
      this.held.drop();
      this.#stopResuming();
    }
    return refusal;
  }

  #stopResuming(): void {
    this.resumedSlot = this.snapshot = undefined;
  }

  /** Waits for a session's first update, and then sends the inputs that have waited for it. */
  async #finishOpening(isCurrent: () => boolean, isRefused: boolean): Promise<void> {
    const { held } = this;
    const { hasCrashed, act } = this.#host;
    const isAwaited = !isRefused && (this.resumedSlot !== undefined || held.inputs.length > 0);
    const isWaiting = (): boolean => isAwaited && this.isOpening && isCurrent() && !hasCrashed();
    while (isWaiting()) await new Promise((resolve) => setTimeout(resolve, 10));
    if (isAwaited) await held.dropForbidden(async (line) => this.#host.director()?.refusedIn(line));
    if (!isCurrent()) return;
    if (!this.isNew && (isRefused || hasCrashed())) held.drop();
    this.#stopResuming();
    if (this.isOpen || !isRefused) void held.release(act);
  }

  async #openLink(fragment: string): Promise<boolean> {
    const { fromFragment } = await import('../session/share.ts');
    const linked = fromFragment(fragment);
    const refusal = isRefusal(linked) ? linked : await this.#import(linked);
    if (refusal === undefined) this.#host.play();
    else showNotice({ text: refusalText(refusal, 'link'), kind: 'bad' });
    return refusal === undefined;
  }

  async #import(session: SessionFile): Promise<SessionProblem | undefined> {
    return this.openSaved(session, !can.save ? newSlot() : await slotForImport(session));
  }

  #use(slot: SessionSlot | undefined): void {
    this.keeper.use(slot);
    this.#isForeign = isForeignKey(slot?.key ?? '');
  }

  /** Opens a session, and saves it to `slot` from now on. After a refusal, the previous one stays. */
  async #open(opening: OpenRequest, slot = newSlot()): Promise<SessionProblem | undefined> {
    const { lessonId, isDemo } = this;
    const previous = this.keeper.slot;
    this.#reopening?.saveSnapshot(true);
    if (slot !== this.resumedSlot) this.#stopResuming();
    if (this.#openings > 0) this.held.drop();
    this.held.unsaved = [];
    this.held.isHolding ||= opening.session !== undefined;
    this.#requested = opening;
    this.#wasForeign = this.isForeign;
    this.#setDemo(opening === DEMO);
    this.#use(this.isDemo ? undefined : slot);
    this.isOpening = true;
    this.isNew = opening.session === undefined;
    this.lessonId = opening.lesson?.id;
    this.#host.onOpening(opening);
    this.#openings += 1;
    const opened = Promise.resolve(this.#host.director()?.open(opening));
    const refusal = await opened.finally(() => (this.#openings -= 1));
    if (refusal !== undefined) {
      this.isOpening = false;
      this.lessonId = lessonId;
      this.#setDemo(isDemo);
      this.#use(previous);
    } else if (this.#requested === opening) {
      const session = opening.session as SessionFile | undefined;
      this.#original = session && { session, reported: new Set() };
    }
    if (can.openSessions) this.keeper.remember();
    // An untouched first cluster is not worth storing.
    if (this.isOpen || opening.session || opening.lesson || opening.start) this.saveSoon();
    showInAddress(this.lessonId, this.isOpen && this.lessonId !== lessonId);
    await this.#finishOpening(() => this.#requested === opening, refusal !== undefined);
    const differences = this.#original && (await this.#host.director()?.differences());
    if (this.#requested === opening) this.#reportDifferences(differences);
    return refusal;
  }

  /** Opens an imported session. The previous one stays stored. */
  openSession(session: SessionFile): Promise<boolean> {
    return this.#replace(() => this.#import(session));
  }

  /** Opens another session of the open lesson. The previous one stays stored, and a foreign one stays foreign. */
  openBeside(request: OpenRequest): Promise<boolean> {
    return this.#replace(() => this.#open(request, newSlot(this.keeper.slot?.key)));
  }

  /** Whether the learner may claim the open session. A class or a host page would record its mark at once. */
  get canAdopt(): boolean {
    return this.isForeign && can.adoptWork;
  }

  /** Makes the open foreign session the learner's own. Their earlier session stays stored. */
  async adopt(): Promise<void> {
    if (!this.canAdopt) return;
    this.#use(newSlot(`${LESSON_KEY_PREFIX}${this.lessonId}`));
    await this.saveNow();
  }

  /** Starts a new session, and says where the previous one is if that was work in the sandbox. */
  async openFresh(world: string, start?: StartingPoint, last?: SessionSlot): Promise<boolean> {
    if (start !== undefined || this.isDemo) settings.hasLookedAround = true;
    const previous = last ?? this.keeper.slot;
    const isOpened = await this.#replace(() => this.#open({ world, ...(start && { start }) }));
    if (
      isOpened &&
      previous?.stored &&
      isSandboxKey(previous.key) &&
      hasWork(previous.stored.session)
    ) {
      const action = {
        text: i18n.current.reopenPrevious,
        run: () => void this.openStored(previous.key),
      };
      showNotice({
        text: i18n.current.sessionBegun,
        kind: 'good',
        action,
        closesOnInput: true,
      });
    }
    return isOpened;
  }

  async #replace(open: () => Promise<SessionProblem | undefined>): Promise<boolean> {
    await this.#saver.saveNow();
    const refusal = await open();
    if (refusal === undefined) this.#host.onSwitched();
    else showNotice({ text: refusalText(refusal, 'file'), kind: 'bad' });
    return refusal === undefined;
  }

  async listEarlier(): Promise<void> {
    this.earlier = await this.keeper.earlier().catch(() => []);
  }

  async openStored(key: string): Promise<boolean> {
    return this.#replace(async () => {
      const slot = await slotOf(key);
      const session = checkSession(slot.stored?.session);
      return isRefusal(session) ? session : this.openSaved(session, slot);
    });
  }

  saveNow(): Promise<void> {
    return this.#saver.saveNow();
  }

  /** Saves without the usual delay, because the page may be about to close. */
  flush(): void {
    this.#saver.flush();
  }

  /** A guest page does not save its world. */
  saveSoon(hasNewWork = true): void {
    if (hasNewWork) this.#changes += 1;
    if (can.openSessions) this.#saver.schedule();
  }
}
