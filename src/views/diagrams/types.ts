/** The diagrams, as the page receives them. */
import type { DiagramKind } from '../../lesson/lesson.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Picture } from '../../lib/picture/picture.ts';
import type { PathProblem } from './request-path-data.ts';
import type { ChartChoice, StatechartData } from './statechart-data.ts';

export type * from './statechart-data.ts';

export interface DiagramRequest {
  /** The selection's key in the cluster view: an object's uid, or `machine/NAME`. */
  readonly selected?: string | undefined;
  /** The diagram to show, if it applies to the selection. */
  readonly preferred?: DiagramKind | undefined;
  /** The key of one of the diagram's options. */
  readonly option?: string | undefined;
  /** The choices within a statechart. With `preferred: 'statechart'`, it is the selection's. */
  readonly chart?: ChartChoice | undefined;
}

/** Buttons above a picture, of which the user can choose one or none. */
export interface DiagramOptions {
  readonly label: Phrase;
  readonly names: readonly (readonly [key: string, name: string])[];
}

/** The buttons and sentences around a diagram's picture. */
export interface DiagramExtras {
  readonly options?: DiagramOptions | undefined;
  /** Sentences below the picture. Empty ones are left out. */
  readonly notes?: readonly Phrase[] | undefined;
  /** A request's failure. The page words its cause, as far as the level of help allows. */
  readonly problem?: PathProblem | undefined;
}

/** A diagram has a picture or a statechart, or neither if there is nothing to draw yet. */
export interface DiagramView extends DiagramExtras {
  readonly kind: DiagramKind;
  /** All diagrams that apply to the subject, including `kind`. */
  readonly kinds: readonly DiagramKind[];
  readonly picture?: Picture | undefined;
  /** For the kind `statechart`. */
  readonly data?: StatechartData | undefined;
}
