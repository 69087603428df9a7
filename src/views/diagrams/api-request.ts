/** Reads what happened to API requests from the API server's reports. */
import type { ApiObject } from '../../api/object.ts';
import type { RoleBinding } from '../../api/types.gen.ts';
import { reasons } from '../../host/net/http.ts';
import type { ApiReport } from '../../k8s/apiserver/active-request.ts';
import type { AccessAttributes } from '../../k8s/apiserver/authorization.ts';
import type { User } from '../../k8s/apiserver/request-context.ts';
import { isObject, type Json } from '../../lib/json.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { Observer } from '../observer/observer.ts';
import type {
  Admission,
  ApiRequestView,
  Authentication,
  Authorization,
} from './api-request-data.ts';
import { type DiagramSource, type DiagramSubject, podsOf, userStartOf } from './builder.ts';
import { explainAuthorization, subjectIn } from './rbac-grants.ts';
import { programLabel } from '../acting-program.ts';

/** The number of requests that the user can step back through. */
const maxShown = 5;

/** Matches the resources and subresources whose requests write nothing to etcd. */
const unstored = /reviews\/|\/(exec|attach|portforward|proxy|token)$/;

interface Reported {
  readonly at: number;
  readonly report: ApiReport;
  readonly rbac: ClusterState;
}

/** Returns the latest requests, newest first. A kubectl command counts as one. */
export const readApiRequests = (
  subject: DiagramSubject | undefined,
  source: DiagramSource,
  count = maxShown,
): ApiRequestView[] =>
  requestsOf(subject, source)
    .slice(0, count)
    .map((request) => viewOf(request, source.observer));

/** Returns the requests that concern a subject, newest first; of a kubectl command, only the main one. */
function requestsOf(subject: DiagramSubject | undefined, source: DiagramSource): Reported[] {
  const { observer } = source;
  const since = userStartOf(source);
  const concerns = userTestFor(subject?.object, observer);
  const commands = new Map<unknown, Reported>();
  for (const { at, site, record, rbac } of observer.history.apiReports) {
    const report = record as unknown as ApiReport;
    const isKubectl = (report.sentBy?.name ?? report.agent).startsWith('kubectl');
    const isDiscovery = /^\/(api|apis|openapi)(\/|$)/.test(report.attributes.path ?? '');
    if (isKubectl && isDiscovery && report.status !== 401 && report.status !== 403) continue;
    if (at < since || !concerns(reviewOf(report)?.user ?? report.user)) continue;
    const { cluster } = observer.definition.machines[site] ?? {};
    if (subject?.object !== undefined && cluster !== observer.clusterName) continue;
    const key = isKubectl ? `${site} ${report.connection}` : report;
    const known = commands.get(key);
    // Of several reads, the first is the object itself. The others are details, such as its events.
    const lead = known === undefined ? 1 : rankOf(report) - rankOf(known.report);
    if (lead > 0 || (lead === 0 && rankOf(report) > 1)) commands.set(key, { at, report, rbac });
  }
  return [...commands.values()].sort((a, b) => a.at - b.at).reverse();
}

/** Ranks the requests of one command: a failure, then a write, then a subresource, then a read. */
function rankOf({ status, attributes }: ApiReport): number {
  if (attributes.path !== undefined) return 0;
  // Before `kubectl apply` creates an object, it finds that it does not exist.
  if (isRead(attributes) && status === 404) return 1;
  if (status >= 400) return 4;
  return isRead(attributes) ? 1 + Number(attributes.subresource !== '') : 3;
}

const isRead = ({ verb }: AccessAttributes): boolean => /^(get|list|watch)$/.test(verb);

/** Returns a test for the users that a ServiceAccount, role, binding or Pod stands for. */
function userTestFor(object: ApiObject | undefined, observer: Observer): (user: User) => boolean {
  if (object === undefined) return () => true;
  const { kind, metadata } = object;
  if (kind === 'ServiceAccount')
    return ({ name }) => name === `system:serviceaccount:${metadata.namespace}:${metadata.name}`;
  if (kind === 'Role' || kind === 'RoleBinding') {
    const bindings = [...observer.cluster.of<RoleBinding>('RoleBinding').values()].filter(
      (each) => {
        const named = kind === 'Role' ? each.roleRef : { kind, name: each.metadata.name };
        const isHere = each.metadata.namespace === metadata.namespace;
        return isHere && named.kind === kind && named.name === metadata.name;
      },
    );
    return (user) => bindings.some((binding) => subjectIn(binding, user) !== undefined);
  }
  const uids = new Set(podsOf(object, observer).map((pod) => pod.metadata.uid));
  return ({ extra }) => uids.has(extra?.['authentication.kubernetes.io/pod-uid']?.[0] ?? '');
}

