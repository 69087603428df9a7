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
  Pace,
  Playback,
  RestoreOutcome,
  RestoreRequest,
  UpdateMessage,
  SessionFile,
  TerminalText,
  ViewUpdate,
} from '../../worker/protocol.ts';
import { errorDetails } from '../../lib/error-details.ts';
import { maxTerminals } from '../../lib/terminal-name.ts';
import { applyUpdate, emptyModel } from '../../scene/model.ts';
import { can } from '../route/capabilities.ts';
import { pageOptions } from '../route/page-options.ts';
import { currentNotice, showNotice, closeNotice, notify } from '../ui/notices.svelte.ts';
import { connect } from './connection/director.ts';
import { download } from '../ui/download.ts';
import { IDLE_PLAYBACK } from './idle.ts';
import type { Notice } from '../ui/notice.ts';
import { offerBugReport } from '../session/bug-report.ts';
import type { RecoveryOption } from '../session/recovery.ts';
import type { ViewSnapshot } from '../session/view-snapshot.ts';
import { positionOf, PRESENT_MS } from '../session/playback-position.ts';
import { DEMO_PACE } from '../session/first-sessions.ts';
import { selection } from './selection.svelte.ts';
import { Sessions } from './sessions.svelte.ts';
import { showInAddress } from './sessions/session-address.ts';
import { TerminalFeed, type TerminalListener } from './terminal-feed.svelte.ts';
import { FurthestTraffic, noTraffic, type Traffic, updatedTraffic } from '../session/traffic.ts';
import { StallRecovery } from './stall-recovery.ts';
import { beforeNextDraw } from './render-loop.ts';
import { pauseWhenAway } from './auto-pause.ts';
import { i18n } from '../locales/i18n.svelte.ts';

/** Returns the number of steps whose goals have been reached. */
const overCount = (view: LessonView | undefined): number =>
  view?.steps.filter(({ solvedAt }) => solvedAt !== undefined).length ?? 0;

