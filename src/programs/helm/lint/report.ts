/** The messages of `helm lint` for one chart. */
import { ChartError } from '../chart/chart.ts';

export type Severity = 'INFO' | 'WARNING' | 'ERROR';

export class LintReport {
  readonly messages: { readonly severity: Severity; readonly line: string }[] = [];

  /** Adds a message if there is a problem. */
  add(severity: Severity, path: string, problem: string | false | undefined): void {
    if (problem) this.messages.push({ severity, line: `[${severity}] ${path}: ${problem}` });
  }

  /** Returns the result of `work`. If it throws a ChartError, adds that after `prefix`. */
  attempt<Result>(path: string, prefix: string, work: () => Result): Result | undefined {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof ChartError)) throw error;
      this.add('ERROR', path, prefix + error.message);
      return undefined;
    }
  }

  has(severity: Severity): boolean {
    return this.messages.some((message) => message.severity === severity);
  }
}
