/** The director's read-only queries. `Director` in protocol.ts describes them. */
import { inputsOf } from '../session/timeline-entry.ts';
import { helpMessage } from '../views/help/help.ts';
import { queryPicture } from '../views/pictures/query.ts';
import { queryDiagram } from '../views/diagrams/query.ts';
import {
  releaseAt,
  completeAt,
  exceptionAt,
  filesAt,
  homeFilesWithPending,
  readFileAt,
  canWriteAt,
} from '../views/queries/console-queries.ts';
import { deployOffersAt } from '../views/queries/deploy-offers.ts';
import { changedEditorSchema, type EditorSchema } from '../views/queries/editor-schema.ts';
import { findYamlProblems } from '../views/yaml/find-problems.ts';
import type { YamlProblem } from '../views/yaml/problem.ts';
import { descriptionsFileText } from '../views/image-card/descriptions-file.ts';
import { imageCardOf } from '../views/image-card/image-card.ts';
import { inspect } from '../views/queries/inspect.ts';
import { cpuShortages, podUsage } from '../views/usage/usage.ts';
import { diagnose } from '../views/diagnosis/diagnose.ts';
import type { VisitorRequest } from '../lib/traffic/visitors.ts';
import { explainRequest } from '../views/failed-request/explain-request.ts';
import { diagnoseAddress } from '../views/diagnosis/diagnose-address.ts';
import type { Engine } from './engine.ts';
import { clusterPreviewOf } from './kept-views/cluster-preview.ts';
import { diffIn } from './manifest-diff.ts';
import type {
  DiffView,
  ClusterPreview,
  IncidentReport,
  RequestExplanation,
  ReplayProgress,
} from './protocol.ts';
import { maxFrameLag, type SessionRunner } from './session-runner.ts';

export class DirectorQueries {
  protected readonly runner: SessionRunner;

  constructor(runner: SessionRunner) {
    this.runner = runner;
  }

  readonly inspect = this.withEngine(inspect);
  readonly podUsage = this.withEngine(podUsage);
  readonly imageCard = this.withEngine(imageCardOf);
  readonly descriptionsFile = this.withEngine(descriptionsFileText);
  readonly cpuShortages = this.withEngine(cpuShortages);
  readonly picture = this.withEngine(queryPicture);
  readonly diagram = this.withEngine(queryDiagram);
  readonly diagnose = this.withEngine(diagnose);
  readonly diagnoseAddress = this.withEngine(diagnoseAddress);
  readonly help = this.withEngine(helpMessage);
  readonly complete = this.afterSeek(completeAt);
  readonly files = this.afterSeek(filesAt);
  readonly homeFiles = this.afterSeek((engine) =>
    engine ? homeFilesWithPending(engine, inputsOf(this.runner.timeline.current.inputs)) : [],
  );
  readonly deployOffers = this.withEngine((engine, scope: 'latest' | 'all') =>
    deployOffersAt(engine, inputsOf(this.runner.timeline.current.inputs), scope),
  );
  readonly canWrite = this.afterSeek(canWriteAt);
  readonly readFile = this.afterSeek(readFileAt);
  readonly exceptionIn = this.afterSeek(exceptionAt);

  async preview(at: number): Promise<ClusterPreview | undefined> {
    const views = this.runner.keptViewsAt(at);
    return views && at - views.now <= maxFrameLag ? clusterPreviewOf(views) : undefined;
  }

  async diff(manifest: string): Promise<DiffView> {
    const engine = await this.runner.loadedEngine();
    if (engine === undefined) return { objects: [] };
    const { inputs } = this.runner.timeline.current;
    return diffIn(await this.runner.replayer.spareEngineAt(engine.now), inputs, manifest);
  }

  async explainRequest(request: VisitorRequest): Promise<RequestExplanation | undefined> {
    const engine = await this.runner.loadedEngine();
    if (engine === undefined || request.endedAt > this.runner.timeline.current.until)
      return undefined;
    const isThere = engine.now === request.endedAt;
    return explainRequest(
      isThere ? engine : await this.runner.replayer.spareEngineAt(request.endedAt),
      request,
    );
  }

  async refusedIn(line: string): Promise<string | undefined> {
    return (await this.runner.loadedEngine())?.lesson?.forbiddenCommandIn(line);
  }

  async incidentReport(): Promise<IncidentReport | undefined> {
    const engine = await this.runner.loadedEngine();
    const isGivenUp = engine?.lesson?.view.isGivenUp === true;
    return engine?.observer.incident?.report(engine.now, isGivenUp);
  }

  async schema(knownRelease?: string): Promise<EditorSchema | undefined> {
    return changedEditorSchema(
      this.runner.environment.descriptions(),
      releaseAt(await this.runner.loadedEngine()),
      knownRelease,
    );
  }

  async yamlProblems(text: string, mayBePatch: boolean): Promise<readonly YamlProblem[]> {
    const { engine } = this.runner.host;
    return findYamlProblems(text, mayBePatch, engine && releaseAt(engine));
  }

  async replayProgress(): Promise<ReplayProgress | undefined> {
    const { progress } = this.runner.seeking;
    const runaway = progress && this.runner.timeline.runaways.latestAt(progress.now);
    return runaway ? { ...progress, runaway } : progress;
  }

  async stats(): Promise<Readonly<Record<string, number>>> {
    await this.runner.host.advancing;
    const { engine } = this.runner.host;
    const { lastDuration: seekMs, checkpoints: kept } = this.runner.replayer;
    const prepared = Number(this.runner.prepared?.isBusy === false);
    return { now: engine?.now ?? 0, ...engine?.stats, prepared, checkpoints: kept.count, seekMs };
  }

  /** Returns a method that waits for any seek, and passes the engine and its arguments to `query`. */
  private afterSeek<Args extends unknown[], Result>(
    query: (engine: Engine | undefined, ...args: Args) => Result | Promise<Result>,
  ): (...args: Args) => Promise<Result> {
    return async (...args) => query(await this.runner.loadedEngine(), ...args);
  }

  /** Like `afterSeek`, but the method returns undefined while no session is open. */
  private withEngine<Args extends unknown[], Result>(
    query: (engine: Engine, ...args: Args) => Result | Promise<Result>,
  ): (...args: Args) => Promise<Result | undefined> {
    return this.afterSeek((engine, ...args: Args) => engine && query(engine, ...args));
  }
}
