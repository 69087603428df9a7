/**
 * The page's state: the scene's model, updated by the director, and what the learner has selected.
 * The page decides nothing about the cluster; it only shows it and forwards inputs.
 */
import type {
  Breakpoint,
  BrowserView,
  CrashReport,
  Director,
  Input,
  LessonMove,
  LessonView,
  OpenFile,
  OpenRequest,
  Pace,
  Playback,
  SessionProblem,
  UpdateMessage,
  SessionFile,
  ViewUpdate,
  TerminalText,
} from '../../worker/protocol.ts';
import { errorDetails } from '../../lib/error-details.ts';
import { applyUpdate, emptyModel } from '../../scene/model.ts';
import { connect } from './director.ts';
import { download } from '../ui/download.ts';
import { IDLE_PLAYBACK } from './idle.ts';
import { opening } from './opening.ts';
import type { Notice } from '../ui/notice.ts';
import { fetchLesson, reportMissingLesson } from '../learning/lesson/fetch-lesson.ts';
import { lessonInAddress, showInAddress } from '../session/address.ts';
import { offerBugReport } from '../session/bug-report.ts';
import { checkSession, isRefusal, lessonOf } from '../session/check.ts';
import { isEmbedded, isGuest, isServed } from './page-mode.ts';
import {
  type EarlierSession,
  type ResumedSession,
  SessionKeeper,
} from '../session/session-keeper.ts';
import { viewSnapshotOf } from '../session/view-snapshot.ts';
import { positionOf, PRESENT_MS } from '../session/playback-position.ts';
import { StallRecovery } from './stall-recovery.ts';
import { AutoSaver } from '../session/auto-saver.ts';
import { beforeNextDraw } from '../workspace/cluster-view/render-loop.ts';
import { pauseWhenAway } from './auto-pause.ts';
import type { RecoveryOption } from '../session/recovery.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { refusalText } from '../session/refusals.ts';

type TerminalListener = (text: TerminalText, isWhole: boolean) => void;

const DEFAULT_WORLD = 'three-nodes';

class World {
  readonly model = emptyModel();
  playback = $state.raw<Playback>(IDLE_PLAYBACK);
  now = $state(0);
  /** Follows the model's version, at most once a frame. */
  version = $state(0);
  /** Increases with each reset, after which nothing is animated from the earlier state. */
  resets = $state(0);
  isOpen = $state(false);
  /** Whether another session was requested and its first update has not arrived. */
  isOpening = $state(false);
  /** Whether the session is new, with no history to replay. */
  isNew = $state(true);
  selected = $state<string | undefined>();
  hovered = $state<string | undefined>();
  focused = $state<string | undefined>();
  expanded = $state.raw<ReadonlySet<string>>(new Set());
  breakpoints = $state.raw<readonly Breakpoint[]>([]);
  crash = $state.raw<CrashReport | undefined>();
  /** The number of inputs that the last crash recovery kept. */
  recovered: number | undefined;
  notice = $state.raw<Notice | undefined>();
  /** The stored sessions other than the open one. */
  earlier = $state.raw<readonly EarlierSession[]>([]);
  /** Files that programs have opened in the editor and are waiting for. */
  openFiles = $state.raw<readonly OpenFile[]>([]);
  /** The state of the laptop's web browser. */
  browser = $state.raw<BrowserView | undefined>();
  /** Counts the addresses that programs have opened during play, and not during a seek. */
  browserOpenings = $state(0);
  /** The session's lesson. Undefined in free play. */
  lessonId = $state<string | undefined>();
  /** The learner's progress at the time that is shown. */
  lesson = $state.raw<LessonView | undefined>();
  terminal = $state('console');
  isAtPrompt = $state(false);
  director: Director | undefined;
  /** The whole text of the terminal, for listeners that subscribe later. */
  transcript = '';

