/** Builds the stages of a Dockerfile in order, and names each task as BuildKit does. */
import { executable } from '../../../host/files/executable.ts';
import { Files } from '../../../host/files/files.ts';
import { fileSize } from '../../../host/files/large-files.ts';
import { createRootFiles } from '../../../host/runtime/container.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { normalizeReference } from '../../../host/runtime/reference.ts';
import { standInBuildOf } from '../../../host/runtime/stand-in-labels.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { BuildError } from './build-error.ts';
import type { BaseImage, BuildSession } from './build-session.ts';
import { formatTransferSize } from './buildkit-output.ts';
import { sourcePathsOf } from './copy-step.ts';
import { expand } from './expand.ts';
import { FileSource } from './file-source.ts';
import type { Dockerfile, Instruction, Stage } from './instructions.ts';
import { type BuildPlan, type Origin, stageNameOf } from './plan.ts';
import { isIncompleteImage, StageBuilder } from './stage-builder.ts';

const isCounted = ({ keyword }: Instruction): boolean => /^(RUN|COPY|ADD|WORKDIR)$/.test(keyword);

const readsContext = (instruction: Instruction): boolean =>
  /^(COPY|ADD)$/.test(instruction.keyword) &&
  !instruction.options.has('from') &&
  sourcePathsOf(instruction).length > 0;

/** Runs `work`, and gives its BuildError the lines of an instruction. */
function* during<Result>(instruction: Instruction, work: Coroutine<Result>): Coroutine<Result> {
  try {
    return yield* work;
  } catch (problem) {
    if (problem instanceof BuildError) problem.range ??= instruction;
    throw problem;
  }
}

export class Builder {
  private readonly session: BuildSession;
  private readonly dockerfile: Dockerfile;
  private readonly plan: BuildPlan;
  private readonly bases = new Map<string, BaseImage>();
  private readonly fetched = new Map<string, Image>();
  private readonly builders = new Map<Stage, StageBuilder>();
  private isContextLoaded = false;

  constructor(session: BuildSession, dockerfile: Dockerfile, plan: BuildPlan) {
    this.session = session;
    this.dockerfile = dockerfile;
    this.plan = plan;
  }

  /** Looks up all images before the first step, as BuildKit does. */
  *loadMetadata(): Coroutine {
    for (const [instruction, origin] of this.plan.origins)
      if (typeof origin === 'string') yield* during(instruction, this.resolve(origin));
  }

  private *resolve(name: string): Coroutine<BaseImage> {
    const { host, output, skipped } = this.session;
    const reference = normalizeReference(name) ?? name;
    const known = this.bases.get(reference);
    if (known !== undefined) return known;
    output.beginTask?.(`[internal] load metadata for ${reference}`);
    const base = yield* host.resolve(name, skipped.isAllowed);
    output.endTask?.('done');
    this.bases.set(reference, base);
    return base;
  }

  /** Returns a finished stage, or an image with its layers. */
  private *fetch(origin: Origin, prefix: string): Coroutine<StageBuilder | Image | undefined> {
    if (typeof origin !== 'string') return origin && this.builders.get(origin);
    const { output, skipped } = this.session;
    const base = yield* this.resolve(origin);
    if (this.fetched.has(base.name)) return this.fetched.get(base.name);
    output.beginTask?.(`${prefix}FROM ${base.name}`);
    const image = yield* base.fetch(output);
    this.fetched.set(base.name, image);
    const isMissing = image.standInFor !== undefined && image.built === undefined;
    const steps = isMissing ? [`FROM ${origin}`] : standInBuildOf(image)?.skippedSteps;
    for (const step of steps ?? []) skipped.texts.add(step);
    skipped.isAllowed ||= steps !== undefined;
    output.endTask?.(isMissing ? 'skipped' : 'done');
    return image;
  }

  /** Builds the stages, and returns the target. */
  *build(context: FileSource, labels: Readonly<Record<string, string>>): Coroutine<StageBuilder> {
    let last: StageBuilder | undefined;
    for (const stage of this.plan.stages) {
      last = yield* this.buildStage(stage, context);
      this.builders.set(stage, last);
    }
    last?.addLabels(labels);
    return last as StageBuilder;
  }

