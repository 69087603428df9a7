/** A form draws one kind of subject. It says what there is; `lib/picture` places it. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms } from '../../kernel/index.ts';
import type { LookUp } from '../../lesson/goals/scope.ts';
import type { ComparedRows } from '../../lesson/subject/forms/compare.ts';
import type { ObjectTarget } from '../../lesson/subject/target.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Arrangement, Moment } from '../../lib/picture/picture.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { Observer } from '../observer/observer.ts';
import type { Changes } from './change-log.ts';
import type { SubjectFile } from './read-files.ts';

/** An object that a goal asks for, and that does not exist. */
export interface Outline {
  readonly kind: string;
  /** Undefined if the learner chooses it. */
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

/** The values that the form `compare` reads. */
export interface Comparison {
  readonly rows: ComparedRows;
  /** The expressions of the lesson's names. */
  readonly names: Readonly<Record<string, string>>;
  /** The world with all its clusters. */
  readonly whole: ObservedWorld;
  /** When the step began. */
  readonly since: Ms;
  /** The step's variables. A figure has none. */
  readonly stepLookUp?: LookUp;
}

export interface FormContext {
  readonly world: ObservedWorld;
  readonly observer: Observer;
  /** The subject's objects, including some that were deleted during the step. */
  readonly objects: readonly ApiObject[];
  readonly machines: readonly string[];
  /** The subject's targets, for a form that also draws objects that were deleted long ago. */
  readonly targets?: readonly ObjectTarget[] | undefined;
  /** The period of the earlier step that the subject is compared with. */
  readonly earlier?: { readonly from: Ms; readonly to: Ms } | undefined;
  /** `readFiles` reads them. */
  readonly files?: readonly SubjectFile[] | undefined;
  /** Only these are drawn, so that a picture has nothing that was not taught. */
  readonly fields: ReadonlySet<string>;
  readonly path: string | undefined;
  readonly selector?: string | undefined;
  readonly user?: string | undefined;
  readonly comparison?: Comparison | undefined;
  /** The changes since the last action; in a step with `numbers`, since its last attempt began. */
  readonly changes: Changes;
  /** The moments that get a number. Without it, all do. */
  readonly numbers?: readonly string[] | undefined;
  /** In a figure: when its step began. Earlier requests are left out. */
  readonly since?: Ms | undefined;
  readonly outlines: readonly Outline[];
  /** Whether the learner is to find a fault. The form then draws states and values, but marks no mismatch. */
  readonly hidesCauses: boolean;
}

export interface Drawing extends Arrangement {
  /** Only what really happened, each id once. Moments of the same time keep this order. */
  readonly moments: readonly Moment[];
}

export interface Form {
  readonly title: Phrase;
  /** Whether selecting an object or a machine offers this form. The context has only that one. */
  appliesTo(context: FormContext): boolean;
  draw(context: FormContext): Drawing | Promise<Drawing>;
}
