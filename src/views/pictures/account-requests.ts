/** Reads the API server's verdicts on the requests of users and ServiceAccounts. */
import type { ApiReport } from '../../k8s/apiserver/active-request.ts';
import type { AccessAttributes } from '../../k8s/apiserver/authorization.ts';
import type { User } from '../../k8s/apiserver/request-context.ts';
import type { Ms } from '../../kernel/index.ts';
import { isObject } from '../../lib/json.ts';
import { reviewOf } from '../diagrams/api-request.ts';
import type { FormContext } from './form.ts';

/** `refused` is by admission control, after RBAC allowed the request. */
export type Verdict = 'unauthorized' | 'forbidden' | 'refused' | 'allowed';

export interface JudgedRequest {
  readonly at: Ms;
  readonly user: User;
  /** The attempted action. For `kubectl auth can-i`, the one that it asked about. */
  readonly attributes: AccessAttributes;
  readonly verdict: Verdict;
  readonly isReview: boolean;
  readonly isImpersonated: boolean;
  readonly credential: ApiReport['credential'];
  readonly certificate: ApiReport['certificate'];
  /** The uid of the binding that allowed it. */
  readonly binding: string | undefined;
  /** The admission plugin that refused it. */
  readonly plugin: string | undefined;
  /** The level of the Pod Security Standards that it violates, and the first reason. */
  readonly violation: string | undefined;
  /** The name in its User-Agent, such as `kubectl`. */
  readonly program: string;
}

/** Returns the recent requests for resources, and all that were `Unauthorized`, oldest first. */
export function judgedRequests({ observer }: FormContext): JudgedRequest[] {
  return observer.history.apiReports.flatMap(({ at, site, record }) => {
    const report = record as unknown as ApiReport;
    const { status, progress, credential, certificate } = report;
    const review = reviewOf(report);
    const { user, attributes } = review ?? report;
    const { cluster } = observer.definition.machines[site] ?? {};
    if (cluster !== observer.clusterName || progress?.stage === 'impersonation') return [];
    if (attributes.path !== undefined && status !== 401) return [];
    const last = progress?.admission.at(-1);
    const plugin = status >= 400 && last?.after === undefined ? last?.name : undefined;
    const isAllowed = review?.isAllowed ?? progress?.stage === 'handler';
    const denial = progress === undefined ? 'unauthorized' : 'forbidden';
    const verdict = isAllowed ? (plugin === undefined ? 'allowed' : 'refused') : denial;
    const message = plugin && isObject(report.body) ? String(report.body['message']) : '';
    return {
      ...{ at, user, attributes, verdict, credential, certificate, plugin },
      binding: progress?.allowedBy,
      isReview: review !== undefined,
      isImpersonated: user.name !== report.caller.name,
      violation: /violates PodSecurity "(\w+)[^"]*": ([\w ]*\w)/.exec(message)?.slice(1).join(': '),
      program: /^[\w-]*/.exec(report.agent)?.[0] ?? '',
    };
  });
}

/** Returns when the pictured step began, or 0 in the sandbox. */
export const stepStartOf = ({ since, world }: FormContext): Ms =>
  since ?? world.lesson?.picturedStep?.begunAt ?? 0;

/** `pods`, `deployments/scale` */
export const resourceOf = ({ resource, subresource }: AccessAttributes): string =>
  subresource === '' ? resource : `${resource}/${subresource}`;

/** Returns the first of some names, and the number of the others: `pods, services +3`. */
export function shortList(names: readonly string[], length: number): string {
  let count = 1;
  while (count < names.length && names.slice(0, count + 1).join(', ').length <= length) count += 1;
  const rest = names.length > count ? ` +${names.length - count}` : '';
  return names.slice(0, count).join(', ') + rest;
}