  private *buildStage(stage: Stage, context: FileSource): Coroutine<StageBuilder> {
    const { output, globalArgs, escape } = this.session;
    const { origins } = this.plan;
    const { stages } = this.dockerfile;
    const origin = origins.get(stage.from);
    const first = Number(typeof origin === 'string');
    const total = String(first + stage.instructions.filter(isCounted).length);
    // An image in COPY --from counts as a stage.
    const name = stages.length > 1 || origins.size > 1 ? `${stageNameOf(stage)} ` : '';
    const prefix = (count: number) => `[${name}${String(count).padStart(total.length)}/${total}] `;
    const steps = stage.instructions.length + 1;
    const position = { stage: stage.index + 1, stages: stages.length, steps };
    const isTarget = stage === this.plan.stages.at(-1);

    const from = expand(stage.from.text, globalArgs, escape, 'display');
    output.beginInstruction?.(from, { ...position, step: 1, isLast: isTarget && steps === 1 });
    const base = yield* during(stage.from, this.fetch(origin, prefix(1)));
    const builder = new StageBuilder(this.session, base, stage.instructions);
    output.endInstruction?.(() => builder.image.digest, 'done');
    let count = first;
    for (const [i, instruction] of stage.instructions.entries()) {
      const isLast = isTarget && i + 2 === steps;
      output.beginInstruction?.(instruction.text, { ...position, step: i + 2, isLast });
      const source = yield* during(instruction, this.sourceFor(instruction, context));
      if (readsContext(instruction)) this.loadContext(context, builder);
      const isTask = isCounted(instruction);
      if (isTask) output.beginTask?.(prefix((count += 1)) + taskNameOf(instruction, builder));
      const outcome = yield* during(instruction, builder.execute(instruction, source));
      if (isTask) output.endTask?.(outcome);
      output.endInstruction?.(() => builder.image.digest, outcome);
    }
    return builder;
  }

  private *sourceFor(instruction: Instruction, context: FileSource): Coroutine<FileSource> {
    if (!this.plan.origins.has(instruction)) return context;
    const from = yield* this.fetch(this.plan.origins.get(instruction), '');
    if (from === undefined) return new FileSource(new Files());
    const image = from instanceof StageBuilder ? from.image : from;
    // An image's own programs have no file, but a Dockerfile may copy them.
    const programs = Object.entries(image.programs).map(([at, { name }]) => [at, executable(name)]);
    const files = { ...(Object.fromEntries(programs) as Image['files']), ...image.files };
    const source = new FileSource(
      createRootFiles(Object.create(image, { files: { value: files } }) as Image, () => 0),
    );
    source.isIncomplete =
      from instanceof StageBuilder ? from.isIncomplete : isIncompleteImage(image);
    if (from instanceof StageBuilder) source.limits = from.limits;
    return source;
  }

  /** Shows the size of the files that the build reads from its context. */
  private loadContext(context: FileSource, builder: StageBuilder): void {
    const { output } = this.session;
    if (this.isContextLoaded || output.beginTask === undefined) return;
    this.isContextLoaded = true;
    const sizes = new Map<string, number>();
    const copies = this.plan.stages.flatMap(({ instructions }) =>
      instructions.filter(readsContext),
    );
    for (const word of new Set(copies.flatMap(sourcePathsOf))) {
      try {
        for (const { path, entries } of context.read([builder.expand(word)])) {
          for (const [below, entry] of entries)
            sizes.set(
              `${path}${below}`.replace('//', '/'),
              entry.type === 'file' ? fileSize(entry.text) : 0,
            );
        }
      } catch (problem) {
        // The instruction reports it when it runs.
        if (!(problem instanceof BuildError)) throw problem;
      }
    }
    const bytes = [...sizes].reduce((sum, [path, size]) => sum + size + path.length + 26, 2);
    output.beginTask('[internal] load build context');
    output.addStatus?.(`transferring context: ${formatTransferSize(bytes)}`);
    output.endTask?.('done');
  }
}

function taskNameOf(
  { keyword, word, text, heredocs, args }: Instruction,
  builder: StageBuilder,
): string {
  const name = builder.expand(keyword + text.slice(word.length), 'display');
  const lines = heredocs[0]?.content.trim().split('\n');
  if (keyword !== 'RUN' || lines === undefined || !/^<<-? ?\S+$/.test(args[0] ?? '')) return name;
  return `${name} (${lines[0]}${lines.length > 1 ? '...' : ''})`;
}
