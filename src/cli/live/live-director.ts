/**
 * The director for one page of a served world. All pages share the present: actions change the one
 * world, at its speed. Each page has its own past, which a private director replays from the
 * history.
 */
import type { DeployOffers } from '../../lib/deployables/fit.ts';
import { deployOffersAt } from '../../views/queries/deploy-offers.ts';
import { diagnose } from '../../views/diagnosis/diagnose.ts';
import { findYamlProblems } from '../../views/yaml/find-problems.ts';
import type { VisitorRequest } from '../../lib/traffic/visitors.ts';
import { diagnoseAddress } from '../../views/diagnosis/diagnose-address.ts';
import { type TraceEntry, timeResolution } from '../../kernel/index.ts';
import { isInput } from '../../world/index.ts';
import { helpMessage } from '../../views/help/help.ts';
import type { HelpMessage, HelpRequest } from '../../views/help/message.ts';
import type { PictureRequest, PictureView } from '../../views/pictures/picture-view.ts';
import { queryPicture } from '../../views/pictures/query.ts';
import { queryDiagram } from '../../views/diagrams/query.ts';
import type { DiagramRequest, DiagramView } from '../../views/diagrams/types.ts';
import { descriptionsFileText } from '../../views/image-card/descriptions-file.ts';
import { imageCardOf } from '../../views/image-card/image-card.ts';
import { inspect } from '../../views/queries/inspect.ts';
import type { HomeFile } from '../../lib/file-import.ts';
import {
  releaseAt,
  completeAt,
  filesAt,
  homeFilesOf,
  readFileAt,
  canWriteAt,
  exceptionAt,
} from '../../views/queries/console-queries.ts';
import type { ProgramException } from '../../views/observer/program-exceptions.ts';
import { diffOf } from '../../worker/manifest-diff.ts';
import { Breakpoints } from '../../worker/playback/breakpoints.ts';
import { SentViews } from '../../worker/playback/sent-views.ts';
import { SessionDirector } from '../../worker/director.ts';
import { changedEditorSchema, type EditorSchema } from '../../views/queries/editor-schema.ts';
import { descriptions } from '../descriptions.ts';
import type { DirectorEnvironment } from '../../worker/director-environment.ts';
import type {
  Breakpoint,
  Completion,
  CrashReport,
  DiffView,
  Director,
  ClusterPreview,
  ImageDraft,
  Input,
  Inspection,
  UpdateListener,
  Pace,
  Playback,
  SessionProblem,
  SessionFile,
  RootCause,
  YamlProblem,
  AddressDiagnosis,
  RequestExplanation,
  RequestOrigin,
  ViewUpdate,
  InspectorSubject,
  ReplayProgress,
} from '../../worker/protocol.ts';
import { oneHistory, type LivePlayback } from './live-playback.ts';
import { cpuShortages, podUsage } from '../../views/usage/usage.ts';

/** A seek within this many simulated ms of the present returns to the present. */
const nearNow = 100;

export class LiveDirector implements Director {
  private readonly live: LivePlayback;
  private readonly environment: DirectorEnvironment;
  private readonly isReady: () => boolean;
  private listener: UpdateListener | undefined;
  private unfollow: (() => void) | undefined;
  /** The end of history that was last sent to the page. */
  private sentUntil = Infinity;
  private past: { readonly director: SessionDirector; close(): void } | undefined;
  /** Resolves when the director of the past has replayed the history. */
  private pastOpened: Promise<SessionDirector> | undefined;
  /** The error from replaying the past, if any. */
  private problem: string | undefined;
  private readonly breakpoints = new Breakpoints();

  /** @param isReady returns whether the page has acknowledged its updates. */
  constructor(live: LivePlayback, environment: DirectorEnvironment, isReady: () => boolean) {
    this.live = live;
    this.environment = environment;
    this.isReady = isReady;
  }

  /** Does nothing: the served world is already open and cannot be replaced. */
  async open(): Promise<SessionProblem | undefined> {
    return undefined;
  }

