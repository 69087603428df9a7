/**
 * The page's copy of the world, which only the director's updates change, and the commands that go
 * to the director. The page decides nothing about the cluster.
 */
import type {
  Breakpoint,
  BrowserView,
  Director,
  Input,
  LessonMove,
  LessonView,
  OpenFile,
  Pace,
  Playback,
  RestoreOutcome,
  RestoreRequest,
  Runaway,
  UndoneInput,
  UpdateMessage,
  TerminalText,
  ViewUpdate,
} from '../../worker/protocol.ts';
import { errorDetails } from '../../lib/error-details.ts';
import { maxTerminals } from '../../lib/terminal/terminal-name.ts';
import { applyUpdate, emptyModel } from '../../scene/model.ts';
import { can } from '../route/capabilities.ts';
import { pageOptions } from '../route/page-options.ts';
import { currentNotice, showNotice, closeNotice, notify } from '../ui/notices.svelte.ts';
import { showWait } from '../ui/press-feedback.ts';
import { ShownPlayback } from './shown-playback.svelte.ts';
import type { Notice } from '../ui/notice.ts';
import { offerBugReport } from './sharing/bug-report.ts';
import type { ViewSnapshot } from '../session/view-snapshot.ts';
import { PRESENT_MS } from '../session/playback-position.ts';
import { lifecycle, holdWhileScrubbing } from './lifecycle.svelte.ts';
import { Listeners } from './listeners.ts';
import { heldInputs } from './sessions/held-inputs.svelte.ts';
import { TerminalFeed, type TerminalListener } from './terminal-feed.svelte.ts';
import { FurthestTraffic, noTraffic, type Traffic, updatedTraffic } from '../session/traffic.ts';
import { nextDraw } from './render-loop.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { followLabels } from './label-hues.ts';
import { downloadSession } from './sharing/shared-files.ts';

/** The ways in which a session changes. `output` is no new work of the learner. */
export type SessionChange = 'input' | 'output' | 'step' | 'branch';

/** A recorded update, which is shown until the director sends its first. */
export type Picture = UpdateMessage & Pick<Partial<ViewSnapshot>, 'furthestTraffic'>;

