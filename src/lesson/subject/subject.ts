/** A step's subject: the picture or the view that it shows. */
import type { ComparedRows } from './forms/compare.ts';

/** The ways in which a subject can be drawn. */
export type FormName =
  | 'objects'
  | 'placement'
  | 'pod'
  | 'machines'
  | 'labels'
  | 'exchange'
  | 'lanes'
  | 'trust'
  | 'permissions'
  | 'compare'
  | 'queues'
  | 'replicas'
  | 'service'
  | 'files'
  | 'dns'
  | 'outside'
  | 'routes'
  | 'policy'
  | 'traffic'
  | 'cloud'
  | 'overlay';

/** The words that a lesson may use with a form. */
export interface FormKeys {
  readonly fields: readonly string[];
  /** For a subject that names none, and for the sandbox. */
  readonly defaultFields: readonly string[];
  /** For the sandbox, if it shows more than the defaults. */
  readonly closeUpFields?: readonly string[];
  /** The sandbox shows the first. */
  readonly paths: readonly string[];
  readonly moments: readonly string[];
}

/** The main pane's views, apart from a picture. */
export type LessonPane = 'nodes' | 'application' | 'diagram' | 'browser';

export type DiagramKind =
  | 'request-path'
  | 'scheduling'
  | 'config'
  | 'volume'
  | 'api-request'
  | 'machine'
  | 'statechart'
  | 'image-layers'
  | 'over-time';

/** The diagram that the pane `diagram` shows during a step. */
export interface StepDiagram {
  readonly show: DiagramKind;
  /** Its subject, written as a cue's target. Without one, it shows the latest of its kind. */
  readonly of?: string;
  /** For a statechart: the id of the one to show first, if not the subject's main one. */
  readonly chart?: string;
}

/** Where the views look while a cue is the newest one. */
export interface CueFocus {
  readonly cue: string;
  /** A target. */
  readonly follow?: string;
  /** Also highlights the Pods that the followed object owns, selects or runs. */
  readonly depth?: 'pods';
  /** `near` zooms to the object; `all` shows the whole cluster view. */
  readonly view: 'near' | 'all';
  /** Further targets to highlight. */
  readonly highlight: readonly string[];
}

/** These also apply when the learner opens another view than the subject's. */
export interface SubjectExtras {
  readonly diagram?: StepDiagram;
  /** The names of system workloads that the views draw like the learner's own. */
  readonly reveal?: readonly string[];
  readonly focus?: readonly CueFocus[];
}

export type StepSubject = ViewSubject | PictureSubject;

export interface ViewSubject extends SubjectExtras {
  /** `none` gives the main pane's room to the editor or the console. */
  readonly show: LessonPane | 'none';
}

/** The parts of a subject that the page needs. It asks the director for the picture. */
export interface SubjectView extends Partial<
  Pick<PictureSubject, 'form' | 'beside' | 'numbers' | 'reveal'>
> {
  readonly show: StepSubject['show'];
  readonly diagram?: DiagramKind;
}

export interface PictureSubject extends SubjectExtras {
  readonly show: 'picture';
  readonly form: FormName;
  /** Set if it comes from the step's goals. */
  readonly isDerived?: true;
  /** Set if it comes from a preset. Its lesson may have been written for a diagram, which had fewer rules. */
  readonly isPreset?: true;
  /** Set if a question-only step keeps the picture of the step before it, with its signs. */
  readonly isKept?: true;
  /** Targets: see `target.ts`. */
  readonly of: readonly string[];
  /** See `file-target.ts`. */
  readonly files?: readonly string[];
  readonly fields: readonly string[];
  /** Added once guessing has ended; without a prediction, once the step is solved. */
  readonly laterFields?: readonly string[];
  readonly path?: string;
  /** The moments that the explanation's list describes, in its order. */
  readonly numbers?: readonly string[];
  readonly beside?: 'browser';
  /** The `key=value` conditions to compare with labels, until the learner uses a selector of their own. */
  readonly selector?: string;
  /** The user whose permissions, or whose context of the kubeconfig, are drawn. */
  readonly user?: string;
  /** The id of an earlier step, whose run the form `lanes` draws above this one's. */
  readonly before?: string;
  /** The values of the form `compare`. */
  readonly rows?: ComparedRows;
}
