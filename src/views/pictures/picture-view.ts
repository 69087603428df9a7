import type { ComparedRows } from '../../lesson/subject/forms/compare.ts';
import type { FormName } from '../../lesson/subject/subject.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Picture } from '../../lib/picture/picture.ts';

/** A step's subject that needs no lesson. Figures' links store it. */
export interface DetachedSubject {
  readonly form: FormName;
  readonly of: readonly string[];
  readonly files?: readonly string[] | undefined;
  readonly fields: readonly string[];
  readonly path?: string | undefined;
  readonly selector?: string | undefined;
  readonly user?: string | undefined;
  /** For the form `compare`: its values, and the lesson's names. */
  readonly comparison?:
    | { readonly rows: ComparedRows; readonly names: Readonly<Record<string, string>> }
    | undefined;
  /** For the form `lanes`: the period of the step that it is compared with. */
  readonly earlier?: { readonly from: number; readonly to: number } | undefined;
  readonly cluster?: string | undefined;
  /** When the step began, in simulated ms. */
  readonly since?: number | undefined;
}

export interface PictureRequest {
  /** Takes the place of all other members. */
  readonly subject?: DetachedSubject | undefined;
  /** An object's uid, or `machine/NAME`. Without it, the picture is the step's. */
  readonly of?: string | undefined;
  /** The form to show, if it applies to that object. */
  readonly form?: FormName | undefined;
  /** Whether the learner is still to find the cause of a problem. */
  readonly hidesCauses?: boolean | undefined;
}

export interface PictureView {
  readonly form: FormName;
  /** All forms that apply to the subject, including `form`. */
  readonly forms: readonly { readonly name: FormName; readonly title: Phrase }[];
  readonly picture: Picture;
  /** Set for a step's picture. */
  readonly subject?: DetachedSubject;
}
