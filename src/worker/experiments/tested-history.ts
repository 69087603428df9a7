/** The data that the page passes between the director and the worker that tests an application. */
import type { RecordedChoices } from '../../kernel/index.ts';
import type { TestReport } from '../../lib/experiments/report.ts';
import type { Run } from '../../lib/picture/lanes.ts';
import type { TimedInput } from '../../world/inputs/input.ts';

/** A branch up to the shown time. It needs no more migration. */
export interface TestedHistory {
  readonly world: string;
  readonly seed: number;
  readonly epoch: number;
  readonly book: RecordedChoices | undefined;
  readonly inputs: readonly TimedInput[];
  readonly until: number;
}

/** The inputs that follow a tested history in one copy of the cluster. */
export interface ExperimentRun {
  readonly inputs: readonly TimedInput[];
  readonly until: number;
}

export interface TestProgress {
  readonly report: TestReport;
  readonly runs: readonly ExperimentRun[];
  /** By a finding's id: its experiment without the remedy, and with it. */
  readonly lanes?: Readonly<Record<string, readonly Run[]>> | undefined;
}