  async subscribe(listener: UpdateListener): Promise<void> {
    this.listener = listener;
    this.returnToPresent();
  }

  close(): void {
    this.past?.close();
    this.past = undefined;
    this.unfollow?.();
    this.unfollow = undefined;
  }

  /** Applies an input to the present. The past cannot be changed. */
  async act(input: Input): Promise<void> {
    // API requests and scripts have their own endpoints.
    if (!isInput(input) || /api|script/.test(input.type)) throw new Error('invalid input');
    if (this.past !== undefined) this.returnToPresent();
    this.live.act(input);
  }

  async play(): Promise<void> {
    if (this.past === undefined) this.live.play();
    else await this.past.director.play();
  }

  async pause(): Promise<void> {
    if (this.past === undefined) this.live.pause();
    else await this.past.director.pause();
  }

  async setPace(pace: Pace): Promise<void> {
    if (this.past !== undefined) await this.past.director.setPace(pace);
    else if (pace !== 'explain') this.live.setPace(pace);
  }

  async setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void> {
    if (!breakpoints.every(isBreakpoint)) throw new Error('invalid breakpoint');
    this.breakpoints.wanted = breakpoints;
    await this.past?.director.setBreakpoints(breakpoints);
  }

  /** Stays in the past even at its end, because a return to the present drops the kept views. */
  async scrub(at: number): Promise<void> {
    if (this.past === undefined) return this.seek(at);
    const director = await this.enterPast();
    await director.scrub(at);
  }

  async seek(at: number): Promise<void> {
    const end = Math.min(this.sentUntil, this.live.world.now);
    if (at > end - nearNow) return this.returnToPresent();
    await this.goBack(at);
  }

  async step(direction: 1 | -1): Promise<void> {
    if (this.past !== undefined) return await this.past.director.step(direction);
    const { newest } = this.live.world.engine.observer.narrator;
    if (direction === -1 && newest !== undefined) await this.goBack(newest.at - timeResolution);
  }

  /** A served world keeps real time. */
  async skipTo(): Promise<void> {}

  async undo(): Promise<undefined> {
    throw new Error('undo is not available in a served cluster');
  }

  async switchBranch(): Promise<never> {
    throw new Error('branches are not available in a served cluster');
  }

  whatIfInputs(): Promise<never> {
    return this.switchBranch();
  }

  startWhatIf(): Promise<never> {
    return this.switchBranch();
  }

  completeWhatIf(): Promise<never> {
    return this.switchBranch();
  }

  abandonWhatIf(): Promise<never> {
    return this.switchBranch();
  }

  compareBranches(): Promise<never> {
    return this.switchBranch();
  }

  testedHistory(): Promise<never> {
    return this.switchBranch();
  }

  showExperiment(): Promise<never> {
    return this.switchBranch();
  }

  leaveExperiment(): Promise<never> {
    return this.switchBranch();
  }

  async move(): Promise<never> {
    throw new Error('lessons are not available in a served cluster');
  }

  prepare(): Promise<never> {
    return this.move();
  }

  restoreStep(): Promise<never> {
    return this.move();
  }

  async restartStep(): Promise<void> {
    await this.move();
  }

  /** Works only in the past. The shared present is too busy for previews. */
  async preview(at: number): Promise<ClusterPreview | undefined> {
    return await this.past?.director.preview(at);
  }

  async picture(request: PictureRequest): Promise<PictureView | undefined> {
    const { past, live } = this;
    return past?.director.picture(request) ?? queryPicture(live.world.engine, request);
  }

  async diagram(request: DiagramRequest): Promise<DiagramView | undefined> {
    const { past, live } = this;
    return past?.director.diagram(request) ?? queryDiagram(live.world.engine, request);
  }

  async diagnose(): Promise<readonly RootCause[] | undefined> {
    const { past, live } = this;
    return past?.director.diagnose() ?? diagnose(live.world.engine);
  }

