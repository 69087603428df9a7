/**
 * What the page knows of the world: the scene's model fed by the director, and what the learner
 * looks at. The page decides nothing about the cluster; it shows, and hands inputs over.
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
import { applyUpdate, emptyModel } from '../../scene/model.ts';
import { connect } from './director.ts';
import { download } from '../ui/download.ts';
import { IDLE_PLAYBACK } from './idle.ts';
import { opening } from './opening.ts';
import { noticeAfterLoad, type Notice } from '../ui/notice.ts';
import { fetchLesson, missingLessonNotice } from '../lesson/fetch-lesson.ts';
import { lessonInAddress, showInAddress } from '../session/address.ts';
import { checkSession, isRefusal, lessonOf } from '../session/check.ts';
import { isEmbedded, isGuest } from './page-mode.ts';
import { type Earlier, type Found, Keeper } from '../session/keeper.ts';
import { pictureOf } from '../session/picture.ts';
import { Saver } from '../session/saver.ts';
import { inTime } from '../stage/beat.ts';
import { pauseWhenAway } from './auto-pause.ts';
import type { RecoveryOption } from '../session/recovery.ts';
import { words } from '../words/index.svelte.ts';
import { refusalText } from '../words/refusals.ts';

type TerminalListener = (text: TerminalText, isWhole: boolean) => void;

/** Simulated ms: as near to the end as this is the end. */
const PRESENT_MS = 50;
const DEFAULT_WORLD = 'three-nodes';

class World {
  readonly model = emptyModel();
  playback = $state.raw<Playback>(IDLE_PLAYBACK);
  now = $state(0);
  /** Follows the model's version, at most once a frame. */
  version = $state(0);
  /** Grows with each reset: what was drawn before has no motion to what is drawn now. */
  resets = $state(0);
  isOpen = $state(false);
  /** Another session has been asked for, and nothing of it has come. */
  isOpening = $state(false);
  /** It begins: there is no history that it comes with. */
  isNew = $state(true);
  selected = $state<string | undefined>();
  hovered = $state<string | undefined>();
  focused = $state<string | undefined>();
  expanded = $state.raw<ReadonlySet<string>>(new Set());
  breakpoints = $state.raw<readonly Breakpoint[]>([]);
  crash = $state.raw<CrashReport | undefined>();
  /** How many inputs the last recovery went on with. */
  recovered: number | undefined;
  notice = $state.raw<Notice | undefined>();
  /** Sessions that this browser keeps, beside the one that is open. */
  earlier = $state.raw<readonly Earlier[]>([]);
  /** What programs have given to an editor and wait for. */
  openFiles = $state.raw<readonly OpenFile[]>([]);
  /** What the laptop's web browser shows. */
  browser = $state.raw<BrowserView | undefined>();
  /** The lesson that the session is of; that one plays freely, when there is none. */
  lessonId = $state<string | undefined>();
  /** How far one has come in it, at the moment that is shown. */
  lesson = $state.raw<LessonView | undefined>();
  terminal = $state('console');
  isAtPrompt = $state(false);
  director: Director | undefined;
  /** The whole text of the terminal, for whoever starts to listen later. */
  transcript = '';

