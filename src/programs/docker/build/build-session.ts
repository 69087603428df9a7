/** The state that the parts of a build share, and what a build needs from the engine. */
import type { Files, Process } from '../../../host/index.ts';
import type { ImageConfig, ImageStep, LayerChanges } from '../../../host/runtime/built-image.ts';
import type { Image } from '../../../host/runtime/image.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ExpansionMode, Variables } from './expand.ts';
import type { Instruction } from './instructions.ts';
import type { BuildOutput } from './output.ts';
import type { SkippedSteps } from './skipped-steps.ts';
import type { SourceHistory, Sources } from './source-fingerprint.ts';

/** The results that an engine keeps between builds. */
export interface BuildCache {
  readonly steps: Map<string, ImageStep>;
  /** The limits of Kubarium that each step has met. */
  readonly limits: WeakMap<ImageStep, readonly string[]>;
  /** The base images that BuildKit has downloaded. `docker images` does not list them. */
  readonly bases: Map<string, Image>;
  /** The sources of earlier stand-ins, by the path of their Dockerfile. */
  readonly sources: Map<string, SourceHistory>;
}

/** An image that a Dockerfile names. */
export interface BaseImage {
  /** Its full reference, with the digest if a registry was asked. */
  readonly name: string;
  /** Returns the image, after downloading the layers that the engine lacks. */
  fetch(output: BuildOutput): Coroutine<Image>;
}

/** A directory of `RUN --mount=type=cache`, which lasts from build to build and is in no layer. */
export interface CacheMount {
  readonly id: string;
  readonly target: string;
}

export interface RunRequest {
  readonly image: Image;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly mounts: readonly CacheMount[];
  readonly log: (text: string, isError: boolean) => void;
}

export interface RunResult {
  readonly exitCode: number;
  /** The container's root file system after it has exited. */
  readonly files: Files;
}

export interface BuildHost {
  readonly isPodman: boolean;
  readonly cache: BuildCache;
  /**
   * Finds an image in the engine's store or in its registry. Throws a BuildError.
   * @param allowsStandIn whether an image that Kubarium lacks gets a stand-in.
   */
  resolve(name: string, allowsStandIn: boolean): Coroutine<BaseImage>;
  /** Runs a container until it exits, and removes it. */
  run(request: RunRequest): Coroutine<RunResult>;
  store(image: Image, names: readonly string[]): void;
}

export interface BuildSession {
  readonly process: Process;
  readonly host: BuildHost;
  readonly output: BuildOutput;
  readonly escape: string;
  readonly ignoresCache: boolean;
  readonly buildArgs: Variables;
  readonly globalArgs: Variables;
  /** The messages about things that are not simulated, from commands that succeeded anyway. */
  readonly notes: Set<string>;
  readonly skipped: SkippedSteps;
  /** The files that the build has read from its context. */
  readonly sources: Sources;
}

/** The stage in which an instruction runs. */
export interface StepScope {
  readonly session: BuildSession;
  readonly config: ImageConfig;
  readonly image: Image;
  /** All instructions of the stage. */
  readonly instructions: readonly Instruction[];
  /** Whether the stage lacks files of the real build, so that a step may fail without a mistake. */
  readonly isIncomplete: boolean;
  /** The limits that its earlier steps have met, such as a package that was left out. */
  readonly limits: ReadonlySet<string>;
  /** The folders that skipped steps would have filled. */
  readonly missingFolders: Set<string>;
  readonly args: Variables;
  readonly variables: Variables;
  expand(text: string, mode?: ExpansionMode): string;
  /** Returns a new, writable copy of the image's files. */
  createFiles(): Files;
}

export interface StepResult extends LayerChanges {
  /** Whether the step could not do all of its work. */
  readonly isSkipped?: boolean;
  /** The limits of Kubarium that it has met, although it succeeded. */
  readonly limits?: readonly string[];
}

/** An instruction whose variables are expanded and whose sources are read. */
export interface PreparedStep {
  /** The instruction as the image's history shows it. */
  readonly shown: string;
  /** Plain data about everything else that the result depends on. */
  readonly inputs?: unknown;
  /** Does the work. Absent if the instruction adds no layer. */
  readonly change?: () => Coroutine<StepResult>;
}