  #listeners = new Set<TerminalListener>();
  readonly #saver = new AutoSaver(
    async () => {
      const session = await this.director?.export();
      if (session !== undefined) await this.#keeper.save(session);
    },
    () => isEmbedded() || this.notify(i18n.current.saveFailed, 'bad', this.exportAction),
  );
  readonly #keeper = new SessionKeeper();
  readonly stall = new StallRecovery(this, this.#keeper, () => this.#saveSoon());
  /** Whether playback was paused because the user was away. */
  #isAutoPaused = false;
  /** Whether the page is in presentation mode. */
  isPresented = false;
  /** Receives every update while an audience window is open. */
  mirror: ((report: UpdateMessage) => void) | undefined;
  /** Called after each input during an exam, which never pauses by itself. */
  onExamInput: (() => void) | undefined;
  #markOpened: () => void = () => undefined;
  /** Resolves when the first world is open. Inputs typed before that wait for it. */
  #opened = new Promise<void>((resolve) => (this.#markOpened = resolve));

  #markConnected: () => void = () => undefined;
  /** Resolves when the director has loaded, so that other downloads can start. */
  readonly connected = new Promise<void>((resolve) => (this.#markConnected = resolve));

  /** Resolves when the first world is open and its files can be read. */
  get opened(): Promise<void> {
    return this.#opened;
  }

  /** Connects, unless given a director, and opens the session from the address or the store. */
  async start(director?: Director): Promise<void> {
    const onConnection = (isUp: boolean) =>
      isUp
        ? this.notify(i18n.current.servedBack, 'good')
        : this.notify(i18n.current.servedLost, 'bad');
    this.director = director ?? (await connect(onConnection, this.stall.attach));
    // The director handles calls in order, so there is no need to wait for this one.
    const subscribed = this.director.subscribe(
      (update, playback) => beforeNextDraw(update.reset, () => this.#onUpdate(update, playback)),
      (crash) => (this.crash = crash),
    );
    void subscribed.then(this.#markConnected);
    if (!isGuest()) await this.#openFirst();
    await subscribed;
    this.isOpen = true;
    this.#markOpened();
    if (isGuest()) return;
    addEventListener('pagehide', () => this.#savePosition(true));
    addEventListener('visibilitychange', () => this.#savePosition());
    setInterval(() => this.#savePosition(), 2_000);
    pauseWhenAway(document, {
      isPlaying: () => this.playback.isPlaying,
      isShown: () => this.isPresented,
      isShownElsewhere: () => (this.mirror ?? this.onExamInput) !== undefined,
      stop: () => {
        this.#isAutoPaused = true;
        this.pause();
      },
      resume: () => {
        this.#isAutoPaused = false;
        this.play();
        this.notify(i18n.current.unwatched, 'good');
      },
    });
  }

  /** Shows a notice if a call fails. Only a served world has a reason to: it may refuse, or disconnect. */
  #report(request: Promise<unknown> | undefined): void {
    request?.catch((problem: unknown) => {
      if (!isServed()) return offerBugReport(this, errorDetails(problem));
      this.notify(problem instanceof Error ? problem.message : String(problem), 'bad');
    });
  }

  async #openFirst(): Promise<void> {
    const found = await this.#keeper.find().catch(() => this.#keeper.startEmpty());
    if (location.hash.startsWith('#s=') && (await this.#openLink())) return;
    const id = lessonInAddress();
    const isOpen = id === undefined || id === lessonOf(found.session);
    if (!isOpen && (await this.#openLesson(id))) return;
    if (!(await this.#resume(found))) await this.#openNew();
  }

  /** Resumes a stored session. Returns false if there is none or it is damaged. */
  async #resume(found: ResumedSession): Promise<boolean> {
    const saved = found.session;
    if (saved === undefined) return false;
    const session = checkSession(saved);
    if (!isRefusal(session)) this.#showSnapshot(found);
    const refusal = isRefusal(session) ? session : await this.#openSaved(session);
    if (refusal === undefined) {
      this.#saveSoon();
      return true;
    }
    // Keep the damaged session, and save further work under a new key.
    await this.#keeper.startNew();
    const run = (): void => download('kubarium-damaged.json', JSON.stringify(saved));
    const text = refusal.error === 'cancelled' ? i18n.current.cancelled : i18n.current.saveDamaged;
    this.notify(text, 'bad', { text: i18n.current.download, run });
    return false;
  }

  /** Opens a session with its lesson. Shows a notice if it replays differently now. */
  async #openSaved(session: SessionFile): Promise<SessionProblem | undefined> {
    const id = lessonOf(session);
    const found = id === undefined ? undefined : await fetchLesson(id);
    if (id && !found) return { error: 'damaged', detail: `there is no lesson ${id}` };
    const refusal = await this.#open({ session, ...(found && { lesson: found.lesson }) });
    const differences = refusal === undefined ? await this.director?.differences() : undefined;
    if (!differences?.length) return refusal;
    await this.#keeper.startNew(id);
    (await import('../session/differences.ts')).showDifferences(differences, session);
    return undefined;
  }

  async #openNew(): Promise<void> {
    const name = new URLSearchParams(location.search).get('world') ?? DEFAULT_WORLD;
    // Show the recorded first update until the world itself has started.
    if (name === DEFAULT_WORLD && opening !== undefined) {
      this.#onUpdate(opening.update, opening.playback);
    }
    const refusal = await this.#open({ world: name });
    if (refusal === undefined) return;
    this.notify(refusalText(refusal, 'file', name), 'bad');
    await this.#open({ world: DEFAULT_WORLD });
  }

  /** Opens a lesson: from the start if `isAnew`, else from `saved` or its stored session. */
  async openLesson(id: string, isAnew = false, saved?: SessionFile): Promise<void> {
    await this.#opened;
    await this.#openLesson(id, isAnew, saved);
  }

  async #openLesson(id: string, isAnew = false, saved?: SessionFile): Promise<boolean> {
    const found = await fetchLesson(id);
    if (found === undefined) {
      await reportMissingLesson(id, (notice) => (this.notice = notice));
      return false;
    }
    const { lesson } = found;
    await this.#saver.saveNow();
    const stored = await this.#keeper.switchToLesson(id).catch(() => undefined);
    const session = isAnew ? undefined : checkSession(saved ?? stored);
    const isStored = session !== undefined && !isRefusal(session);
    const refusal = isStored ? await this.#open({ session, lesson }) : undefined;
    if (refusal?.error === 'cancelled') await this.#keeper.startNew(id);
    if (!isStored || refusal !== undefined) {
      await this.#open({ lesson, world: lesson.world.name, seed: lesson.world.seed });
    }
    this.selected = undefined;
    this.#saveSoon();
    return true;
  }

  /** Returns to the user's own cluster, as it was left. */
  async openSandbox(): Promise<void> {
    await this.#opened;
    await this.#saver.saveNow();
    const stored = await this.#keeper.switchToSandbox().catch(() => undefined);
    const session = checkSession(stored);
    const refusal = isRefusal(session) ? session : await this.#openSaved(session);
    if (refusal !== undefined) {
      await this.#keeper.startNew();
      await this.#openNew();
    }
    this.selected = undefined;
    this.#saveSoon();
  }

  /** Starts a lesson step, or answers a lesson's question. */
  async move(move: LessonMove): Promise<void> {
    await this.#opened;
    const moved = this.director?.move(move);
    this.#report(moved);
    await moved?.catch(() => undefined);
    this.#saveSoon();
  }

  async restartStep(): Promise<void> {
    await this.director?.restartStep();
    this.#saveSoon();
  }

  /** Shows the saved snapshot and playback state until the replay catches up. */
  #showSnapshot({ session, left, picture }: ResumedSession): void {
    this.lessonId = lessonOf(session);
    if (picture !== undefined) this.#onUpdate(picture.update, picture.playback);
    if (left === undefined) return;
    this.setPace(left.pace);
    this.setBreakpoints(left.breakpoints);
  }

  async #openLink(): Promise<boolean> {
    const { fromFragment } = await import('../session/share.ts');
    const linked = fromFragment(location.hash);
    const refusal = isRefusal(linked) ? linked : await this.#openSaved(linked);
    if (refusal !== undefined) this.notify(refusalText(refusal, 'link'), 'bad');
    else await this.#startAnother().then(this.play);
    return refusal === undefined;
  }

  /** Saves under a new key from now on. The previous session stays as it was last saved. */
  async #startAnother(): Promise<void> {
    this.selected = undefined;
    await this.#keeper.startNew(this.lessonId);
    this.#saveSoon();
  }

  async #open(opening: OpenRequest): Promise<SessionProblem | undefined> {
    const { lessonId } = this;
    this.isOpening = true;
    this.isNew = opening.session === undefined;
    this.lessonId = opening.lesson?.id;
    // Keep showing a resumed lesson's snapshot until its session is open.
    if (opening.session === undefined || this.lesson?.id !== this.lessonId) this.lesson = undefined;
    const refusal = await this.director?.open(opening);
    if (refusal !== undefined) {
      this.isOpening = false;
      this.lessonId = lessonId;
    }
    showInAddress(this.lessonId, this.isOpen && this.lessonId !== lessonId);
    return refusal;
  }

  #onUpdate(update: ViewUpdate, playback: Playback): void {
    this.mirror?.({ update, playback });
    // A new session: drop the previous one's future ticks.
    if (this.isOpening && update.reset) {
      this.model.ticks = [];
      this.isOpening = false;
    } else if (playback.branch !== this.playback.branch) this.#dropFutureTicks(playback);
    applyUpdate(this.model, update);
    if (update.reset) this.resets += 1;
    this.playback = playback;
    this.now = update.now;
    this.version = this.model.version;
    // Save the position after a seek, in case the page is closed right away.
    if (update.reset) this.#savePosition();
    if (update.reset || update.lesson !== undefined) this.lesson = update.lesson;
    if (update.openFiles !== undefined) this.openFiles = update.openFiles;
    if (!update.reset && (update.browser?.openedAt ?? 0) > (this.browser?.openedAt ?? 0))
      this.browserOpenings += 1;
    if (update.reset || update.browser !== undefined) this.browser = update.browser;
    if (update.panic !== undefined) offerBugReport(this, update.panic);
    for (const text of update.terminals) this.#onTerminalText(text, update.reset);
  }

  /** Drops the ticks after the fork, which belong to the branch that was left. */
  #dropFutureTicks({ branches }: Playback): void {
    const left = branches.find(({ id }) => id === this.playback.branch) ?? branches[0];
    const parted = left?.forkedAt ?? 0;
    this.model.ticks = this.model.ticks.filter(({ at }) => at < parted);
  }

  #onTerminalText(text: TerminalText, isWhole: boolean): void {
    this.terminal = text.terminal;
    // Save when a command has finished.
    if (text.isAtPrompt && !this.isAtPrompt && !isWhole) this.#saveSoon();
    this.isAtPrompt = text.isAtPrompt;
    this.transcript = isWhole ? text.text : this.transcript + text.text;
    for (const listener of this.#listeners) listener(text, isWhole);
  }

  /** Subscribes to the terminal, starting with its whole text. Returns the unsubscribe function. */
  onTerminal(listener: TerminalListener): () => void {
    this.#listeners.add(listener);
    const { terminal, transcript, isAtPrompt } = this;
    listener({ terminal, text: transcript, isAtPrompt }, true);
    return () => this.#listeners.delete(listener);
  }

  /** Sends an input to the world. The session is saved within a second. */
  async act(input: Input): Promise<void> {
    if (this.notice?.closesOnInput === true) this.notice = undefined;
    await this.#opened;
    // Remove a share link from the address, since it is now out of date.
    showInAddress(this.lessonId);
    const acted = this.director?.act(input);
    this.#report(acted);
    await acted?.catch(() => undefined);
    this.onExamInput?.();
    this.#saveSoon();
  }

  /** A guest page does not save its world. */
  #saveSoon(): void {
    if (!isGuest()) this.#saver.schedule();
  }

  /** The notice action that exports the session, for when it cannot be stored or shared. */
  get exportAction(): Notice['action'] {
    return { text: i18n.current.exportFile, run: () => void this.exportSession() };
  }

  async exportSession(): Promise<void> {
    const exported = this.director?.export();
    this.#report(exported);
    const session = await exported?.catch(() => undefined);
    if (session !== undefined) download('kubarium-session.json', JSON.stringify(session));
  }

  /** Saves the playback position and, if the page may be about to close, a snapshot. */
  #savePosition(isLeaving = document.hidden): void {
    if (!this.isOpen || isGuest()) return;
    const { playback, terminal, transcript, isAtPrompt } = this;
    const text = { terminal, text: transcript, isAtPrompt };
    const picture = isLeaving ? viewSnapshotOf(this.model, playback, text, this.lesson) : undefined;
    this.#keeper.savePosition(positionOf(this, this.#isAutoPaused), picture);
  }

  play = (): void => this.#report(this.director?.play());
  /** Waits for the world to open, because a world starts playing when it opens. */
  pause = (): void => this.#report(this.#opened.then(() => this.director?.pause()));
  toggle = (): void => (this.playback.isPlaying ? this.pause() : this.play());
  setPace = (pace: Pace): void => this.#report(this.director?.setPace(pace));
  /** Also waits for the world to open. */
  seek = (at: number): void => this.#report(this.#opened.then(() => this.director?.seek(at)));
  /** Seeks to a time and plays from there. */
  replay = (at: number): void => {
    this.seek(at);
    this.#report(this.#opened.then(() => this.director?.play()));
  };
  step = (direction: 1 | -1): void =>
    this.#report(this.#opened.then(() => this.director?.step(direction)));

  /** Undoes the last input, and shows a notice with a Redo button. */
  undo = async (): Promise<void> => {
    const { playback, now } = this;
    if (!playback.canUndo) return;
    const undone = await this.director?.undo();
    this.#saveSoon();
    if (undone === undefined) return;
    const isEnd = undone.branch === playback.branch && playback.until - now <= PRESENT_MS;
    const redo = async (): Promise<void> => {
      await this.switchBranch(undone.branch, isEnd ? undefined : Math.max(now, undone.at));
      if (playback.isPlaying) this.play();
    };
    const action = { text: i18n.current.redo, run: () => void redo() };
    const text = i18n.current.undone(undone.what);
    this.notice = { text, kind: 'good', action, closesOnInput: true };
  };

  switchBranch = async (id: string, at?: number): Promise<void> => {
    await this.director?.switchBranch(id, at);
    this.#saveSoon();
  };

  setBreakpoints(breakpoints: readonly Breakpoint[]): void {
    this.breakpoints = breakpoints;
    void this.director?.setBreakpoints(breakpoints);
  }

  toggleExpanded(what: string): void {
    const next = new Set(this.expanded);
    this.expanded = next.delete(what) ? next : next.add(what);
  }

  notify(text: string, kind: Notice['kind'], action?: Notice['action']): void {
    this.notice = { text, kind, ...(action === undefined ? {} : { action }) };
  }

  /** Opens an imported session. The previous one stays stored. */
  openSession(session: SessionFile): Promise<boolean> {
    return this.#replace(() => this.#openSaved(session));
  }

  async openFresh(world: string): Promise<void> {
    if (await this.#replace(() => this.#open({ world }), world))
      this.notify(i18n.current.sessionBegun, 'good');
  }

  async #replace(
    open: () => Promise<SessionProblem | undefined>,
    world?: string,
  ): Promise<boolean> {
    await this.#saver.saveNow();
    const refusal = await open();
    if (refusal === undefined) await this.#startAnother();
    else this.notify(refusalText(refusal, 'file', world), 'bad');
    return refusal === undefined;
  }

  async listEarlier(): Promise<void> {
    this.earlier = await this.#keeper.earlier().catch(() => []);
  }

  async openEarlier({ tab }: EarlierSession): Promise<void> {
    await this.#saver.saveNow();
    const session = checkSession(await this.#keeper.switchTo(tab));
    const refusal = isRefusal(session) ? session : await this.#openSaved(session);
    if (refusal === undefined) this.selected = undefined;
    else {
      await this.#keeper.startNew();
      this.notify(refusalText(refusal, 'file'), 'bad');
    }
    this.#saveSoon();
  }

  /** Recovers from a crash, without the inputs that led to it. */
  async recover({ session }: RecoveryOption): Promise<void> {
    this.crash = undefined;
    this.recovered = session.inputs.length;
    await this.#openSaved(session);
    this.#saveSoon();
  }
}

export const world = new World();
