/**
 * Audit logging (`--audit-policy-file`, `--audit-log-path`): one line of JSON for each stage of a
 * request. The first matching rule applies. Upstream: apiserver pkg/audit (policy/checker.go,
 * request.go), plugin/pkg/audit/log.
 *
 * Simplified (Auditing and encryption): Audit events go only to the log file. There is no webhook
 * backend, no batching and no audit metric.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Status } from '../../api/status.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import type { Json } from '../../lib/json.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { listConfigFields, settingsOfFields } from '../../lib/settings.ts';
import { readConfigFile } from '../client/config-file.ts';
import { type Shape, stringList } from '../client/config-shape.ts';
import {
  type AuditAttributes,
  type AuditStage,
  type Policy,
  type Rule,
  auditLevelOf,
} from './audit-rules.ts';
import { markLoaded } from './loaded-files.ts';
import type { RequestContext, User } from './request-context.ts';
import { auditPolicy } from './settings.ts';

export interface AuditedRequest {
  readonly context: RequestContext;
  readonly startedAt: number;
  /** The authenticated user, before any impersonation. */
  readonly caller: User;
  readonly sourceIp: string | undefined;
}

/** A request's response so far. */
export interface AuditedResponse {
  readonly status: number;
  readonly body?: unknown;
}

const resourcesShape: Shape = {
  struct: 'GroupResources',
  fields: { group: 'string', resources: stringList, resourceNames: stringList },
};
const ruleShape: Shape = {
  struct: 'PolicyRule',
  fields: {
    level: 'string',
    users: stringList,
    userGroups: stringList,
    verbs: stringList,
    namespaces: stringList,
    resources: { item: resourcesShape },
    nonResourceURLs: stringList,
    omitStages: stringList,
  },
};
const shape: Shape = {
  struct: 'Policy',
  fields: { rules: { item: ruleShape }, omitStages: stringList },
};

/** Reads an audit policy. Returns an error message if it is invalid. */
export function readAuditPolicy(process: Process, path: string): Policy | string {
  const before = 'loading audit policy file: ';
  const file = readConfigFile(process.files.read(path) ?? '', {
    kind: 'Policy',
    apiVersion: /^audit\.k8s\.io\/v1$/,
    scheme: 'pkg/audit/scheme.go:30',
    ...(hasCorrection(process.machine, 'auditAndEncryptionChecks') && { shape }),
  });
  if (typeof file === 'string') return `${before}failed decoding: ${file}: from file ${path}`;
  const policy = file as Policy;
  const { rules = [], omitStages } = policy;
  if (rules.length === 0) return `${before}loaded illegal policy with 0 rules from file ${path}`;
  const problem =
    stagesProblem(omitStages, 'omitStages') ??
    rules.map((rule, i) => ruleProblem(rule, `rules[${i}]`)).find(Boolean);
  if (problem !== undefined) return `${before}${problem}: from file ${path}`;
  const omits = rules.some(({ omitManagedFields }) => omitManagedFields);
  const fields = listConfigFields(auditPolicy, omits ? { ...file, omitManagedFields: true } : file);
  reportNotSimulated(process, auditPolicy, settingsOfFields(fields));
  markLoaded(process, path);
  return policy;
}

function stagesProblem(stages: readonly string[] = [], path: string): string | undefined {
  const allowed = 'RequestReceived,ResponseStarted,ResponseComplete,Panic';
  const at = stages.findIndex((stage) => !allowed.split(',').includes(stage));
  return at < 0
    ? undefined
    : `${path}[${at}]: Invalid value: "${stages[at]}": allowed stages are ${allowed}`;
}

function ruleProblem(rule: Rule, path: string): string | undefined {
  const { level, nonResourceURLs: urls = [], resources = [], namespaces = [] } = rule;
  if (!level) return `${path}.level: Required value`;
  if (!/^(None|Metadata|Request|RequestResponse)$/.test(level))
    return `${path}.level: Unsupported value: "${level}": supported values: "None", "Metadata", "Request", "RequestResponse"`;
  if (urls.length > 0 && resources.length + namespaces.length > 0)
    return `${path}.nonResourceURLs: Invalid value: []string{"${urls.join('", "')}"}: rules cannot apply to both regular resources and non-resource URLs`;
  return stagesProblem(rule.omitStages, `${path}.omitStages`);
}

