/** The data of the diagrams, as the page receives it. */
import type { DiagramKind } from '../../lesson/lesson.ts';
import type { ChartChoice } from './statechart-data.ts';

export type * from './api-request-data.ts';
export type * from './config-data.ts';
export type * from './image-layers-data.ts';
export type * from './machine-data.ts';
export type * from './pod-summary-data.ts';
export type * from './request-path-data.ts';
export type * from './scheduling-data.ts';
export type * from './statechart-data.ts';
export type * from './volume-data.ts';

export interface DiagramRequest {
  /** The selection's key in the cluster view: an object's uid, or `machine/NAME`. */
  readonly selected?: string | undefined;
  /** The diagram to show, if it applies to the selection. */
  readonly preferred?: DiagramKind | undefined;
  /** The choices within a statechart. With `preferred: 'statechart'`, it is the selection's. */
  readonly chart?: ChartChoice | undefined;
}

export interface DiagramView {
  readonly kind: DiagramKind;
  /** All diagrams that apply to the subject, including `kind`. */
  readonly kinds: readonly DiagramKind[];
  /** The time that it shows. */
  readonly now: number;
  /** The result of the kind's builder. Undefined if there is nothing to draw yet. */
  readonly data: unknown;
}
