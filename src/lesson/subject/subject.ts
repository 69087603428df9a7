/** What a step's picture shows. */

/** The ways in which a subject can be drawn. */
export type FormName =
  | 'objects'
  | 'placement'
  | 'pod'
  | 'labels'
  | 'replicas'
  | 'service'
  | 'overlay';

/** The words that a lesson may use with a form. */
export interface FormKeys {
  readonly fields: readonly string[];
  /** For a subject that names none, and for the sandbox. */
  readonly defaultFields: readonly string[];
  /** The sandbox shows the first. */
  readonly paths: readonly string[];
  readonly moments: readonly string[];
}

export interface StepSubject {
  readonly show: FormName;
  /** `deploy/web`, `machine/worker-1`, `{name}`, or a kind such as `pods` for all of them in `default`. */
  readonly of: readonly string[];
  readonly fields: readonly string[];
  readonly path?: string;
  /** The moments that the explanation's list describes, in its order. */
  readonly numbers?: readonly string[];
  readonly beside?: 'browser';
  /** The `key=value` conditions to compare with labels, until the learner uses a selector of their own. */
  readonly selector?: string;
}