class World {
  readonly model = emptyModel();
  playback = $state.raw<Playback>(IDLE_PLAYBACK);
  now = $state(0);
  /** Follows the model's version, at most once a frame. */
  version = $state(0);
  /** Increases with each reset or seek, after which nothing is animated from the earlier state. */
  resets = $state(0);
  /** Whether the user is dragging the timeline, or holding one of its keys. */
  isScrubbing = $state(false);
  /** Whether the views are kept ones. Queries and inputs wait until the world has caught up. */
  readonly isKept = $derived(this.playback.isKept === true);
  /** Whether the time is only being looked at, so that nothing should be saved or reported. */
  readonly isPreviewing = $derived(this.isScrubbing || this.isKept);
  /** Increases when a working cluster is requested, which decides where the saved files go. */
  restores = $state(0);
  breakpoints = $state.raw<readonly Breakpoint[]>([]);
  crash = $state.raw<CrashReport | undefined>();
  /** The number of inputs that the last crash recovery kept. */
  recovered: number | undefined;
  #openFiles = $state.raw<readonly OpenFile[]>([]);
  /** Files that programs have opened in the editor and are waiting for. */
  readonly openFiles = $derived.by(this.holdWhileScrubbing(() => this.#openFiles));
  /** The requests for files that Kubarium lacks, until the learner has answered the offer. */
  missingFiles = $state.raw<NonNullable<ViewUpdate['missingFiles']>>([]);
  /** The state of the laptop's web browser. */
  browser = $state.raw<BrowserView | undefined>();
  /** Counts the addresses that programs have opened during play, and not during a seek. */
  browserOpenings = $state(0);
  /** The visitors' requests up to the time that is shown. */
  traffic = $state.raw<Traffic>(noTraffic);
  /** The same up to the latest time of this branch that the page has shown. */
  furthestTraffic = $state.raw<Traffic>(noTraffic);
  #furthest = new FurthestTraffic();
  /** The learner's progress at the time that is shown. */
  lesson = $state.raw<LessonView | undefined>();
  /** The number of solved steps in the last update that was no preview. */
  #overCount = 0;
  director: Director | undefined;

  readonly sessions: Sessions = new Sessions({
    director: () => this.director,

    showPicture: ({ update, playback, furthestTraffic }) => {
      this.#onUpdate(update, playback, true);
      if (furthestTraffic) this.furthestTraffic = furthestTraffic;
    },
    act: (input) => this.act(input),
    hasCrashed: () => this.crash !== undefined,
    restorePlayback: ({ pace, breakpoints }) => {
      this.setPace(pace);
      this.setBreakpoints(breakpoints);
    },
    play: () => this.play(),
    onOpening: ({ session, lesson }) => {
      // Keep showing a resumed lesson's snapshot until its session is open.
      if (session === undefined || this.lesson?.id !== lesson?.id) this.lesson = undefined;
      this.#overCount = overCount(this.lesson);
    },
    onDemo: (isDemo) => {
      // A speed that the visitor has chosen stays.
      if (isDemo || this.playback.pace === DEMO_PACE) this.setPace(isDemo ? DEMO_PACE : 'explain');
    },
    onSwitched: () => selection.select(undefined),
    onWorkSaved: () => this.#markWorked(),
  });
  readonly stall = new StallRecovery(this, this.sessions.keeper, () => this.sessions.saveSoon());
  /** One feed for each terminal that can be opened. */
  readonly feeds: readonly TerminalFeed[] = Array.from(
    { length: maxTerminals },
    (_, index) => new TerminalFeed(index + 1, () => this.sessions.saveSoon(false)),
  );
  /** Terminal 1, which `terminal`, `isAtPrompt`, `transcript` and `onTerminal` refer to. */
  readonly #feed = this.feeds[0] as TerminalFeed;
  /** Whether playback was paused because the user was away. */
  #isAutoPaused = false;
  /** Whether the page is in presentation mode. */
  isPresented = false;
  /** Receives every update while an audience window is open. */
  mirror: ((report: UpdateMessage) => void) | undefined;
  /** Called after each input during an exam, which never pauses by itself. */
  onExamInput: (() => void) | undefined;

  #markConnected: () => void = () => undefined;
  /** Resolves when the director has loaded, so that other downloads can start. */
  readonly connected = new Promise<void>((resolve) => (this.#markConnected = resolve));

  #markWorked: () => void = () => undefined;
  /** Resolves when the learner has work to lose. */
  readonly worked = new Promise<void>((resolve) => (this.#markWorked = resolve));

  // Shortcuts to the state that many components read.
  get opened(): Promise<void> {
    return this.sessions.opened;
  }
  get isOpen(): boolean {
    return this.sessions.isOpen;
  }
  get isOpening(): boolean {
    return this.sessions.isOpening;
  }
  set isOpening(isOpening: boolean) {
    this.sessions.isOpening = isOpening;
  }
  /** Whether a stored session is being replayed. Inputs wait, and queries are answered afterwards. */
  get isResuming(): boolean {
    return this.sessions.resumedSlot !== undefined;
  }
  get snapshot(): ViewSnapshot | undefined {
    return this.sessions.snapshot;
  }
  get lessonId(): string | undefined {
    return this.sessions.lessonId;
  }
  set lessonId(lessonId: string | undefined) {
    this.sessions.lessonId = lessonId;
  }
  get terminal(): string {
    return this.#feed.terminal;
  }
  get isAtPrompt(): boolean {
    return this.#feed.isAtPrompt;
  }
  get transcript(): string {
    return this.#feed.transcript;
  }

  /** Wraps the function of a `$derived`, so that it keeps its value during a drag of the timeline. */
  holdWhileScrubbing<Value>(read: () => Value): () => Value {
    let last: { readonly value: Value } | undefined;
    return () => {
      // Always read: Svelte runs this again with old values in a teardown, and keeps those dependencies.
      const value = read();
      if (!this.isScrubbing || last === undefined) last = { value };
      return last.value;
    };
  }

  /** Connects, unless given a director, and opens the session from the address or the store. */
  async start(director?: Director): Promise<void> {
    const onConnection = (isUp: boolean) =>
      isUp ? notify(i18n.current.servedBack, 'good') : notify(i18n.current.servedLost, 'bad');
    this.director = director ?? (await connect(onConnection, this.stall.attach));
    // The director handles calls in order, so there is no need to wait for this one.
    const subscribed = this.director.subscribe(
      (update, playback) =>
        beforeNextDraw(update.isJump ?? update.reset, () => this.#onUpdate(update, playback)),
      (crash) => (this.crash = crash),
    );
    void subscribed.then(this.#markConnected);
    if (can.openSessions) {
      addEventListener('pagehide', () => this.#savePage(true));
      addEventListener('visibilitychange', () => this.#savePage(document.hidden));
      setInterval(() => this.#savePage(false), 2_000);
      await this.sessions.openFirst();
    }
    await subscribed;
    this.sessions.markOpen();
    if (!can.openSessions) return;
    pauseWhenAway(document, {
      isPlaying: () => this.playback.isPlaying,
      isDemo: () => this.sessions.isDemo,
      isShown: () => this.isPresented,
      isShownElsewhere: () => (this.mirror ?? this.onExamInput) !== undefined,
      stop: () => {
        this.#isAutoPaused = true;
        this.pause();
      },
      resume: () => {
        this.#isAutoPaused = false;
        this.play();
        if (!this.sessions.isDemo) notify(i18n.current.unwatched, 'good');
      },
    });
  }

  /** Shows a notice if a call fails. Only a served world has a reason to: it may refuse, or disconnect. */
  #report(request: Promise<unknown> | undefined): void {
    request?.catch((problem: unknown) => {
      if (!pageOptions.isServed) return offerBugReport(this, errorDetails(problem));
      notify(problem instanceof Error ? problem.message : String(problem), 'bad');
    });
  }

  openLesson(id: string, isAnew = false, saved?: SessionFile): Promise<void> {
    return this.sessions.openLesson(id, isAnew, saved);
  }

  /** Starts a lesson step, or answers a lesson's question. */
  async move(move: LessonMove): Promise<void> {
    await this.opened;
    const moved = this.director?.move(move);
    this.#report(moved);
    await moved?.catch(() => undefined);
    this.sessions.saveSoon();
    this.sessions.flush();
  }

  async restartStep(): Promise<void> {
    await this.opened;
    await this.director?.restartStep();
    this.sessions.saveSoon();
  }

  async restoreStep(request: RestoreRequest): Promise<RestoreOutcome> {
    if (request.shown === undefined) this.restores += 1;
    const outcome = await this.director?.restoreStep(request);
    showInAddress(this.lessonId);
    this.sessions.saveSoon();
    void this.sessions.saveNow();
    return outcome ?? { is: 'cancelled' };
  }

  #onUpdate(update: ViewUpdate, playback: Playback, isSnapshot = false): void {
    const snapshot = this.isOpening ? this.snapshot : undefined;
    // This update is still of the session before.
    if (snapshot && !update.reset) return;
    /** Whether the world takes over from its snapshot, so that the page keeps what it shows. */
    const isTakeover = snapshot !== undefined && update.now >= this.now;
    this.mirror?.({ update, playback });
    const isArrival = this.isKept && !playback.isKept && !update.reset;
    const isSeek = update.isJump ?? update.reset;
    if (this.isOpening && update.reset) this.#startSession(playback);
    else if (playback.branch !== this.playback.branch) this.#dropFutureTicks(playback);
    // Ticks beyond the end are those of a recorded picture, or of a session that was left as it opened.
    if (update.reset) this.model.ticks = this.model.ticks.filter(({ at }) => at <= playback.until);
    applyUpdate(this.model, update);
    this.traffic = updatedTraffic(this.traffic, update);
    this.furthestTraffic = this.#furthest.take(this.traffic, update.now, playback);
    if (isSeek && !isArrival && !isTakeover) this.resets += 1;
    this.playback = playback;
    this.now = update.now;
    this.version = this.model.version;
    // Save the position after a seek, in case the page is closed right away.
    if (isSeek && !this.isKept && !isSnapshot) this.#savePosition();
    if (update.reset || update.lesson !== undefined) this.lesson = update.lesson;
    if (!this.isPreviewing && !isSnapshot) this.#saveIfSolved();
    if (isSeek) this.missingFiles = [];
    if (update.missingFiles)
      this.missingFiles = [...this.missingFiles.slice(-20), ...update.missingFiles];
    if (update.openFiles !== undefined) this.#openFiles = update.openFiles;
    if (!isSeek && (update.browser?.openedAt ?? 0) > (this.browser?.openedAt ?? 0))
      this.browserOpenings += 1;
    if (update.reset || update.browser !== undefined) this.browser = update.browser;
    // A replay repeats old errors, which only a developer wants to see again.
    if (update.panic !== undefined && (!isSeek || import.meta.env.DEV))
      offerBugReport(this, update.panic);
    for (const feed of this.feeds) {
      if (update.isJump) feed.jump(update.terminals, isArrival);
      else if (!isTakeover || !feed.continueWith(update.terminals))
        feed.update(update.terminals, update.reset);
    }
  }

  /** Drops the previous session's future ticks and traffic. Those of this one's snapshot stay. */
  #startSession(playback: Playback): void {
    const { snapshot } = this;
    if (!snapshot) this.model.ticks = [];
    this.#furthest = new FurthestTraffic();
    if (snapshot?.furthestTraffic)
      this.#furthest.take(snapshot.furthestTraffic, snapshot.until, {
        ...playback,
        isSeeking: false,
      });
    this.isOpening = false;
  }

  /** Saves a solved step at once, before an undo or a rewind can hide it. */
  #saveIfSolved(): void {
    const count = overCount(this.lesson);
    if (count > this.#overCount) void this.sessions.saveNow();
    this.#overCount = count;
  }

  /** Drops the ticks after the fork, which belong to the branch that was left. */
  #dropFutureTicks({ branches }: Playback): void {
    const left = branches.find(({ id }) => id === this.playback.branch) ?? branches[0];
    const parted = left?.forkedAt ?? 0;
    this.model.ticks = this.model.ticks.filter(({ at }) => at < parted);
  }

  onTerminal(listener: TerminalListener): () => void {
    return this.#feed.subscribe(listener);
  }

  /** Subscribes to all terminals. */
  onAnyTerminal(listener: TerminalListener): () => void {
    const stops = this.feeds.map((feed) => feed.subscribe(listener));
    return () => stops.forEach((stop) => stop());
  }

  get terminalTexts(): TerminalText[] {
    return this.feeds.filter(({ isOpen }) => isOpen).map(({ whole }) => whole);
  }

  /** Sends an input to the world. The session is saved within a second. */
  async act(input: Input): Promise<void> {
    if (currentNotice()?.closesOnInput === true) closeNotice();
    if (this.sessions.held.isHolding) return this.sessions.held.add(input);
    await this.opened;
    this.sessions.keepDemo(input);
    // Remove a share link from the address, since it is now out of date.
    showInAddress(this.lessonId);
    const acted = this.director?.act(input);
    this.#report(acted);
    await acted?.catch(() => undefined);
    this.onExamInput?.();
    this.sessions.saveSoon();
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

  #savePosition(): void {
    if (!this.isOpen || this.isOpening || !can.openSessions) return;
    this.sessions.keeper.savePosition(positionOf(this, this.#isAutoPaused));
  }

  /** @param isLeaving whether the page may be about to close. */
  #savePage(isLeaving: boolean): void {
    if (isLeaving && !this.isOpening) this.sessions.flush();
    else if (this.isScrubbing) return;
    this.#savePosition();
    this.sessions.saveView(isLeaving);
  }

  play = (): void => this.#report(this.director?.play());
  /** Waits for the world to open, because a world starts playing when it opens. */
  pause = (): void => this.#report(this.opened.then(() => this.director?.pause()));
  toggle = (): void => (this.playback.isPlaying ? this.pause() : this.play());
  setPace = (pace: Pace): void => this.#report(this.director?.setPace(pace));
  /** Also waits for the world to open. */
  seek = (at: number): void => void this.moveInTime('seek', at);
  /** Calls `scrub` or `seek` for the timeline, and resolves when the director has answered. */
  async moveInTime(method: 'scrub' | 'seek', at: number): Promise<void> {
    const moved = this.opened.then(() => this.director?.[method](at));
    this.#report(moved);
    await moved.catch(() => undefined);
  }
  /** Seeks to a time and plays from there. */
  replay = (at: number): void => {
    this.seek(at);
    this.#report(this.opened.then(() => this.director?.play()));
  };
  step = (direction: 1 | -1): void =>
    this.#report(this.opened.then(() => this.director?.step(direction)));

  /** Undoes the last input, and shows a notice with a Redo button. */
  undo = async (): Promise<void> => {
    const { playback, now } = this;
    if (!playback.canUndo || this.sessions.isDemo) return;
    await this.opened;
    const undone = await this.director?.undo();
    this.sessions.saveSoon();
    if (undone === undefined) return;
    const isEnd = undone.branch === playback.branch && playback.until - now <= PRESENT_MS;
    const redo = async (): Promise<void> => {
      await this.switchBranch(undone.branch, isEnd ? undefined : Math.max(now, undone.at));
      if (playback.isPlaying) this.play();
    };
    const action = { text: i18n.current.redo, run: () => void redo() };
    const text = i18n.current.undone(undone.what);
    showNotice({ text, kind: 'good', action, closesOnInput: true });
  };

  switchBranch = async (id: string, at?: number): Promise<void> => {
    await this.director?.switchBranch(id, at);
    this.sessions.saveSoon();
  };

  setBreakpoints(breakpoints: readonly Breakpoint[]): void {
    this.breakpoints = breakpoints;
    void this.director?.setBreakpoints(breakpoints);
  }

  /** Recovers from a crash, without the inputs that led to it. */
  async recover({ session }: RecoveryOption): Promise<void> {
    this.crash = undefined;
    this.recovered = session.inputs.length;
    await this.sessions.openSaved(session);
    this.sessions.saveSoon();
  }
}

export const world = new World();
