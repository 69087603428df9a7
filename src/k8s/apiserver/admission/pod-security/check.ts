/** The input and the findings of the Pod Security Standards. */
import type { ObjectMeta, PodSpec } from '../../../../api/types.gen.ts';

/** Why a Pod is not allowed. */
export interface PodSecurityViolation {
  readonly reason: string;
  readonly detail: string;
}

/** A Pod or a Pod template. */
export interface PodLike {
  readonly annotations: NonNullable<ObjectMeta['annotations']>;
  readonly spec: PodSpec;
}
