/** The stored form of a test. Raise its version if `TestReport` changes in more than added fields. */
import { isObject } from '../../../lib/json.ts';
import type { ExperimentKind } from '../../../lib/experiments/report.ts';
import type { ListedInput, TestedHistory, TestProgress } from '../../../worker/protocol.ts';
import type { ReportParts } from '../../session/report-store.ts';

const VERSION = 1;
const STORED_STATUSES = ['running', 'finished', 'cancelled', 'stalled', 'crashed'] as const;

/** `interrupted` is a test that was stored while it ran, and that this page does not run. */
export type TestStatus = (typeof STORED_STATUSES)[number] | 'none' | 'interrupted';

export interface Tested {
  readonly history: TestedHistory;
  /** The inputs of that history, as "What if?" lists them. */
  readonly inputs: readonly ListedInput[];
}

export interface TestResult {
  readonly status: TestStatus;
  readonly kinds: readonly ExperimentKind[];
  readonly tested?: Tested | undefined;
  readonly progress?: TestProgress | undefined;
  /** The details of a crash. */
  readonly error?: string | undefined;
}

export interface TestView {
  /** The part of the report that is open: a finding's id, or one of the other sections. */
  readonly selected?: string | undefined;
  /** The last command of a remedy that failed, and what it printed. */
  readonly failure?: { readonly command: string; readonly output: string } | undefined;
}

export interface StoredTest extends TestResult {
  readonly view: TestView;
  /** Whether another build ran it. The result then has no runs. */
  readonly isFromOtherBuild: boolean;
}

export const encodeResult = (result: TestResult, build: string): unknown => ({
  ...result,
  version: VERSION,
  build,
});

/**
 * Returns undefined if nothing is stored, or something that this release cannot read. A run has only
 * inputs, from which another build's simulation could make another history. So it loses its runs,
 * and its lanes, whose words this build may lack.
 */
export function decodeTest({ result, view }: ReportParts, build: string): StoredTest | undefined {
  if (!isObject(result) || result['version'] !== VERSION) return undefined;
  const { status, kinds, tested, progress, error } = result as unknown as TestResult;
  if (!STORED_STATUSES.some((each) => each === status) || !Array.isArray(kinds)) return undefined;
  if (status === 'running')
    return { status: 'interrupted', kinds, view: {}, isFromOtherBuild: false };
  const isWhole = isObject(progress?.report) && isObject(tested?.history);
  if (!isWhole && (status === 'finished' || progress !== undefined)) return undefined;
  const isFromOtherBuild = result['build'] !== build;
  return {
    status,
    kinds,
    tested,
    progress: progress && isFromOtherBuild ? { report: progress.report, runs: [] } : progress,
    error,
    view: isObject(view) ? (view as TestView) : {},
    isFromOtherBuild,
  };
}
