/**
 * Runs the instructions of one stage, and keeps their layers in the cache. A layer's key is made of
 * the layer below it, its instruction, and the files or variables that the instruction reads.
 *
 * Simplified (Docker): A package that `RUN` installs adds only a few bytes to its layer, because
 * the simulated programs have no contents.
 */
import { type Files, normalizePath } from '../../../host/files/files.ts';
import { sleep } from '../../../host/processes/program.ts';
import {
  baseOf,
  type BuiltImage,
  builtImageOf,
  createLayer,
  historyOf,
  type ImageConfig,
  type ImageStep,
  type LayerChanges,
  runnableImage,
} from '../../../host/runtime/built-image.ts';
import { createRootFiles } from '../../../host/runtime/container.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { blobDigestOf } from '../../../host/runtime/layer.ts';
import { standInBuildOf } from '../../../host/runtime/stand-in-labels.ts';
import { summarize } from '../../../host/runtime/stand-in/run.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { assumeAccounts } from './assumed-accounts.ts';
import { BuildError, notSimulated } from './build-error.ts';
import type { BuildSession, PreparedStep, StepScope } from './build-session.ts';
import { configure } from './configure.ts';
import { prepareCopy } from './copy-step.ts';
import { makeDirectories, parseOwnership } from './copy.ts';
import { expand, type ExpansionMode, type Variables } from './expand.ts';
import type { FileSource } from './file-source.ts';
import { type Instruction, unsimulatedFeatureOf } from './instructions.ts';
import { recordWrites } from './layer-changes.ts';
import type { StepOutcome } from './output.ts';
import { prepareRun } from './run-step.ts';
import { skippedComment } from './skipped-steps.ts';

/** The time that a step takes besides its own work. */
const commitMs = 30;

/** Whether an image lacks files that the real one has: it is a stand-in, or its build has skipped steps. */
export const isIncompleteImage = (image: Image): boolean =>
  image.standInFor !== undefined || standInBuildOf(image) !== undefined;

export class StageBuilder implements StepScope {
  readonly session: BuildSession;
  /** The stage's own `ARG` values, and those of the stage that it starts from. */
  readonly args: Map<string, string>;
  /** This build's steps, each with its instruction and whether it came from the cache. */
  readonly outcomes: Map<ImageStep, { readonly text: string; readonly isCached: boolean }>;
  readonly instructions: readonly Instruction[];
  readonly limits: Set<string>;
  readonly missingFolders: Set<string>;
  /** The skipped instructions that the image's history has, each as one line. */
  readonly skippedLines: string[];
  isIncomplete: boolean;
  private readonly base: Image | undefined;
  private built: BuiltImage;
  private runnable: Image | undefined;
  private key: string;
  private hasOwnCommand = false;

  /** @param from an earlier stage, an image, or undefined for `scratch`. */
  constructor(
    session: BuildSession,
    from: StageBuilder | Image | undefined,
    instructions: readonly Instruction[],
  ) {
    const parent = from instanceof StageBuilder ? from : undefined;
    const image = from instanceof StageBuilder ? from.image : from;
    this.session = session;
    this.args = new Map(parent?.args);
    this.outcomes = new Map(parent?.outcomes);
    this.instructions = instructions;
    this.limits = new Set(parent?.limits);
    this.missingFolders = new Set(parent?.missingFolders);
    this.skippedLines = [
      ...(parent?.skippedLines ?? (image && standInBuildOf(image)?.skippedSteps) ?? []),
    ];
    this.isIncomplete = parent?.isIncomplete ?? (image !== undefined && isIncompleteImage(image));
    this.base = baseOf(image);
    this.built = builtImageOf(image);
    this.key = parent?.key ?? image?.digest ?? 'scratch';
  }

  get config(): ImageConfig {
    return this.built.config;
  }

  /** The image after the instructions so far. */
  get image(): Image {
    return (this.runnable ??= runnableImage(this.built, this.base, '<none>', '<none>'));
  }

  /** `ENV` takes precedence over an `ARG` of the same name. */
  get variables(): Variables {
    return new Map([...this.args, ...Object.entries(this.config.env)]);
  }

  expand(text: string, mode?: ExpansionMode): string {
    return expand(text, this.variables, this.session.escape, mode);
  }

  createFiles(): Files {
    return createRootFiles(this.image, () => this.session.process.site.clock);
  }

  /** Adds the labels of `--label`. */
  addLabels(labels: ImageConfig['labels']): void {
    const pairs = Object.entries(labels).map((pair) => pair.join('='));
    if (pairs.length === 0) return;
    this.setConfig({ labels: { ...this.config.labels, ...labels } });
    this.addUntimed(`LABEL ${pairs.join(' ')}`, '');
  }

  /** BuildKit dates such a step like the one before it, so the same build gives the same id. */
  private addUntimed(createdBy: string, comment: string, changes?: LayerChanges): void {
    const last = this.built.steps.at(-1) ?? historyOf(this.base).at(-1);
    this.add({
      createdBy,
      comment,
      createdAt: last?.createdAt ?? 0,
      ...(changes && { layer: createLayer(changes) }),
    });
  }

  /** Adds the user and the group that an instruction names, if the real build may have them. */
  private addMissingAccounts({ keyword, rest, options }: Instruction): void {
    const written = keyword === 'USER' ? rest : options.get('chown')?.[0];
    if (written === undefined || !this.isIncomplete) return;
    const [files, ownership] = [this.createFiles(), this.expand(written)];
    const steps = [...this.session.skipped.texts].map((text) =>
      text.replaceAll(/\$\{?(\w+)\}?/g, (_, name: string) => this.variables.get(name) ?? ''),
    );
    const changes = recordWrites(files, () => assumeAccounts(files, ownership, steps));
    if (Object.keys(changes.entries).length > 0)
      this.addUntimed(`# the account ${ownership}`, 'assumed by Kubarium', changes);
  }

