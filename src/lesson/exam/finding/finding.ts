/** The one fact that makes a goal's expression false, as data that the review puts into words. */
import type { ComparisonName } from '../../goals/functions/access/names.ts';

export type Finding =
  | { readonly is: 'absent'; readonly subject: Subject }
  | {
      readonly is: 'permission';
      readonly user: string;
      readonly verb: string;
      readonly resource: string;
      /** Empty for the whole cluster. */
      readonly namespace: string;
      readonly isWanted: boolean;
    }
  | {
      readonly is: 'value';
      readonly subject: Subject;
      readonly relation: Relation;
      /** Whether the relation must not hold. */
      readonly isNegated: boolean;
      /** Empty for nothing, and for the relations `set` and `any`. */
      readonly want: string;
      /** Empty if there is no value, or an empty one. */
      readonly actual: string;
    };

/** `same` is "as at the start of the task", `set` is CEL's `has`, and `any` is "not empty". */
export type Relation =
  | ('==' | '<' | '<=' | '>' | '>=')
  | ('in' | 'contains' | 'startsWith' | 'endsWith' | 'matches')
  | ('same' | 'set' | 'any');

/** The object, file or field that was examined. */
export interface Subject {
  /** The function whose differences were examined. `name` is its first argument. */
  readonly comparison?: ComparisonName;
  readonly kind?: string;
  readonly name?: string;
  readonly machine?: string;
  readonly file?: string;
  /** A path such as `spec.containers[].image`. */
  readonly field?: string;
  /** Whether the value is the number of its items. */
  readonly isCount?: true;
}