  async explainRequest(request: VisitorRequest): Promise<RequestExplanation | undefined> {
    // A seek to a very recent time stays in the present, which moves on.
    if (this.past === undefined) await this.goBack(request.endedAt);
    return await this.past?.director.explainRequest(request);
  }

  async diagnoseAddress(url: string, from?: RequestOrigin): Promise<AddressDiagnosis | undefined> {
    const { past, live } = this;
    return (
      past?.director.diagnoseAddress(url, from) ?? diagnoseAddress(live.world.engine, url, from)
    );
  }

  async inspect(subject: InspectorSubject): Promise<Inspection | undefined> {
    const { past, live } = this;
    return past === undefined
      ? await inspect(live.world.engine, subject)
      : await past.director.inspect(subject);
  }

  async podUsage(uid: string): ReturnType<Director['podUsage']> {
    return await (this.past?.director.podUsage(uid) ?? podUsage(this.live.world.engine, uid));
  }

  async imageCard(image: string, draft: ImageDraft): ReturnType<Director['imageCard']> {
    return await (this.past?.director.imageCard(image, draft) ??
      imageCardOf(this.live.world.engine, image, draft));
  }

  async descriptionsFile(image: string, draft: ImageDraft): Promise<string | undefined> {
    return await (this.past?.director.descriptionsFile(image, draft) ??
      descriptionsFileText(this.live.world.engine, image, draft));
  }

  async cpuShortages(): ReturnType<Director['cpuShortages']> {
    return await (this.past?.director.cpuShortages() ?? cpuShortages(this.live.world.engine));
  }

  async complete(terminal: string, line: string, cursor: number): Promise<Completion> {
    return await completeAt(this.live.world.engine, terminal, line, cursor);
  }

  async help(request: HelpRequest): Promise<HelpMessage | undefined> {
    return this.past?.director.help(request) ?? helpMessage(this.live.world.engine, request);
  }

  /** A served world has no lesson. */
  async refusedIn(): Promise<undefined> {}

  async incidentReport(): Promise<undefined> {
    return undefined;
  }

  async yamlProblems(text: string, mayBePatch: boolean): Promise<readonly YamlProblem[]> {
    return findYamlProblems(text, mayBePatch, releaseAt(this.live.world.engine));
  }

  async files(): Promise<readonly string[]> {
    return filesAt(this.live.world.engine);
  }

  async homeFiles(): Promise<readonly HomeFile[]> {
    return homeFilesOf(this.live.world.engine);
  }

  async deployOffers(scope: 'latest' | 'all'): Promise<DeployOffers> {
    return deployOffersAt(this.live.world.engine, this.session().inputs, scope);
  }

  async exceptionIn(path: string, text: string): Promise<ProgramException | undefined> {
    return exceptionAt(this.live.world.engine, path, text);
  }

  async canWrite(path: string): Promise<boolean> {
    return canWriteAt(this.live.world.engine, path);
  }

  async readFile(path: string): Promise<string | undefined> {
    return readFileAt(this.live.world.engine, path);
  }

  async diff(manifest: string): Promise<DiffView> {
    const { now } = this.live.world;
    return diffOf(this.session(), now, manifest);
  }

  async schema(knownRelease?: string): Promise<EditorSchema | undefined> {
    return changedEditorSchema(descriptions(), releaseAt(this.live.world.engine), knownRelease);
  }

  async export(): Promise<SessionFile> {
    return this.session();
  }

  async exportCounted(): Promise<{ session: SessionFile }> {
    return { session: await this.export() };
  }

  /** A served world is shared, so only `serve --new-cluster` replaces it. */
  async moveWork(): Promise<undefined> {
    return undefined;
  }

  /** A served world has no differences from a saved session. */
  async differences(): Promise<readonly []> {
    return [];
  }

  async replayProgress(): Promise<ReplayProgress | undefined> {
    return this.past?.director.replayProgress();
  }

