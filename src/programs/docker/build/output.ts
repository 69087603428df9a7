/** The interface through which a build prints its progress. */
import type { BuildError } from './build-error.ts';

/** An instruction's place in its Dockerfile, counted from 1. */
export interface StepPosition {
  readonly stage: number;
  readonly stages: number;
  readonly step: number;
  readonly steps: number;
  /** Whether it is the last instruction of the target stage. */
  readonly isLast: boolean;
}

/** A `skipped` step is one that Kubarium cannot do. */
export type StepOutcome = 'done' | 'cached' | 'skipped';

export interface BuildSummary {
  readonly id: string;
  /** The full references that the image got. */
  readonly names: readonly string[];
  readonly warnings: readonly string[];
}

/** BuildKit shows tasks, and Podman shows instructions. Each implements the methods that it needs. */
export interface BuildOutput {
  beginTask?(name: string): void;
  /** Adds a finished part to the current task, such as `exporting layers`. */
  addStatus?(text: string, amount?: string): void;
  endTask?(outcome: StepOutcome): void;
  beginInstruction?(text: string, position: StepPosition): void;
  /** @param idOf returns the id of the image so far. */
  endInstruction?(idOf: () => string, outcome: StepOutcome): void;
  /** Takes the output of a `RUN`. */
  log(text: string, isError: boolean): void;
  succeed(summary: BuildSummary): void;
  /** Prints the error, and returns the exit code. */
  fail(error: BuildError, excerpt: string, warnings: readonly string[]): number;
}
