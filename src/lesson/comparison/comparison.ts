/** The result of comparing a learner's cluster with a solution's, as data. */
import type { Json } from '../../lib/json.ts';

export interface ComparedObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
  /** Set in a world with several clusters. */
  readonly cluster?: string | undefined;
}

export interface FieldDifference {
  /** Such as `spec.rules[0].host`. */
  readonly path: string;
  /** As YAML on one line. Undefined if the field is not set, or belongs to a Secret. */
  readonly actual: string | undefined;
  readonly wanted: string | undefined;
  /** The operation of a JSON patch that removes the difference. Undefined for a Secret. */
  readonly patch?: PatchOperation;
}

export interface PatchOperation {
  readonly op: 'add' | 'replace' | 'remove';
  readonly path: string;
  readonly value?: Json;
}

export type ObjectDifference = { readonly object: ComparedObject } & (
  | { readonly is: 'missing' | 'extra' }
  /** With `isFixed`, the API server refuses to change the field. */
  | { readonly is: 'field'; readonly field: FieldDifference; readonly isFixed?: boolean }
);

export type Comparison =
  /** The goal was met once this difference was removed. */
  | (ObjectDifference & { readonly goal: string })
  /** The goal was met without a change: by waiting, or by the solution's test of its work. */
  | { readonly is: 'right'; readonly goal: string; readonly test: string | undefined }
  | { readonly is: 'nothing' };
