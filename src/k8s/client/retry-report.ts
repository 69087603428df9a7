import type { Ms } from '../../kernel/index.ts';

/** A controller or the scheduler has failed with an object, will try it again, or has succeeded after a failure. */
export type RetryReport = {
  readonly type: 'retry';
  /** `replicaset-controller`, or `kube-scheduler`. */
  readonly component: string;
  /** The object's `namespace/name`. */
  readonly key: string;
  readonly step: 'failed' | 'woken' | 'succeeded';
  /** The error, or the change that woke it. */
  readonly detail: string;
  /** Set if it waits for a back-off. */
  readonly dueAt?: Ms | undefined;
};
