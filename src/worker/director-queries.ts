/** The director's read-only queries. `Director` in protocol.ts describes them. */
import { inputsOf } from '../session/timeline-entry.ts';
import type { EditorSchema } from '../views/queries/editor-schema.ts';
import type { YamlProblem } from '../views/yaml/problem.ts';
import type { VisitorRequest } from '../lib/traffic/visitors.ts';
import type { Engine } from './engine.ts';
import { clusterPreviewOf } from './kept-views/cluster-preview.ts';
import type {
  DiffView,
  ClusterPreview,
  IncidentReport,
  RequestExplanation,
  ReplayProgress,
} from './protocol.ts';
import { maxFrameLag, type SessionRunner } from './session-runner.ts';

type Queries = typeof import('./queries.ts');

export class DirectorQueries {
  protected readonly runner: SessionRunner;
  private loading: Promise<Queries> | undefined;

  constructor(runner: SessionRunner) {
    this.runner = runner;
  }

  readonly inspect = this.withEngine((queries) => queries.inspect);
  readonly podUsage = this.withEngine((queries) => queries.podUsage);
  readonly imageCard = this.withEngine((queries) => queries.imageCardOf);
  readonly descriptionsFile = this.withEngine((queries) => queries.descriptionsFileText);
  readonly cpuShortages = this.withEngine((queries) => queries.cpuShortages);
  readonly picture = this.withEngine((queries) => queries.queryPicture);
  readonly diagram = this.withEngine((queries) => queries.queryDiagram);
  readonly diagnose = this.withEngine((queries) => queries.diagnose);
  readonly diagnoseAddress = this.withEngine((queries) => queries.diagnoseAddress);
  readonly help = this.withEngine((queries) => queries.helpMessage);
  readonly complete = this.afterSeek((queries) => queries.completeAt);
  readonly files = this.afterSeek((queries) => queries.filesAt);
  readonly homeFiles = this.afterSeek(
    (queries) => (engine) =>
      engine
        ? queries.homeFilesWithPending(engine, inputsOf(this.runner.timeline.current.inputs))
        : [],
  );
  readonly deployOffers = this.withEngine(
    (queries) => (engine, scope: 'latest' | 'all') =>
      queries.deployOffersAt(engine, inputsOf(this.runner.timeline.current.inputs), scope),
  );
  readonly canWrite = this.afterSeek((queries) => queries.canWriteAt);
  readonly readFile = this.afterSeek((queries) => queries.readFileAt);
  readonly exceptionIn = this.afterSeek((queries) => queries.exceptionAt);

  async preview(at: number): Promise<ClusterPreview | undefined> {
    const views = this.runner.keptViewsAt(at);
    return views && at - views.now <= maxFrameLag ? clusterPreviewOf(views) : undefined;
  }

  async diff(manifest: string): Promise<DiffView> {
    const { diffIn } = await this.loadQueries();
    const engine = await this.runner.loadedEngine();
    if (engine === undefined) return { objects: [] };
    const { inputs } = this.runner.timeline.current;
    return diffIn(await this.runner.replayer.spareEngineAt(engine.now), inputs, manifest);
  }

  async explainRequest(request: VisitorRequest): Promise<RequestExplanation | undefined> {
    const { explainRequest } = await this.loadQueries();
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
    const { changedEditorSchema, releaseAt } = await this.loadQueries();
    return changedEditorSchema(
      this.runner.environment.descriptions(),
      releaseAt(await this.runner.loadedEngine()),
      knownRelease,
    );
  }

  async yamlProblems(text: string, mayBePatch: boolean): Promise<readonly YamlProblem[]> {
    const { findYamlProblems, releaseAt } = await this.loadQueries();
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

  private loadQueries(): Promise<Queries> {
    const { extrasLoaded } = this.runner.environment;
    return (this.loading ??= Promise.resolve(extrasLoaded).then(() => import('./queries.ts')));
  }

  /** Returns a method that waits for any seek, and passes the engine and its arguments to a query. */
  private afterSeek<Args extends unknown[], Result>(
    select: (
      queries: Queries,
    ) => (engine: Engine | undefined, ...args: Args) => Result | Promise<Result>,
  ): (...args: Args) => Promise<Result> {
    return async (...args) => {
      const query = select(await this.loadQueries());
      return query(await this.runner.loadedEngine(), ...args);
    };
  }

  /** Like `afterSeek`, but the method returns undefined while no session is open. */
  private withEngine<Args extends unknown[], Result>(
    select: (queries: Queries) => (engine: Engine, ...args: Args) => Result | Promise<Result>,
  ): (...args: Args) => Promise<Result | undefined> {
    return this.afterSeek(
      (queries) =>
        (engine, ...args: Args) =>
          engine && select(queries)(engine, ...args),
    );
  }
}
