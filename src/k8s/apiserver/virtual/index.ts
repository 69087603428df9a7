/** Kinds that are computed for each request and never stored. */
import type { RequestHandler } from '../request-context.ts';
import { createBinding } from '../subresources/binding.ts';
import { selfSubjectAccessReview, subjectAccessReview } from './access-review.ts';
import { selfSubjectRulesReview } from './rules-review.ts';
import { componentStatus } from './component-status.ts';
import { selfSubjectReview, tokenReview } from './subject-review.ts';

/** The handlers, by `plural.group`. */
export const virtualKinds: Readonly<Record<string, RequestHandler>> = {
  'bindings.': createBinding,
  'componentstatuses.': componentStatus,
  'selfsubjectaccessreviews.authorization.k8s.io': selfSubjectAccessReview,
  'selfsubjectrulesreviews.authorization.k8s.io': selfSubjectRulesReview,
  'subjectaccessreviews.authorization.k8s.io': subjectAccessReview,
  'localsubjectaccessreviews.authorization.k8s.io': subjectAccessReview,
  'selfsubjectreviews.authentication.k8s.io': selfSubjectReview,
  'tokenreviews.authentication.k8s.io': tokenReview,
};
