import type { FormKeys } from '../subject.ts';

export const compare: FormKeys = {
  fields: ['signs', 'old', 'bars', 'later'],
  defaultFields: ['signs', 'old'],
  paths: [],
  moments: ['first', 'second', 'third', 'fourth'],
};

/** The words that say what a value is. */
export const valueWords = [
  'usage',
  'request',
  'limit',
  'used',
  'hard',
  'capacity',
  'allocatable',
  'target',
  'wanted',
  'actual',
  'ready',
  'count',
  'name',
  'version',
  'revision',
  'kernel',
  'image',
  'address',
  'node',
  'size',
  'state',
  'stored',
  'served',
  'succeeded',
  'failed',
  'work',
  'mean-time',
  'slowest-time',
  'peak-calls',
  'all-heard',
] as const;

/** The words that say where a value is. */
export const placeWords = [
  'git',
  'etcd',
  'api-server',
  'cluster',
  'container',
  'vm',
  'registry',
  'visitors',
  'borgmaster',
  'before',
  'now',
] as const;

/** One value of a comparison. It has `cel`, `env`, `usage`, `file`, `field`, or the last two. */
export interface ComparedValue {
  /** The target that holds it. */
  readonly of: string;
  readonly field?: string;
  readonly file?: string;
  readonly env?: string;
  readonly usage?: 'cpu' | 'memory';
  readonly cel?: string;
  /** A container of the Pod, or a Docker container of the machine. */
  readonly container?: string;
  /** A regular expression. Only its first group, or else its match, is the value. */
  readonly match?: string;
  readonly as?: (typeof valueWords)[number];
  /** A caption that is the same in every language. */
  readonly label?: string;
  readonly in?: (typeof placeWords)[number];
  /** Drawn as `?` without the field `later`. */
  readonly isLater?: true;
}

export type ComparedRows = readonly (readonly ComparedValue[])[];
