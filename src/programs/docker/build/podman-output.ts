/** The output of `podman build`. Follows imagebuildah of containers/buildah. */
import type { Process } from '../../../host/index.ts';
import type { BuildError } from './build-error.ts';
import type { BuildOutput, BuildSummary, StepOutcome, StepPosition } from './output.ts';

export class PodmanOutput implements BuildOutput {
  private readonly process: Process;
  private readonly isQuiet: boolean;
  /** The first tag as it was typed. */
  private readonly tag: string | undefined;
  /** The instruction that is running. */
  private text: string | undefined;
  private stagePrefix = '';
  private isLast = false;

  constructor(process: Process, isQuiet: boolean, tag: string | undefined) {
    this.process = process;
    this.isQuiet = isQuiet;
    this.tag = tag;
  }

  private print(line: string): void {
    if (!this.isQuiet) this.process.print(`${line}\n`);
  }

  beginInstruction(text: string, { stage, stages, step, steps, isLast }: StepPosition): void {
    this.text = step === 1 ? undefined : text;
    this.stagePrefix = stages > 1 ? `[${stage}/${stages}] ` : '';
    this.isLast = isLast;
    this.print(`${this.stagePrefix}STEP ${step}/${steps}: ${text}`);
  }

  endInstruction(idOf: () => string, outcome: StepOutcome): void {
    if (outcome === 'skipped') this.print('--> Skipped by Kubarium');
    if (this.text === undefined && !this.isLast) return;
    const id = idOf().slice('sha256:'.length);
    if (outcome === 'cached') this.print(`--> Using cache ${id}`);
    if (this.isLast) this.print(`${this.stagePrefix}COMMIT ${this.tag ?? ''}`.trimEnd());
    this.print(`--> ${id.slice(0, 12)}`);
    this.text = undefined;
  }

  log(text: string, isError: boolean): void {
    if (isError) this.process.printError(text);
    else if (!this.isQuiet) this.process.print(text);
  }

  succeed({ id, names }: BuildSummary): void {
    for (const name of names) this.print(`Successfully tagged ${name}`);
    this.process.print(`${id.slice('sha256:'.length)}\n`);
  }

  fail({ message, details }: BuildError): number {
    const place = this.text === undefined ? '' : `building at STEP "${this.text}": `;
    this.process.printError(`Error: ${place}${details.podman ?? message}\n`);
    return details.exitCode ?? 125;
  }
}
