/** The data of the card that shows what is assumed about an image. */
import type { AssumedCall, AssumedField, CallNeed } from '../../lib/assumptions.ts';
import type { Input } from '../../world/inputs/input.ts';

/** The user's changes that are not saved. An empty text goes back to the guess. */
export interface ImageDraft {
  readonly fields: Readonly<Partial<Record<AssumedField, string>>>;
  /** By the call's key in the description. */
  readonly calls: Readonly<Record<string, CallNeed | ''>>;
}

export type ImageKind =
  | 'stand-in'
  /** No registry has it, and it has no stand-in yet. */
  | 'missing'
  /** The image has a full description. */
  | 'described'
  /** Kubarium has its program. */
  | 'program'
  /** A real cluster cannot pull it either. */
  | 'misspelt';

export interface CardField {
  /** The saved value, or '' if the guess applies. */
  readonly value: string;
  readonly guess: string;
  readonly setBy?: 'description' | 'tag' | 'option';
}

export interface CardCall {
  /** Its key in the description, such as `cart`, `ads:9555` or `mail.tools`. */
  readonly key: string;
  /** The saved value, or '' if the guess applies. */
  readonly value: CallNeed | '';
  /** Undefined if no manifest names the Service. */
  readonly guess: CallNeed | undefined;
  readonly places: readonly (AssumedCall['source'] & { readonly workload: string })[];
  readonly hasService: boolean;
}

export interface CardWorkload {
  readonly uid: string;
  /** Such as `Deployment shop`, with its namespace unless that is `default`. */
  readonly name: string;
  readonly runningPods: number;
  readonly restartCommand: string | undefined;
}

export interface ImageCardView {
  /** The image as it was asked for, and its short name without a tag. */
  readonly image: string;
  readonly repository: string;
  readonly kind: ImageKind;
  /** The cluster's stand-ins and described images, including this one. */
  readonly images: readonly string[];
  readonly fields: Readonly<Record<AssumedField, CardField>>;
  /** The description's fields that the card does not edit. */
  readonly otherFields: readonly string[];
  /** The options of `standin` that no field shows. */
  readonly options: readonly string[];
  readonly calls: readonly CardCall[];
  /** Whether a container has reported its assumptions. */
  readonly hasReport: boolean;
  /** The keys of the calls that the cluster's Services allow. */
  readonly services: readonly string[];
  readonly skipped: readonly string[];
  readonly skippedSteps: readonly string[];
  readonly workloads: readonly CardWorkload[];
  /** The description with the draft's valid changes, or '' if the image has none. */
  readonly yaml: string;
  readonly invalidFields: readonly AssumedField[];
  /** Why the description as a whole is not valid. */
  readonly problem: string | undefined;
  /** The input that saves the draft. */
  readonly input: Input;
}
