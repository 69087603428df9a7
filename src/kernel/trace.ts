import type { Ms } from './time.ts';

/**
 * A record of something that happened. It feeds the cluster view, the timeline, "why?" and the
 * history hash. Scalar fields are hashed. Object fields, such as an API object, are passed by
 * reference and not hashed.
 */
export interface TraceRecord {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A trace record with its time and site. */
export interface TraceEntry {
  readonly at: Ms;
  /** Index of the site. */
  readonly site: number;
  readonly record: TraceRecord;
}

export type TraceSink = (entry: TraceEntry) => void;
