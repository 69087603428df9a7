/**
 * Pod Security admission: a namespace's labels restrict what its Pods may do. Follows
 * plugin/pkg/admission/security/podsecurity/admission.go and pod-security-admission
 * admission/admission.go.
 *
 * Simplified (Pod security): Pod Security admission writes no audit annotations. It
 * checks a namespace's existing Pods without a time limit.
 */
import type { ApiObject } from '../../../../api/object.ts';
import { StatusError, invalidObject } from '../../../../api/status.ts';
import { isDeepEqual } from '../../../../api/equal.ts';
import type {
  CronJob,
  Deployment,
  Namespace,
  Pod,
  PodTemplate,
  PodTemplateSpec,
} from '../../../../api/types.gen.ts';
import type { Server } from '../../request-context.ts';
import { objectsOf } from '../namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../plugin.ts';
import { forbid } from '../forbid.ts';
import type { PodLike } from './check.ts';
import { detailsText, evaluatePod, reasonsText } from './evaluate.ts';
import {
  compareLevels,
  isSameLevel,
  levelText,
  type LevelVersion,
  type PodSecurityPolicyLevels,
  policyOf,
} from './policy.ts';

/** Kinds whose Pods are made from a template. */
const workloads = new Set([
  'ReplicationController',
  'PodTemplate',
  'ReplicaSet',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
]);
const workloadGroups = new Set(['', 'apps', 'batch']);
/** The maximum number of existing Pods that are checked in a namespace. */
const podsMax = 3_000;

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  handles({ operation, resource: { kind }, subresource = '', context }) {
    if (operation === 'DELETE' || subresource !== '') return false;
    if (kind.kind === 'Pod' && kind.group === '') {
      return (
        context.route.subresource === '' || context.route.subresource === 'ephemeralcontainers'
      );
    }
    if (context.route.subresource !== '') return false;
    if (kind.kind === 'Namespace') return true;
    return workloads.has(kind.kind) && workloadGroups.has(kind.group);
  },
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    const { object } = attributes;
    if (object === undefined) return;
    if (isExempt(attributes, object)) return;
    if (object.kind === 'Namespace') checkNamespace(attributes, object as Namespace);
    else if (object.kind === 'Pod') checkPod(attributes, object as Pod);
    else checkWorkload(attributes, object);
  },
};

function checkPod(attributes: AdmissionAttributes, pod: Pod): void {
  const policy = policyOfNamespace(attributes);
  const { enforce, warn } = policy;
  if (isFullyPrivileged(policy)) return;
  const previous = attributes.previous as Pod | undefined;
  if (previous !== undefined && !isSignificant(pod, previous)) return;
  const subject: PodLike = { annotations: pod.metadata.annotations ?? {}, spec: pod.spec };
  const findings = evaluatePod(subject, enforce, attributes.context.server.release);
  if (findings.length > 0) {
    forbid(attributes, `violates PodSecurity "${levelText(enforce)}": ${detailsText(findings)}`);
  }
  warnAboutViolations(attributes, subject, warn);
}

const isFullyPrivileged = ({ enforce, audit, warn }: PodSecurityPolicyLevels): boolean =>
  [enforce, audit, warn].every(({ level }) => level === 'privileged');

/** Whether an update adds or removes containers, or changes an image. */
function isSignificant({ spec }: Pod, { spec: old }: Pod): boolean {
  for (const side of ['containers', 'initContainers'] as const) {
    const [now, before] = [spec[side] ?? [], old[side] ?? []];
    if (now.length !== before.length) return true;
    if (now.some(({ image }, index) => image !== before[index]?.image)) return true;
  }
  const before = old.ephemeralContainers ?? [];
  return (spec.ephemeralContainers ?? []).some(
    ({ name, image }) => before.find((one) => one.name === name)?.image !== image,
  );
}

/** Only warns about a workload. Its Pods are rejected when they are created. */
function checkWorkload(attributes: AdmissionAttributes, object: ApiObject): void {
  const { warn } = policyOfNamespace(attributes);
  if (warn.level === 'privileged') return;
  const template = templateOf(object);
  if (template === undefined) return;
  const { metadata, spec } = template;
  if (spec === undefined) return;
  warnAboutViolations(attributes, { annotations: metadata?.annotations ?? {}, spec }, warn);
}

function templateOf(object: ApiObject): PodTemplateSpec | undefined {
  if (object.kind === 'PodTemplate') return (object as PodTemplate).template;
  if (object.kind === 'CronJob') return (object as CronJob).spec.jobTemplate.spec?.template;
  return (object as Deployment).spec?.template;
}