  #listeners = new Set<TerminalListener>();
  readonly #saver = new Saver(
    async () => {
      const session = await this.director?.export();
      if (session !== undefined) await this.#keeper.save(session);
    },
    () => isEmbedded() || this.say(words.now.saveFailed, 'bad', this.exporting),
  );
  readonly #keeper = new Keeper();
  /** The clock stands because nobody was looking. */
  #isUnwatched = false;
  /** The stage has the screen: a class looks at it. */
  isPresented = false;
  /** Told of all that this page is told, while a class's window shows it, too. */
  onlooker: ((report: UpdateMessage) => void) | undefined;
  #opening: () => void = () => undefined;
  /** Kept when the first world is open: what is typed before that waits for it. */
  #opened = new Promise<void>((resolve) => (this.#opening = resolve));

  #reach: () => void = () => undefined;
  /** Kept when the director is there: it opens a world now, and the line is free. */
  readonly reached = new Promise<void>((resolve) => (this.#reach = resolve));

  /** When the first world is open, and its files can be read. */
  get opened(): Promise<void> {
    return this.#opened;
  }

  /** Connects, unless somebody has, and opens what the address or the browser's store says. */
  async start(director?: Director): Promise<void> {
    const heardFiles = (isThere: boolean) => (this.notice = noticeAfterLoad(isThere, this.notice));
    this.director = director ?? (await connect((isThere) => this.#hearLine(isThere), heardFiles));
    // The director hears this before anything else: nothing need wait until it is there.
    const subscribed = this.director.subscribe(
      (update, playback) => inTime(update.reset, () => this.#hear(update, playback)),
      (crash) => (this.crash = crash),
    );
    void subscribed.then(this.#reach);
    if (!isGuest()) await this.#openFirst();
    await subscribed;
    this.isOpen = true;
    this.#opening();
    if (isGuest()) return;
    addEventListener('pagehide', () => this.#keepMoment(true));
    addEventListener('visibilitychange', () => this.#keepMoment());
    setInterval(() => this.#keepMoment(), 2_000);
    pauseWhenAway(document, {
      isPlaying: () => this.playback.isPlaying,
      isShown: () => this.isPresented,
      isShownElsewhere: () => this.onlooker !== undefined,
      stop: () => {
        this.#isUnwatched = true;
        this.pause();
      },
      resume: () => {
        this.#isUnwatched = false;
        this.play();
        this.say(words.now.unwatched, 'good');
      },
    });
  }

  #hearLine(isThere: boolean): void {
    if (isThere) this.say(words.now.servedBack, 'good');
    else this.say(words.now.servedLost, 'bad');
  }

  /** A served world may refuse, and its line may be lost: then the learner reads why. */
  #ask(asked: Promise<unknown> | undefined): void {
    asked?.catch((problem: unknown) => {
      this.say(problem instanceof Error ? problem.message : String(problem), 'bad');
    });
  }

  async #openFirst(): Promise<void> {
    const found = await this.#keeper.find().catch(() => this.#keeper.nothing());
    if (location.hash.startsWith('#s=') && (await this.#openLink())) return;
    const asked = lessonInAddress();
    const isOpen = asked === undefined || asked === lessonOf(found.session);
    if (!isOpen && (await this.#openLesson(asked))) return;
    if (await this.#goOn(found)) return;
    await this.#openNew();
  }

  /** @returns false when there is nothing to go on with. */
  async #goOn(found: Found): Promise<boolean> {
    const saved = found.session;
    if (saved === undefined) return false;
    const session = checkSession(saved);
    if (!isRefusal(session)) this.#showAsLeft(found);
    const refusal = isRefusal(session) ? session : await this.#openKept(session);
    if (refusal === undefined) {
      this.#saveSoon();
      return true;
    }
    // It stays where it is; what is done now is another one.
    await this.#keeper.renew();
    const go = (): void => download('kubarium-damaged.json', JSON.stringify(saved));
    this.say(words.now.saveDamaged, 'bad', { text: words.now.download, go });
    return false;
  }

  /** A session, with the lesson that it is of; says so when it is not quite what it was. */
  async #openKept(session: SessionFile): Promise<SessionProblem | undefined> {
    const id = lessonOf(session);
    const found = id === undefined ? undefined : await fetchLesson(id);
    if (id && !found) return { error: 'damaged', detail: `there is no lesson ${id}` };
    const refusal = await this.#open({ session, ...(found && { lesson: found.lesson }) });
    const differences = refusal === undefined ? await this.director?.differences() : undefined;
    if (!differences?.length) return refusal;
    await this.#keeper.renew(id);
    (await import('../session/differences.ts')).sayDifferences(differences, session);
    return undefined;
  }

  async #openNew(): Promise<void> {
    const asked = new URLSearchParams(location.search).get('world') ?? DEFAULT_WORLD;
    // It opens as it did when it was recorded: the page shows that until the world itself is here.
    if (asked === DEFAULT_WORLD && opening !== undefined) {
      this.#hear(opening.update, opening.playback);
    }
    const refusal = await this.#open({ world: asked });
    if (refusal === undefined) return;
    this.say(refusalText(refusal, 'file', asked), 'bad');
    await this.#open({ world: DEFAULT_WORLD });
  }

  /**
   * A lesson is a session of its own: the one before is kept, and one comes back to it.
   * @param isAnew whether from its start, also when one has been in it.
   * @param taken its session, when it is not the one that is kept.
   */
  async openLesson(id: string, isAnew = false, taken?: SessionFile): Promise<void> {
    await this.#opened;
    await this.#openLesson(id, isAnew, taken);
  }

  async #openLesson(id: string, isAnew = false, taken?: SessionFile): Promise<boolean> {
    const found = await fetchLesson(id);
    if (found === undefined) {
      this.notice = await missingLessonNotice(id);
      return false;
    }
    const { lesson } = found;
    await this.#saver.now();
    const kept = await this.#keeper.takeUpLesson(id).catch(() => undefined);
    const session = isAnew ? undefined : checkSession(taken ?? kept);
    const isKept = session !== undefined && !isRefusal(session);
    const refusal = isKept ? await this.#open({ session, lesson }) : undefined;
    if (!isKept || refusal !== undefined) {
      await this.#open({ lesson, world: lesson.world.name, seed: lesson.world.seed });
    }
    this.selected = undefined;
    this.#saveSoon();
    return true;
  }

  /** Back to the session that is no lesson's, as one left it. */
  async openSandbox(): Promise<void> {
    await this.#opened;
    await this.#saver.now();
    const kept = await this.#keeper.takeUpSandbox().catch(() => undefined);
    const session = checkSession(kept);
    const refusal = isRefusal(session) ? session : await this.#openKept(session);
    if (refusal !== undefined) {
      await this.#keeper.renew();
      await this.#openNew();
    }
    this.selected = undefined;
    this.#saveSoon();
  }

  /** Begins a step of the lesson, or answers a question of it. */
  async move(move: LessonMove): Promise<void> {
    await this.#opened;
    const moved = this.director?.move(move);
    this.#ask(moved);
    await moved?.catch(() => undefined);
    this.#saveSoon();
  }

  async beginStepAgain(): Promise<void> {
    await this.director?.beginStepAgain();
    this.#saveSoon();
  }

  /** As the page was left, until the world has come as far. */
  #showAsLeft({ session, left, picture }: Found): void {
    this.lessonId = lessonOf(session);
    if (picture !== undefined) this.#hear(picture.update, picture.playback);
    if (left === undefined) return;
    this.setPace(left.pace);
    this.setBreakpoints(left.breakpoints);
  }

  async #openLink(): Promise<boolean> {
    const { fromFragment } = await import('../session/share.ts');
    const linked = fromFragment(location.hash);
    const refusal = isRefusal(linked) ? linked : await this.#openKept(linked);
    if (refusal !== undefined) this.say(refusalText(refusal, 'link'), 'bad');
    else await this.#startAnother().then(this.play);
    return refusal === undefined;
  }

  /** The session before stays as it was saved last. */
  async #startAnother(): Promise<void> {
    this.selected = undefined;
    await this.#keeper.renew(this.lessonId);
    this.#saveSoon();
  }

  async #open(opening: OpenRequest): Promise<SessionProblem | undefined> {
    const { lessonId } = this;
    this.isOpening = true;
    this.isNew = opening.session === undefined;
    this.lessonId = opening.lesson?.id;
    // What is shown of a session that was left here stays until it is open.
    if (opening.session === undefined || this.lesson?.id !== this.lessonId) this.lesson = undefined;
    const refusal = await this.director?.open(opening);
    if (refusal !== undefined) {
      this.isOpening = false;
      this.lessonId = lessonId;
    }
    showInAddress(this.lessonId, this.isOpen && this.lessonId !== lessonId);
    return refusal;
  }

  #hear(update: ViewUpdate, playback: Playback): void {
    this.onlooker?.({ update, playback });
    // Another session: what lay ahead in the last one does not lie ahead in this one.
    if (this.isOpening && update.reset) {
      this.model.ticks = [];
      this.isOpening = false;
    } else if (playback.branch !== this.playback.branch) this.#forgetAhead(playback);
    applyUpdate(this.model, update);
    if (update.reset) this.resets += 1;
    this.playback = playback;
    this.now = update.now;
    this.version = this.model.version;
    // Somewhere else: a page that is closed right now finds its way back.
    if (update.reset) this.#keepMoment();
    if (update.reset || update.lesson !== undefined) this.lesson = update.lesson;
    if (update.openFiles !== undefined) this.openFiles = update.openFiles;
    if (update.reset || update.browser !== undefined) this.browser = update.browser;
    for (const text of update.terminals) this.#hearTerminal(text, update.reset);
  }

  /** What lay ahead on the branch that was left does not happen on this one. */
  #forgetAhead({ branches }: Playback): void {
    const left = branches.find(({ id }) => id === this.playback.branch) ?? branches[0];
    const parted = left?.forkedAt ?? 0;
    this.model.ticks = this.model.ticks.filter(({ at }) => at < parted);
  }

  #hearTerminal(text: TerminalText, isWhole: boolean): void {
    this.terminal = text.terminal;
    // What a command has done is worth keeping when it has ended.
    if (text.isAtPrompt && !this.isAtPrompt && !isWhole) this.#saveSoon();
    this.isAtPrompt = text.isAtPrompt;
    this.transcript = isWhole ? text.text : this.transcript + text.text;
    for (const listener of this.#listeners) listener(text, isWhole);
  }

  /** Hears the terminal from its first letter on. */
  onTerminal(listener: TerminalListener): () => void {
    this.#listeners.add(listener);
    const { terminal, transcript, isAtPrompt } = this;
    listener({ terminal, text: transcript, isAtPrompt }, true);
    return () => this.#listeners.delete(listener);
  }

  /** Hands an input to the world; it is saved within the second. */
  async act(input: Input): Promise<void> {
    if (this.notice?.isOfLast === true) this.notice = undefined;
    await this.#opened;
    // A link that is still there says what is no longer so.
    showInAddress(this.lessonId);
    const acted = this.director?.act(input);
    this.#ask(acted);
    await acted?.catch(() => undefined);
    this.#saveSoon();
  }

  /** A served world is kept where it is served. */
  #saveSoon(): void {
    if (!isGuest()) this.#saver.soon();
  }

  /** The way out when a session can be kept nowhere else. */
  get exporting(): Notice['way'] {
    return { text: words.now.exportFile, go: () => void this.exportSession() };
  }

  async exportSession(): Promise<void> {
    const exported = this.director?.export();
    this.#ask(exported);
    const session = await exported?.catch(() => undefined);
    if (session !== undefined) download('kubarium-session.json', JSON.stringify(session));
  }

  /** @param isLeaving whether nobody may come back to this very page. */
  #keepMoment(isLeaving = document.hidden): void {
    if (!this.isOpen) return;
    const { playback, breakpoints, terminal, transcript, isAtPrompt } = this;
    const { isPlaying, until, pace } = playback;
    // While it plays, the page is a little behind; what stands still may stand in slow motion.
    const isPresent = until - this.now <= (isPlaying ? PRESENT_MS : 1);
    const now = isPresent ? until : this.now;
    // Who comes back wants it to go on.
    const isPaused = !isPlaying && !this.#isUnwatched;
    const text = { terminal, text: transcript, isAtPrompt };
    const picture = isLeaving ? pictureOf(this.model, playback, text, this.lesson) : undefined;
    this.#keeper.keepMoment({ now, until, isPaused, pace, breakpoints }, picture);
  }

  play = (): void => this.#ask(this.director?.play());
  /** A world plays when it opens: who stops it before that wants it to stand there. */
  pause = (): void => this.#ask(this.#opened.then(() => this.director?.pause()));
  toggle = (): void => (this.playback.isPlaying ? this.pause() : this.play());
  setPace = (pace: Pace): void => this.#ask(this.director?.setPace(pace));
  /** So does who goes elsewhere. */
  seek = (at: number): void => this.#ask(this.#opened.then(() => this.director?.seek(at)));
  /** Goes to a moment and plays on from there. */
  replay = (at: number): void => {
    this.seek(at);
    this.#ask(this.#opened.then(() => this.director?.play()));
  };
  step = (direction: 1 | -1): void =>
    this.#ask(this.#opened.then(() => this.director?.step(direction)));

  /** Takes the last input back, and says which: it can be had again. */
  undo = async (): Promise<void> => {
    const { playback, now } = this;
    if (!playback.canUndo) return;
    const taken = await this.director?.undo();
    this.#saveSoon();
    if (taken === undefined) return;
    const isEnd = taken.branch === playback.branch && playback.until - now <= PRESENT_MS;
    const go = async (): Promise<void> => {
      await this.switchBranch(taken.branch, isEnd ? undefined : Math.max(now, taken.at));
      if (playback.isPlaying) this.play();
    };
    const way = { text: words.now.redo, go: () => void go() };
    this.notice = { text: words.now.undone(taken.what), kind: 'good', way, isOfLast: true };
  };

  switchBranch = async (id: string, at?: number): Promise<void> => {
    await this.director?.switchBranch(id, at);
    this.#saveSoon();
  };

  setBreakpoints(breakpoints: readonly Breakpoint[]): void {
    this.breakpoints = breakpoints;
    void this.director?.setBreakpoints(breakpoints);
  }

  fold(what: string): void {
    const next = new Set(this.expanded);
    if (!next.delete(what)) next.add(what);
    this.expanded = next;
  }

  say(text: string, kind: Notice['kind'], way?: Notice['way']): void {
    this.notice = { text, kind, ...(way === undefined ? {} : { way }) };
  }

  /** Opens a session that came from outside; the one before is kept. */
  openSession(session: SessionFile): Promise<boolean> {
    return this.#replace(() => this.#openKept(session));
  }

  async openFresh(world: string): Promise<void> {
    if (await this.#replace(() => this.#open({ world }), world))
      this.say(words.now.sessionBegun, 'good');
  }

  async #replace(
    open: () => Promise<SessionProblem | undefined>,
    world?: string,
  ): Promise<boolean> {
    await this.#saver.now();
    const refusal = await open();
    if (refusal === undefined) await this.#startAnother();
    else this.say(refusalText(refusal, 'file', world), 'bad');
    return refusal === undefined;
  }

  async listEarlier(): Promise<void> {
    this.earlier = await this.#keeper.earlier().catch(() => []);
  }

  async openEarlier({ tab }: Earlier): Promise<void> {
    await this.#saver.now();
    const session = checkSession(await this.#keeper.takeUp(tab));
    const refusal = isRefusal(session) ? session : await this.#openKept(session);
    if (refusal === undefined) this.selected = undefined;
    else {
      await this.#keeper.renew();
      this.say(refusalText(refusal, 'file'), 'bad');
    }
    this.#saveSoon();
  }

  /** After a crash: where all was well, without what led to it. */
  async recover({ session }: RecoveryOption): Promise<void> {
    this.crash = undefined;
    this.recovered = session.inputs.length;
    await this.#openKept(session);
    this.#saveSoon();
  }
}

export const world = new World();