class ShownWorld {
  readonly model = emptyModel();
  readonly #playback = new ShownPlayback();
  now = $state(0);
  /** Follows the model's version, at most once a frame. */
  version = $state(0);
  /** Increases with each reset or seek, after which nothing is animated from the earlier state. */
  resets = $state(0);
  /** Increases when a working cluster is requested, which decides where the saved files go. */
  restores = $state(0);
  breakpoints = $state.raw<readonly Breakpoint[]>([]);
  #openFiles = $state.raw<readonly OpenFile[]>([]);
  /** Files that programs have opened in the editor and are waiting for. */
  readonly openFiles = $derived.by(holdWhileScrubbing(() => this.#openFiles));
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
  /** The director's last view of it, which is hidden while another session is expected. */
  #sentLesson: LessonView | undefined;
  director: Director | undefined;
  #showsPicture = false;

  /** Called after each update. */
  readonly updates = new Listeners<UpdateMessage>();
  /** Called before an input is sent. */
  readonly inputs = new Listeners<Input>();
  readonly changes = new Listeners<SessionChange>();

  /** One feed for each terminal that can be opened. */
  readonly feeds: readonly TerminalFeed[] = Array.from(
    { length: maxTerminals },
    (_, index) => new TerminalFeed(index + 1, () => this.changes.emit('output')),
  );
  /** Terminal 1, which `terminal`, `isAtPrompt`, `transcript` and `onTerminal` refer to. */
  readonly #feed = this.feeds[0] as TerminalFeed;

  #markConnected: () => void = () => undefined;
  /** Resolves when the director has loaded, so that other downloads can start. */
  readonly connected = new Promise<void>((resolve) => (this.#markConnected = resolve));

  /** The session's lesson, known before its first update. Undefined in the sandbox. */
  readonly lessonId = $derived(lifecycle.lessonId ?? (can.query ? undefined : this.lesson?.id));

  get playback(): Playback {
    return this.#playback.current;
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

  /** Follows a director's updates. Resolves when it has loaded. */
  async attach(director: Director): Promise<void> {
    this.director = director;
    await director.subscribe(
      (update, playback) => {
        this.#onUpdate(update, playback);
        return nextDraw(update.isJump ?? update.reset);
      },
      (crash) => lifecycle.send({ type: 'crash', crash }),
    );
    this.#markConnected();
  }

  /** Makes way for a session that is about to open. */
  expectSession(picture?: Picture): void {
    this.lesson = undefined;
    if (picture === undefined) return;
    this.#forgetFuture();
    this.#showsPicture = true;
    this.#apply(picture.update, picture.playback, false);
    if (picture.furthestTraffic) this.furthestTraffic = picture.furthestTraffic;
  }

  /** Shows the director's lesson again, because the expected session was refused. */
  keepSession(): void {
    this.lesson = this.#sentLesson;
  }

  /** Shows a notice if a call fails. Only a served world has a reason to: it may refuse, or disconnect. */
  #report(request: Promise<unknown> | undefined): void {
    request?.catch((problem: unknown) => {
      if (!pageOptions.isServed) return offerBugReport(this, errorDetails(problem));
      notify(problem instanceof Error ? problem.message : String(problem), 'bad');
    });
  }

  /** Calls the director once the session is ready, unless another lesson has been chosen meanwhile. */
  async #whenReady<Result>(
    call: (director: Director) => Promise<Result>,
  ): Promise<Result | undefined> {
    const { lessonId, firstStep } = lifecycle;
    if (firstStep) await lifecycle.until(() => lifecycle.firstStep !== firstStep);
    await lifecycle.started;
    const isSame = lessonId === lifecycle.lessonId && !lifecycle.isSettingUp;
    return isSame && this.director ? call(this.director) : undefined;
  }

  /** Starts a lesson step, or answers a lesson's question. */
  async move(move: LessonMove): Promise<void> {
    const moved = this.#whenReady((director) => director.move(move));
    this.#report(moved);
    await moved.catch(() => undefined);
    this.changes.emit('step');
  }

  async restartStep(): Promise<void> {
    await this.#whenReady((director) => director.restartStep());
    this.changes.emit('branch');
  }

  async restoreStep(request: RestoreRequest): Promise<RestoreOutcome> {
    if (request.shown === undefined) this.restores += 1;
    const outcome = await this.director?.restoreStep(request);
    this.changes.emit('step');
    return outcome ?? { is: 'cancelled' };
  }

  #onUpdate(update: ViewUpdate, playback: Playback): void {
    if (update.reset || update.lesson !== undefined) this.#sentLesson = update.lesson;
    // This update is still of the session before.
    if (this.#showsPicture && !update.reset) return;
    this.#showsPicture = false;
    const isEarlier = (playback.requestId ?? Infinity) < (lifecycle.session.requestId ?? 0);
    const isOvertaken = lifecycle.isOpening && update.reset && isEarlier;
    const isFirst = lifecycle.isOpening && update.reset && !isOvertaken;
    const snapshot = isFirst ? lifecycle.snapshot : undefined;
    if (isFirst) this.#forgetFuture(snapshot && { ...snapshot, playback });
    else if (playback.branch !== this.playback.branch) this.#dropFutureTicks(update, playback);
    if (!isOvertaken) lifecycle.follow(update, playback);
    this.#apply(update, playback, snapshot !== undefined && update.now >= this.now);
  }

  /** @param isTakeover whether the world takes over from its snapshot, so that the page keeps what it shows. */
  #apply(update: ViewUpdate, playback: Playback, isTakeover: boolean): void {
    const isArrival = this.playback.isKept === true && !playback.isKept && !update.reset;
    const isSeek = update.isJump ?? update.reset;
    // Ticks beyond the end are those of a recorded picture, or of a session that was left as it opened.
    if (update.reset) this.model.ticks = this.model.ticks.filter(({ at }) => at <= playback.until);
    applyUpdate(this.model, update);
    followLabels(this.model, this.lessonId);
    this.traffic = updatedTraffic(this.traffic, update);
    this.furthestTraffic = this.#furthest.take(this.traffic, update.now, playback);
    if (isSeek && !isArrival && !isTakeover) this.resets += 1;
    this.#offerToGoBack(playback, isSeek);
    this.#playback.update(playback);
    this.now = update.now;
    this.version = this.model.version;
    if (update.reset || update.lesson !== undefined) this.lesson = update.lesson;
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
    this.updates.emit({ update, playback });
  }

  /** Drops the previous session's future ticks and traffic. Those of this one's snapshot stay. */
  #forgetFuture(snapshot?: ViewSnapshot): void {
    if (!snapshot) this.model.ticks = [];
    this.#furthest = new FurthestTraffic();
    if (snapshot?.furthestTraffic)
      this.#furthest.take(snapshot.furthestTraffic, snapshot.until, {
        ...snapshot.playback,
        isSeeking: false,
      });
  }

  /** Drops the ticks after the fork, which belong to the branch that was left. */
  #dropFutureTicks({ isJump, reset }: ViewUpdate, { branches }: Playback): void {
    const left = branches.find(({ id }) => id === this.playback.branch);
    // An input in the past forks at the time that is shown, and no seek sends the earlier ticks again.
    const isFork = left === undefined && !(isJump ?? reset);
    const parted = (left ?? branches[0])?.forkedAt ?? 0;
    this.model.ticks = this.model.ticks.filter(({ at }) => (isFork ? at <= this.now : at < parted));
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
    if (lifecycle.holdsInputs) return showWait(heldInputs.add(input));
    await lifecycle.started;
    this.inputs.emit(input);
    const acted = this.director?.act(input);
    this.#report(acted);
    await acted?.catch(() => undefined);
    this.changes.emit('input');
  }

  /** The notice action that exports the session, for when it cannot be stored or shared. */
  get exportAction(): Notice['action'] {
    return { text: i18n.current.exportFile, run: () => void this.exportSession() };
  }

  async exportSession(): Promise<void> {
    const exported = this.director?.export();
    this.#report(exported);
    const session = await exported?.catch(() => undefined);
    if (session !== undefined) await downloadSession(session);
  }

  play = (): void => this.#report(this.director?.play());
  /** Waits for the world to open, because a world starts playing when it opens. */
  pause = (): void => this.#report(this.#whenReady((director) => director.pause()));
  toggle = (): void => (this.playback.isPlaying ? this.pause() : this.play());
  setPace = (pace: Pace): void => this.#report(this.director?.setPace(pace));
  /** Also waits for the world to open. */
  seek = (at: number): void => void this.moveInTime('seek', at);
  /** Calls `scrub` or `seek` for the timeline, and resolves when the director has answered. */
  async moveInTime(method: 'scrub' | 'seek', at: number): Promise<void> {
    lifecycle.send({ type: method === 'scrub' ? 'drag' : 'release' });
    const moved = this.#whenReady((director) => director[method](at));
    this.#report(moved);
    await moved.catch(() => undefined);
  }
  /** Seeks to a time and plays from there. */
  replay = (at: number): void => {
    this.seek(at);
    this.#report(this.#whenReady((director) => director.play()));
  };
  skipTo = (at: number): void => this.#report(this.#whenReady((director) => director.skipTo(at)));
  step = (direction: 1 | -1): void =>
    this.#report(this.#whenReady((director) => director.step(direction)));

  /** Undoes the last input, and shows a notice with a Redo button. */
  undo = async (): Promise<void> => {
    if (!this.playback.canUndo || lifecycle.isDemo || lifecycle.isSettingUp) return;
    if (!lifecycle.hasStarted) notify(i18n.current.undoWaits, 'good');
    await this.#undoWith(() => this.#whenReady((director) => director.undo()));
  };

  /** Undoes the input that started a runaway, and all later ones. It also cuts a replay short. */
  async goBackBefore({ inputAt }: Runaway): Promise<void> {
    await this.#undoWith(async () => this.director?.undo(inputAt));
  }

  async #undoWith(undo: () => Promise<UndoneInput | undefined>): Promise<void> {
    const [playback, now] = [{ ...this.playback }, this.now];
    const undone = await undo();
    await lifecycle.started;
    this.changes.emit('branch');
    if (undone === undefined) return;
    const isEnd = undone.branch === playback.branch && playback.until - now <= PRESENT_MS;
    const redo = async (): Promise<void> => {
      await this.switchBranch(undone.branch, isEnd ? undefined : Math.max(now, undone.at));
      if (playback.isPlaying) this.play();
    };
    const action = { text: i18n.current.redo, run: () => void redo() };
    const text = i18n.current.undone(undone.what);
    showNotice({ text, kind: 'good', action, closesOnInput: true });
  }

  /** Offers once to go back to before a runaway that has just been found. */
  #offerToGoBack({ runaway }: Playback, isSeek: boolean): void {
    const isNew = runaway !== undefined && runaway.inputAt !== this.playback.runaway?.inputAt;
    if (!isNew || isSeek || lifecycle.isDemo || !can.openSessions) return;
    const { runawayFound, goBackBefore } = i18n.current;
    const run = (): void => void this.goBackBefore(runaway);
    notify(runawayFound(runaway.workload, runaway.what), 'bad', { text: goBackBefore, run });
  }

  switchBranch = async (id: string, at?: number): Promise<void> => {
    await this.director?.switchBranch(id, at);
    this.changes.emit('branch');
  };

  setBreakpoints(breakpoints: readonly Breakpoint[]): void {
    this.breakpoints = breakpoints;
    void this.director?.setBreakpoints(breakpoints);
  }

  /** Forgets the requests for a missing file, once the learner has answered the offer. */
  dismissMissingFile(url: string): void {
    this.missingFiles = this.missingFiles.filter((each) => each.url !== url);
  }
}

/** Read-only, so that the compiler rejects an assignment from outside. */
export const world: Readonly<ShownWorld> = new ShownWorld();