/** Returns the question and the answer of an access review. */
export function reviewOf({ status, body, user, attributes }: ApiReport) {
  if (status >= 400 || !attributes.resource.endsWith('accessreviews')) return undefined;
  const { spec, status: answer } = body as unknown as {
    readonly spec: {
      readonly user?: string;
      readonly groups?: readonly string[];
      readonly resourceAttributes?: Partial<AccessAttributes>;
      readonly nonResourceAttributes?: Partial<AccessAttributes>;
    };
    readonly status: { readonly allowed: boolean };
  };
  const blank = { verb: '', group: '', resource: '', subresource: '', namespace: '', name: '' };
  const isSelf = attributes.resource.startsWith('self');
  return {
    user: isSelf ? user : { name: spec.user ?? '', groups: spec.groups ?? [] },
    attributes: {
      ...blank,
      path: undefined,
      ...spec.resourceAttributes,
      ...spec.nonResourceAttributes,
    },
    isAllowed: answer.allowed,
  };
}

function viewOf({ at, report, rbac }: Reported, { actors }: Observer): ApiRequestView {
  const { status, body, progress, isDryRun } = report;
  const review = reviewOf(report);
  const { user, attributes } = review ?? report;
  const { verb, group, resource, subresource, namespace, name, path } = attributes;
  const isError = status >= 400;
  // A validation error may quote a Secret's value.
  const hasMessage =
    isError && isObject(body) && (resource !== 'secrets' || [401, 403, 404, 409].includes(status));
  const isStored =
    !isError &&
    path === undefined &&
    !isRead(attributes) &&
    !unstored.test(`${report.attributes.resource}/${subresource}`);
  const created = progress?.admission[0]?.before?.metadata.name;
  return {
    at,
    program: report.sentBy
      ? programLabel(actors.programOf(report.sentBy))
      : (/^[\w-]*/.exec(report.agent.replace('Mozilla', 'chromium'))?.[0] ?? ''),
    action: {
      verb,
      resource: path ?? `${resource}${group && `.${group}`}${subresource && `/${subresource}`}`,
      name: name || (created ?? ''),
      namespace: resource === 'namespaces' ? '' : namespace,
    },
    isReview: review !== undefined,
    authentication: authenticationOf(report, user),
    authorization: authorizationOf(report, rbac),
    admission: admissionOf(report),
    result: {
      status:
        `${status} ${reasons[status] ?? (status === 101 ? 'Switching Protocols' : '')}`.trim(),
      isError,
      message: hasMessage ? String(body['message'] ?? '').slice(0, 400) : '',
      effect: isStored ? (isDryRun ? 'dry-run' : 'stored') : 'none',
    },
  };
}

function authenticationOf({ credential, caller, progress }: ApiReport, user: User): Authentication {
  const isAccount = credential === 'token' && caller.name.startsWith('system:serviceaccount:');
  return {
    method: isAccount ? 'service-account' : (credential ?? 'none'),
    caller: progress === undefined ? '' : caller.name,
    actsAs: user.name === caller.name ? '' : user.name,
    groups: progress === undefined ? [] : user.groups,
  };
}

function authorizationOf(report: ApiReport, rbac: ClusterState): Authorization | undefined {
  const stage = report.progress?.stage;
  if (stage === undefined) return undefined;
  if (stage === 'impersonation')
    return { isAllowed: false, by: 'impersonation', grants: [], moreGrants: 0 };
  const { user, attributes, isAllowed } = reviewOf(report) ?? {
    ...report,
    isAllowed: stage === 'handler',
  };
  return explainAuthorization(rbac, user, attributes, isAllowed, report.progress?.allowedBy);
}

const pluginOf = (name: string): string => name.replace(/ .*/, '');

function admissionOf({ progress, warnings, status }: ApiReport): Admission | undefined {
  const calls = (progress?.admission ?? []).map((call) =>
    call.webhooks ? { ...call, name: `${call.name} (${call.webhooks.join(', ')})` } : call,
  );
  const last = calls.at(-1);
  if (last === undefined) return undefined;
  const changed = new Map<string, string[]>();
  for (const { name, before, after } of calls) {
    const paths = before && after ? changedPaths(before as unknown as Json, after as Json, '') : [];
    if (paths.length > 0) changed.set(name, paths);
  }
  const refusedBy = last.after === undefined && status >= 400 ? last.name : '';
  const others = calls.filter(
    ({ name }) =>
      ![refusedBy, ...changed.keys()].some((shown) => pluginOf(shown) === pluginOf(name)),
  );
  return {
    changes: [...changed].map(([plugin, paths]) => ({ plugin, paths })),
    refusedBy,
    passed: new Set(others.map(({ name }) => name)).size,
    warnings: warnings.map((text) => text.slice(0, 300)),
  };
}

/** Returns the paths of the fields that differ, without their values. */
export function changedPaths(
  before: Json | undefined,
  after: Json | undefined,
  path: string,
): string[] {
  if (before === after) return [];
  const within = (keys: Iterable<string | number>, pathOf: (key: string | number) => string) =>
    [...keys].flatMap((key) =>
      changedPaths((before as never)[key], (after as never)[key], pathOf(key)),
    );
  if (isObject(before) && isObject(after))
    return within(
      new Set(Object.keys({ ...before, ...after })),
      (key) => `${path}${path && '.'}${key}`,
    );
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return within(before.keys(), (index) => `${path}[${index}]`);
  return [path];
}