/** Creates the log file, which only its owner may read. Returns an error message if it is not writable. */
export function ensureLogFile({ files, machine }: Process, path: string): string | undefined {
  if (path === '-' || !hasCorrection(machine, 'auditAndEncryptionChecks')) return undefined;
  files.makeDirectory(path.slice(0, path.lastIndexOf('/') + 1));
  const error = files.stat(path) ? files.append(path, '') : files.write(path, '', 0o600);
  return error && `ensureLogFile: open ${path}: ${errnoMessage(error).toLowerCase()}`;
}

export class AuditLog {
  /** The number of events logged so far. */
  eventCount = 0;
  private readonly process: Process;
  readonly policy: Policy;
  readonly path: string;
  private readonly ids = new WeakMap<RequestContext, string>();

  /** @param path the log file, or `-` for standard output. */
  constructor(process: Process, policy: Policy, path: string) {
    this.process = process;
    this.policy = policy;
    this.path = path;
    process.files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
  }

  /** Logs that a request has reached a stage, if the policy asks for it. */
  record(request: AuditedRequest, stage: AuditStage, outcome?: AuditedResponse): void {
    const level = auditLevelOf(
      this.policy,
      attributesOf(request),
      stage,
      request.context.server.release,
    );
    if (level === 'None') return;
    this.eventCount += 1;
    const line = JSON.stringify(this.event(level, request, stage, outcome));
    if (this.path === '-') this.process.print(`${line}\n`);
    else this.process.files.append(this.path, `${line}\n`);
  }

  private event(
    level: Rule['level'],
    { context, startedAt, caller, sourceIp }: AuditedRequest,
    stage: AuditStage,
    outcome: AuditedResponse | undefined,
  ): object {
    const { request, route, user } = context;
    const { site } = this.process;
    const id = this.ids.get(context) ?? site.randomFor('id', 'audit event').uuid();
    this.ids.set(context, id);
    const isRequested = level === 'Request' || level === 'RequestResponse';
    return {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level,
      auditID: id,
      stage,
      requestURI: uriOf(context),
      verb: verbOf(context),
      user: userInfoOf(caller),
      impersonatedUser: user === caller || outcome === undefined ? undefined : userInfoOf(user),
      sourceIPs: sourceIp === undefined ? undefined : [sourceIp],
      userAgent: request.headers?.['user-agent'],
      objectRef: route.resource === undefined ? undefined : objectRef(context, outcome),
      responseStatus: outcome && responseStatusOf(outcome),
      requestObject: isRequested && stage !== 'RequestReceived' ? request.body : undefined,
      responseObject:
        level === 'RequestResponse' && stage === 'ResponseComplete' ? outcome?.body : undefined,
      requestReceivedTimestamp: formatMicroTime(site.clock - (site.now - startedAt)),
      stageTimestamp: formatMicroTime(site.clock),
      annotations:
        context.decision === undefined
          ? undefined
          : {
              'authorization.k8s.io/decision': context.decision,
              ...context.auditAnnotations,
            },
    };
  }
}

function uriOf({ request: { path, query = {} } }: RequestContext): string {
  const search = Object.entries(query).map(
    ([name, value]) => `${name}=${encodeURIComponent(String(value))}`,
  );
  return search.length === 0 ? path : `${path}?${search.join('&')}`;
}

const verbOf = ({ request, route }: RequestContext): string =>
  route.resource === undefined ? request.method.toLowerCase() : route.verb;

const userInfoOf = ({ name, uid, groups, extra }: User): object => ({
  username: name,
  uid,
  groups,
  extra,
});

function responseStatusOf({ status: code, body }: AuditedResponse): object {
  if (code < 400) return { metadata: {}, code };
  const { status, message, reason, details } = (body ?? {}) as Partial<Status>;
  return { metadata: {}, status, message, reason, details, code };
}

function objectRef({ route, request }: RequestContext, outcome: AuditedResponse | undefined): Json {
  const { plural, namespace, group, version, subresource } = route;
  // The name of a new object is known only after the handler has decoded the body.
  const body = outcome && (request.body as Partial<ApiObject> | undefined);
  const name = route.name || (body?.metadata?.name ?? '');
  const given = {
    resource: plural,
    namespace,
    name,
    apiGroup: group,
    apiVersion: version,
    subresource,
  };
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== ''));
}

function attributesOf({ context, caller: user }: AuditedRequest): AuditAttributes {
  const { group, plural: resource, subresource, namespace, name } = context.route;
  const path = context.route.resource === undefined ? context.request.path : undefined;
  return { user, verb: verbOf(context), group, resource, subresource, namespace, name, path };
}