  async stats(): Promise<Readonly<Record<string, number>>> {
    return { now: this.live.world.now, ...this.live.world.engine.stats };
  }

  private session(): SessionFile {
    const { session } = this.live.world;
    if (session === undefined) {
      throw new Error('the history of this cluster grew too large and was discarded');
    }
    return session;
  }

  private returnToPresent(): void {
    this.close();
    this.sentUntil = Infinity;
    this.breakpoints.stop = undefined;
    const sent = new SentViews();
    this.unfollow = this.live.world.subscribe({
      isReady: () => this.isReady(),
      onUpdate: (update, playback) => {
        if (playback.isPlaying) this.breakpoints.stop = undefined;
        void this.listener?.(sent.omitKnown(update), { ...playback, ...this.breakpoints.stop });
      },
      onEntry: (entry) => this.checkBreakpoints(entry),
    });
  }

  /** Pauses the present for all pages, as the Pause button does, if an entry hits a breakpoint. */
  private checkBreakpoints(entry: TraceEntry): void {
    const { breakpoints, live } = this;
    const { engine } = live.world;
    if (entry.record.type !== 'transition' || breakpoints.wanted.length === 0) return;
    if (live.playback.isPlaying) breakpoints.stop = undefined;
    if (!breakpoints.check(entry, engine.definition)) return;
    engine.halt();
    live.pause();
  }

  private enterPast(): Promise<SessionDirector> {
    return (this.past && this.pastOpened) ?? (this.pastOpened = this.openPast());
  }

  /** Creates a director for the history so far, whose updates replace those of the present. */
  private async openPast(): Promise<SessionDirector> {
    const session = this.session();
    const { environment, stop } = stoppable(this.environment);
    const director = new SessionDirector(environment);
    const past = { director, close: stop };
    this.close();
    this.past = past;
    // A crash in the past must not stop the present, which other pages share.
    const crashed = ({ message }: CrashReport): void => {
      this.problem = message;
      this.returnToPresent();
    };
    await director.subscribe(() => undefined, crashed);
    await director.open({ session });
    await director.pause();
    await director.setBreakpoints(this.breakpoints.wanted);
    await director.subscribe(
      (update, playback) => this.onPastUpdate(past, update, playback, session.until),
      crashed,
    );
    return director;
  }

  private async goBack(at: number): Promise<void> {
    this.problem = undefined;
    await (await this.enterPast()).seek(at);
    const { problem } = this;
    if (problem !== undefined) throw new Error(`cannot replay to this time: ${problem}`);
  }

  private onPastUpdate(
    past: NonNullable<LiveDirector['past']>,
    update: ViewUpdate,
    playback: Playback,
    end: number,
  ): unknown {
    if (this.past !== past) return undefined;
    // At the end of the recorded history, return to the present.
    if (playback.isPlaying && update.now >= end) return this.returnToPresent();
    const { until } = this.live.playback;
    this.sentUntil = until;
    return this.listener?.(update, { ...playback, ...oneHistory, until });
  }
}

/** Whether a page has sent a well-formed breakpoint. The shared world must not fail on another. */
function isBreakpoint(breakpoint: Breakpoint): boolean {
  if (typeof breakpoint === 'string') return true;
  const { chart, subjects = [], keys = [] } = breakpoint?.scope ?? {};
  const isTexts = (list: unknown): boolean =>
    Array.isArray(list) && list.every((each) => typeof each === 'string');
  return isTexts([chart, breakpoint?.state]) && isTexts(subjects) && isTexts(keys);
}

/** Wraps an environment so that all its timers can be stopped at once. */
function stoppable(environment: DirectorEnvironment): {
  environment: DirectorEnvironment;
  stop: () => void;
} {
  const stops: (() => void)[] = [];
  return {
    environment: {
      ...environment,
      every(ms, callback) {
        const stop = environment.every(ms, callback);
        stops.push(stop);
        return stop;
      },
    },
    stop: () => {
      for (const stop of stops.splice(0)) stop();
    },
  };
}
