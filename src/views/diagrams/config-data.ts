import type { PodSummary } from './pod-summary-data.ts';

export interface ConfigData {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** When it was last updated; undefined if never. */
  readonly changedAt: number | undefined;
  readonly entries: readonly ConfigEntry[];
  /** The number of keys that are left out. */
  readonly moreKeys: number;
  readonly consumers: readonly ConfigConsumer[];
  /** The number of Pods that are left out. */
  readonly morePods: number;
}

export interface ConfigEntry {
  readonly key: string;
  /** A one-line excerpt. Undefined for a Secret. */
  readonly value: string | undefined;
}

export interface ConfigConsumer extends PodSummary {
  /** The number of other Pods of its owner that see the same values. */
  readonly samePods: number;
  readonly uses: readonly ConfigUse[];
}

/** One key as one container sees it. */
export interface ConfigUse extends ConfigEntry {
  readonly container: string;
  readonly via: 'env' | 'file' | 'subPath';
  /** The variable's name, or the file's path. */
  readonly name: string;
  /** `missing`: the container has no such variable or file. `stopped`: it does not run. */
  readonly state: 'current' | 'outdated' | 'missing' | 'stopped';
}
