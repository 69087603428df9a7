/** One build, from reading the Dockerfile to naming the image. */
import { Files, type Process, sleep } from '../../../host/index.ts';
import { publishLocalNames } from '../../../host/runtime/classify-image.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { familiarName } from '../../../host/runtime/reference.ts';
import { standInBuildOf } from '../../../host/runtime/stand-in-labels.ts';
import { allowsStandInBuild } from '../../../host/runtime/stand-ins.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { readInput } from '../../../shell/command.ts';
import { BuildError, formatExcerpt } from './build-error.ts';
import type { BuildHost } from './build-session.ts';
import { Builder } from './builder.ts';
import { formatTransferSize } from './buildkit-output.ts';
import type { Variables } from './expand.ts';
import { FileSource } from './file-source.ts';
import { decodeBuildFile, findDockerfile, missingDockerfile, readIgnoreFile } from './inputs.ts';
import { parseDockerfile } from './instructions.ts';
import { lintDockerfile } from './lint.ts';
import type { BuildOutput } from './output.ts';
import { parseIgnoreFile } from './patterns.ts';
import { type Origin, planBuild } from './plan.ts';
import { reportBuild } from './report.ts';
import { SkippedSteps } from './skipped-steps.ts';
import { addAllSources, fingerprintSources, removeHiddenFolders } from './source-fingerprint.ts';
import type { StageBuilder } from './stage-builder.ts';
import { standInImageOf } from './stand-in-image.ts';
import { findUnrunnableProgram } from './unrunnable-program.ts';
import { formatNote, type Note } from '../../../lib/notes/format.ts';

/** The name that a stand-in has if the build gives it none. */
const unnamed = 'docker.io/library/unnamed:latest';

export interface BuildOptions {
  /** The absolute path of the context. Undefined for an empty one. */
  readonly context: string | undefined;
  /** The value of `-f`. `-` is standard input. */
  readonly file: string | undefined;
  /** The full references to give to the image. */
  readonly names: readonly string[];
  readonly target: string | undefined;
  readonly buildArgs: Variables;
  readonly labels: Readonly<Record<string, string>>;
  readonly ignoresCache: boolean;
}

export class BuildRun {
  private readonly process: Process;
  private readonly host: BuildHost;
  private readonly output: BuildOutput;
  private readonly options: BuildOptions;
  private readonly notes = new Set<string>();
  private name = 'Dockerfile';
  private text = '';
  private warnings: readonly string[] = [];
  /** The program that keeps the new image from running here. */
  private unrunnable: string | undefined;

  constructor(process: Process, host: BuildHost, output: BuildOutput, options: BuildOptions) {
    this.process = process;
    this.host = host;
    this.output = output;
    this.options = options;
  }

  /** Builds and stores the image. Returns it, or the exit code after an error. */
  *run(): Coroutine<Image | number> {
    const { process, output, options } = this;
    try {
      const image = yield* this.build();
      output.succeed({ id: image.digest, names: options.names, warnings: this.warnings });
      this.printNotes(image);
      return image;
    } catch (problem) {
      if (!(problem instanceof BuildError)) throw problem;
      const { range, details } = problem;
      const excerpt = range === undefined ? '' : formatExcerpt(this.name, this.text, range);
      const code = output.fail(problem, excerpt, this.warnings);
      if (details.note !== undefined)
        process.printError(`\nkubarium: ${details.note.replace(/^kubarium: /, '')}\n`);
      if (details.isNotSimulated && !allowsStandInBuild(process.machine, options.names)) {
        process.printError('\n');
        this.printNote('buildOffer');
      }
      return code;
    }
  }

  private printNote(...note: Note): void {
    this.process.printError(`kubarium: ${formatNote(...note)}\n`);
  }

  /** Says how the new image differs from the real one. */
  private printNotes(image: Image): void {
    const { unrunnable: program } = this;
    const build = standInBuildOf(image);
    if (build === undefined) {
      for (const message of this.notes) this.printNote('buildLimit', { message });
      if (program !== undefined) this.printNote('buildUnrunnable', { program });
      return;
    }
    const values = { image: build.builtAs, sources: build.fingerprint };
    this.printNote(image.standInFor === undefined ? 'builtPlaceholder' : 'builtStandIn', values);
    for (const step of build.skippedSteps) this.process.printError(`  ${step}\n`);
  }

