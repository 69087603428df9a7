/** A chart in memory. Follows Helm's pkg/chart/v2/chart.go. */
import { HelmError } from '../errors.ts';
import type { Values } from '../values/values.ts';
import type { ChartLock, ChartMetadata } from './metadata.ts';

/** A problem with a chart or its values. The message is Helm's, without `Error: `. */
export class ChartError extends HelmError {}

/** Receives a complete line for standard error, without its newline. */
export type Warn = (line: string) => void;

export interface ChartFile {
  /** The path inside the chart, such as `templates/service.yaml`. */
  readonly name: string;
  readonly data: string;
  /** In ms since 1970. */
  readonly modTime: number;
  /** Counts the file on the disk as read. Helm loads every file of a folder, also those that nothing needs. */
  readonly markUsed?: () => void;
}

export interface Chart {
  readonly metadata: ChartMetadata;
  readonly lock: ChartLock | undefined;
  readonly templates: readonly ChartFile[];
  readonly values: Values;
  readonly schema: ChartFile | undefined;
  /** The files that have no other field here: README.md, crds/ and so on. */
  readonly files: readonly ChartFile[];
  readonly modTime: number;
  /** All files as they were loaded. A release does not store them. */
  readonly raw: readonly ChartFile[];
  /** The charts in `charts/`. A release does not store them. */
  readonly subcharts: readonly Chart[];
}

/** Returns the files in `crds/` of a chart and its subcharts, named from the top: `web/crds/a.yaml`. */
export const crdsOf = (chart: Chart, path = chart.metadata.name): ChartFile[] => [
  ...chart.files
    .filter(({ name }) => name.startsWith('crds/') && /\.(ya?ml|json)$/i.test(name))
    .map((file) => ({ ...file, name: `${path}/${file.name}` })),
  ...chart.subcharts.flatMap((sub) => crdsOf(sub, `${path}/charts/${sub.metadata.name}`)),
];

/** Runs `work`, and puts `prefix: ` before the message of a ChartError. */
export function withPrefix<Result>(prefix: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw error instanceof ChartError ? new ChartError(`${prefix}: ${error.message}`) : error;
  }
}
