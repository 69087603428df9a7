/**
 * Runs the instructions of one stage, and keeps their layers in the cache. A layer's key is made of
 * the layer below it, its instruction, and the files or variables that the instruction reads.
 *
 * Simplified (Docker): A package that `RUN` installs adds only a few bytes to its layer, because
 * the simulated programs have no contents.
 */
import { type Files, normalizePath } from '../../../host/files.ts';
import { sleep } from '../../../host/program.ts';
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
import type { Coroutine } from '../../../kernel/index.ts';
import type { BuildSession, PreparedStep, StepScope } from './build-session.ts';
import { configure } from './configure.ts';
import { prepareCopy } from './copy-step.ts';
import { makeDirectories, parseOwnership } from './copy.ts';
import { expand, type ExpansionMode, type Variables } from './expand.ts';
import type { FileSource } from './file-source.ts';
import type { Instruction } from './instructions.ts';
import { recordWrites } from './layer-changes.ts';
import { prepareRun } from './run-step.ts';

/** The time that a step takes besides its own work. */
const commitMs = 30;

export class StageBuilder implements StepScope {
  readonly session: BuildSession;
  /** The stage's own `ARG` values, and those of the stage that it starts from. */
  readonly args: Map<string, string>;
  /** This build's steps, each with its instruction and whether it came from the cache. */
  readonly outcomes: Map<ImageStep, { readonly text: string; readonly isCached: boolean }>;
  private readonly base: Image | undefined;
  private built: BuiltImage;
  private runnable: Image | undefined;
  private key: string;
  private hasOwnCommand = false;

  /** @param from an earlier stage, an image, or undefined for `scratch`. */
  constructor(session: BuildSession, from: StageBuilder | Image | undefined) {
    const parent = from instanceof StageBuilder ? from : undefined;
    const image = from instanceof StageBuilder ? from.image : from;
    this.session = session;
    this.args = new Map(parent?.args);
    this.outcomes = new Map(parent?.outcomes);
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
    this.addWithoutLayer(`LABEL ${pairs.join(' ')}`, '');
  }

  /** BuildKit dates such a step like the one before it, so the same build gives the same id. */
  private addWithoutLayer(createdBy: string, comment: string): void {
    const last = this.built.steps.at(-1) ?? historyOf(this.base).at(-1);
    this.add({ createdBy, comment, createdAt: last?.createdAt ?? 0 });
  }

  private setConfig(fields: Partial<ImageConfig>): void {
    this.built = { ...this.built, config: { ...this.config, ...fields } };
    this.runnable = undefined;
  }

  /**
   * Runs an instruction. Returns whether its result came from the cache.
   * @param source where `COPY` and `ADD` read.
   */
  *execute(instruction: Instruction, source: FileSource): Coroutine<boolean> {
    const { process, host, ignoresCache } = this.session;
    const { shown, inputs, change } = this.prepare(instruction, source);
    const createdBy = host.isPodman ? podmanHistoryOf(shown) : shown + suffixOf(instruction);
    const comment = host.isPodman ? '' : 'buildkit.dockerfile.v0';
    const now = (): number => Math.floor(process.site.clock);
    if (change === undefined && !host.isPodman) {
      this.addWithoutLayer(createdBy, comment);
      return false;
    }
    const key = blobDigestOf(JSON.stringify([this.key, shown, inputs]));
    const found = ignoresCache ? undefined : host.cache.steps.get(key);
    let step = found;
    if (step === undefined) {
      const changes = change === undefined ? undefined : yield* change();
      yield* sleep(commitMs);
      step = {
        createdBy,
        comment,
        createdAt: now(),
        ...(changes && { layer: createLayer(changes) }),
      };
      host.cache.steps.set(key, step);
    }
    // A step that ran again has a new time, so all later steps run again too.
    this.key = `${key} ${step.createdAt}`;
    this.outcomes.set(step, { text: instruction.text, isCached: found !== undefined });
    this.add(step);
    return found !== undefined;
  }

  private add(step: ImageStep): void {
    this.built = { ...this.built, steps: [...this.built.steps, step] };
    this.runnable = undefined;
  }

  private prepare(instruction: Instruction, source: FileSource): PreparedStep {
    const { keyword } = instruction;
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