  /** Returns the target's image, or its stand-in if the build has skipped a step or its program cannot run. */
  private finish(target: StageBuilder, dockerfile: string): Image {
    const { process, host, name: fileName } = this;
    const { context, buildArgs, names } = this.options;
    const { image, session } = target;
    const { skipped, sources } = session;
    if (skipped.texts.size === 0) {
      this.unrunnable = findUnrunnableProgram(target);
      if (this.unrunnable === undefined || !skipped.isAllowed) return image;
      const start = target.instructions.findLast(({ keyword }) =>
        /^(CMD|ENTRYPOINT)$/.test(keyword),
      );
      skipped.texts.add(start?.text ?? `CMD ${JSON.stringify(image.command)}`);
    }
    if (skipped.readsContext && context !== undefined)
      addAllSources(sources, process.files, context);
    if (context === process.env['HOME']) removeHiddenFolders(sources);
    sources.set(fileName, this.text);
    for (const [name, value] of buildArgs) sources.set(`--build-arg ${name}`, value);
    const history = host.cache.sources.get(dockerfile) ?? { last: undefined, changes: new Map() };
    host.cache.sources.set(dockerfile, history);
    const [name = unnamed] = names;
    const build = {
      builtAs: familiarName(name),
      ...fingerprintSources(sources, history),
      skippedSteps: skipped.lines,
    };
    return standInImageOf(target, build, name);
  }

  /** Reads the Dockerfile, and returns its path. */
  private *readDockerfile(): Coroutine<string> {
    const { process, output, host } = this;
    const { context = '/', file } = this.options;
    const path = file === '-' ? '' : findDockerfile(process, context, file, host.isPodman);
    const raw = file === '-' ? yield* readInput(process) : process.files.read(path);
    this.name = path.slice(path.lastIndexOf('/') + 1) || this.name;
    output.beginTask?.(`[internal] load build definition from ${this.name}`);
    yield* sleep(20);
    output.addStatus?.(`transferring dockerfile: ${transferSizeOf(raw ?? '')}`);
    output.endTask?.('done');
    if (raw === undefined) throw missingDockerfile(process, path, context);
    this.text = decodeBuildFile(this.name, raw);
    return path;
  }

  private openContext(dockerfile: string): FileSource {
    const { process, output, host } = this;
    const { context } = this.options;
    if (context === undefined) return new FileSource(new Files());
    const ignored = readIgnoreFile(process, context, dockerfile || `${context}/`, host.isPodman);
    output.beginTask?.('[internal] load .dockerignore');
    output.addStatus?.(`transferring context: ${transferSizeOf(ignored)}`);
    output.endTask?.('done');
    return new FileSource(process.files, context, parseIgnoreFile(ignored));
  }

  private *build(): Coroutine<Image> {
    const { process, host, output, notes } = this;
    const { buildArgs, ignoresCache, labels, names, target } = this.options;
    const path = yield* this.readDockerfile();
    const dockerfile = parseDockerfile(this.text);
    const { escape, directives } = dockerfile;
    const syntax = directives.get('syntax') ?? 'docker/dockerfile';
    if (!/^(docker\.io\/)?docker\/dockerfile([:@]|$)/.test(syntax))
      throw new BuildError(`Kubarium does not simulate the frontend ${syntax}`);
    if (!host.isPodman) this.warnings = lintDockerfile(dockerfile);
    const plan = planBuild(dockerfile, buildArgs, target);
    const { globalArgs } = plan;
    const skipped = new SkippedSteps(allowsStandInBuild(process.machine, names));
    const session = {
      process,
      host,
      output,
      escape,
      ignoresCache,
      buildArgs,
      globalArgs,
      notes,
      skipped,
      sources: new Map<string, string>(),
    };
    const builder = new Builder(session, dockerfile, plan);
    if (!host.isPodman) yield* builder.loadMetadata();
    const result = yield* builder.build(this.openContext(path), labels);
    const image = this.finish(result, path);
    output.beginTask?.('exporting to image');
    yield* sleep(60);
    host.store(image, names);
    publishLocalNames(process.machine, names);
    output.addStatus?.('exporting layers');
    output.addStatus?.(`writing image ${image.digest}`);
    for (const name of names) output.addStatus?.(`naming to ${name.replace(/:latest$/, '')}`);
    output.endTask?.('done');
    let base: Origin = plan.stages.at(-1);
    while (typeof base === 'object') base = plan.origins.get(base.from);
    reportBuild(result, image, base ?? '', names);
    return image;
  }
}

/** Returns the size that BuildKit reports for one file, which includes its name and attributes. */
const transferSizeOf = (text: string): string =>
  formatTransferSize(text === '' ? 2 : byteLength(text) + 37);