function warnAboutViolations(
  { context }: AdmissionAttributes,
  subject: PodLike,
  level: LevelVersion,
): void {
  const findings = evaluatePod(subject, level, context.server.release);
  if (findings.length === 0) return;
  warn(context, `would violate PodSecurity "${levelText(level)}": ${detailsText(findings)}`);
}

/** Adds a warning only once, even if the update is retried. */
function warn({ warnings }: AdmissionAttributes['context'], text: string): void {
  if (!warnings.includes(text)) warnings.push(text);
}

function policyOfNamespace({
  context: { server, route },
}: AdmissionAttributes): PodSecurityPolicyLevels {
  const namespaces = server.registry.named('namespaces');
  const entry = namespaces?.cache.get(namespaces.key('', route.namespace));
  return policyWithDefaults(server, entry?.object.metadata.labels);
}

/** The cluster's defaults apply to each mode for which a namespace has no label. */
function policyWithDefaults(
  { options }: Server,
  labels: ApiObject['metadata']['labels'],
): PodSecurityPolicyLevels {
  const defaults = options.podSecurity?.defaults;
  return policyOf(defaults === undefined ? labels : { ...defaults, ...labels });
}

function isExempt(
  { context: { server, route, user } }: AdmissionAttributes,
  object: ApiObject,
): boolean {
  const exemptions = server.options.podSecurity?.exemptions;
  if (exemptions === undefined || object.kind === 'Namespace') return false;
  const { spec } = object.kind === 'Pod' ? (object as Pod) : (templateOf(object) ?? {});
  const { namespaces = [], usernames = [], runtimeClasses = [] } = exemptions;
  return (
    namespaces.includes(route.namespace) ||
    usernames.includes(user.name) ||
    runtimeClasses.includes(spec?.runtimeClassName ?? '')
  );
}

function checkNamespace(
  { context, resource, previous }: AdmissionAttributes,
  namespace: Namespace,
): void {
  const { metadata } = namespace;
  const policy = policyWithDefaults(context.server, metadata.labels);
  const before =
    previous === undefined
      ? undefined
      : policyWithDefaults(context.server, previous.metadata.labels);
  const { errors, enforce } = policy;
  if (errors.length > 0 && !isDeepEqual(errors, before?.errors)) {
    throw new StatusError(invalidObject(resource.kind, metadata.name, errors));
  }
  if (before === undefined || isSameLevel(enforce, before.enforce)) return;
  const isRelaxed =
    enforce.minor === before.enforce.minor &&
    compareLevels(enforce.level, before.enforce.level) < 1;
  if (enforce.level === 'privileged' || isRelaxed) return;
  for (const text of podWarnings(context.server, metadata.name, enforce)) warn(context, text);
}

/** Returns warnings about existing Pods that the new level would reject, grouped by reason. */
function podWarnings(server: Server, namespace: string, level: LevelVersion): readonly string[] {
  const pods = withDistinctOwnersFirst(objectsOf<Pod>(server, 'pods', namespace));
  const namesByReason = new Map<string, string[]>();
  for (const { metadata, spec } of pods.slice(0, podsMax)) {
    const findings = evaluatePod(
      { annotations: metadata.annotations ?? {}, spec },
      level,
      server.release,
    );
    if (findings.length === 0) continue;
    const reason = reasonsText(findings);
    namesByReason.set(reason, [...(namesByReason.get(reason) ?? []), metadata.name]);
  }
  const lines = [...namesByReason]
    .map(([reason, names]) => `${podNamesText(names)}: ${reason}`)
    .sort();
  return [
    ...(pods.length > podsMax
      ? [
          'new PodSecurity enforce level only checked against the first ' +
            `${podsMax} of ${pods.length} existing pods`,
        ]
      : []),
    ...(lines.length === 0
      ? []
      : [
          `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level ` +
            `"${levelText(level)}"`,
        ]),
    ...lines,
  ];
}

/** Formats the first name in sorted order, and the number of other Pods. */
function podNamesText(names: readonly string[]): string {
  const first = names.toSorted()[0] ?? '';
  const others = names.length - 1;
  if (others === 0) return first;
  return others === 1 ? `${first} (and 1 other pod)` : `${first} (and ${others} other pods)`;
}

/** Moves one Pod of each controller to the front, because its other Pods are alike. */
function withDistinctOwnersFirst(pods: readonly Pod[]): readonly Pod[] {
  const seen = new Set<string>();
  const first: Pod[] = [];
  const others: Pod[] = [];
  for (const pod of pods) {
    const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller)?.uid;
    (owner !== undefined && seen.has(owner) ? others : first).push(pod);
    if (owner !== undefined) seen.add(owner);
  }
  return [...first, ...others];
}