  private setConfig(fields: Partial<ImageConfig>): void {
    this.built = { ...this.built, config: { ...this.config, ...fields } };
    this.runnable = undefined;
  }

  /**
   * Runs an instruction.
   * @param source where `COPY` and `ADD` read.
   */
  *execute(instruction: Instruction, source: FileSource): Coroutine<StepOutcome> {
    const { process, host, ignoresCache, skipped } = this.session;
    this.isIncomplete ||= source.isIncomplete;
    for (const limit of source.limits) this.limits.add(limit);
    this.addMissingAccounts(instruction);
    const { shown, inputs, change } = this.prepareOrSkip(instruction, source);
    const createdBy = host.isPodman ? podmanHistoryOf(shown) : shown + suffixOf(instruction);
    const comment = host.isPodman ? '' : 'buildkit.dockerfile.v0';
    const now = (): number => Math.floor(process.site.clock);
    if (change === undefined && !host.isPodman) {
      this.addUntimed(createdBy, comment);
      return 'done';
    }
    const key = blobDigestOf(JSON.stringify([this.key, shown, inputs]));
    const cached = ignoresCache ? undefined : host.cache.steps.get(key);
    const found = cached?.comment === skippedComment && !skipped.isAllowed ? undefined : cached;
    let step = found;
    if (step === undefined) {
      const changes = change === undefined ? undefined : yield* change();
      yield* sleep(commitMs);
      step = {
        createdBy,
        comment: changes?.isSkipped ? skippedComment : comment,
        createdAt: now(),
        ...(changes && { layer: createLayer(changes) }),
      };
      host.cache.steps.set(key, step);
      host.cache.limits.set(step, changes?.limits ?? []);
    }
    for (const limit of host.cache.limits.get(step) ?? []) this.limits.add(limit);
    // A step that ran again has a new time, so all later steps run again too.
    this.key = `${key} ${step.createdAt}`;
    this.outcomes.set(step, { text: instruction.text, isCached: found !== undefined });
    this.add(step);
    if (step.comment !== skippedComment) return found === undefined ? 'done' : 'cached';
    skipped.texts.add(instruction.text);
    this.skippedLines.push(summarize([instruction.text]));
    this.isIncomplete = true;
    return 'skipped';
  }

  /** Prepares an instruction. One that needs a feature that Kubarium lacks does nothing in a stand-in. */
  private prepareOrSkip(instruction: Instruction, source: FileSource): PreparedStep {
    const { skipped } = this.session;
    try {
      return this.prepare(instruction, source);
    } catch (problem) {
      if (!(problem instanceof BuildError && problem.details.isNotSimulated && skipped.isAllowed))
        throw problem;
      skipped.readsContext = true;
      return {
        shown: instruction.text,
        *change() {
          return { entries: {}, deleted: [], isSkipped: true };
        },
      };
    }
  }

  private add(step: ImageStep): void {
    this.built = { ...this.built, steps: [...this.built.steps, step] };
    this.runnable = undefined;
  }

  private prepare(instruction: Instruction, source: FileSource): PreparedStep {
    const { keyword } = instruction;
    const feature = unsimulatedFeatureOf(instruction);
    if (feature !== undefined) throw notSimulated(feature);
    if (keyword === 'RUN') return prepareRun(instruction, this);
    if (keyword === 'COPY' || keyword === 'ADD') return prepareCopy(instruction, this, source);
    if (keyword === 'WORKDIR') return this.prepareWorkdir(this.expand(instruction.rest));
    if (keyword === 'ARG') return { shown: `ARG ${this.declare(instruction)}` };
    const expandWord = (word: string): string => this.expand(word);
    const { fields, shown } = configure(instruction, this.config, expandWord, this.hasOwnCommand);
    this.hasOwnCommand ||= keyword === 'CMD';
    this.setConfig(fields);
    return { shown: `${keyword} ${shown}` };
  }

  /** Declares the variables of an `ARG`. Returns them as the history shows them. */
  private declare({ pairs }: Instruction): string {
    const { buildArgs, globalArgs } = this.session;
    const declared = pairs.map(([name, written]) => {
      const value =
        buildArgs.get(name) ??
        (written === undefined ? globalArgs.get(name) : this.expand(written));
      if (value !== undefined) this.args.set(name, value);
      return value === undefined ? name : `${name}=${value}`;
    });
    return declared.join(' ');
  }

  private prepareWorkdir(written: string): PreparedStep {
    const workingDir = normalizePath(written, this.config.workingDir);
    const { user } = this.config;
    this.setConfig({ workingDir });
    const create = (): LayerChanges => {
      const files = this.createFiles();
      const ownership = user === '' ? undefined : parseOwnership(files, user);
      return recordWrites(files, () => makeDirectories(files, workingDir, ownership));
    };
    return {
      shown: `WORKDIR ${workingDir}`,
      inputs: user,
      *change() {
        return create();
      },
    };
  }
}

const suffixOf = ({ keyword }: Instruction): string =>
  /^(RUN|COPY|ADD)$/.test(keyword) ? ' # buildkit' : '';

const podmanHistoryOf = (shown: string): string =>
  shown.startsWith('RUN ') ? shown.slice('RUN '.length) : `/bin/sh -c #(nop) ${shown}`;
