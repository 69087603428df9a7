/**
 * Pod Security admission: a namespace's labels restrict what its Pods may do.
 * The rules are those of pod-security-admission admission/admission.go.
 *
 * Simplified (Pod security): Pod Security admission writes no audit annotations. It
 * checks a namespace's existing Pods without a time limit.
 */
import { isDeepEqual } from '../../../../api/equal.ts';
import type { ApiObject } from '../../../../api/object.ts';
import { StatusError, invalidObject } from '../../../../api/status.ts';
import type {
  CronJob,
  Deployment,
  Pod,
  PodSpec,
  PodTemplate,
  PodTemplateSpec,
} from '../../../../api/types.gen.ts';
import type { Server } from '../../request-context.ts';
import { forbid } from '../forbid.ts';
import { cachedObject } from '../namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../plugin.ts';
import { detailsText, evaluatePod } from './evaluate.ts';
import { existingPodWarnings } from './existing-pods.ts';
import { type PodSecurityPolicyLevels, compareLevels, levelText, policyOf } from './policy.ts';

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
    const { context, resource, object } = attributes;
    if (object === undefined) return;
    const judge = resource.kind.kind === 'Namespace' ? judgeNamespace : judgePodSpec;
    for (const warning of judge(attributes, object)) {
      // An update that is retried is judged again.
      if (!context.warnings.includes(warning)) context.warnings.push(warning);
    }
  },
};

function policyOfNamespace(
  { options }: Server,
  namespace: ApiObject | undefined,
): PodSecurityPolicyLevels {
  const defaults = options.podSecurity?.defaults;
  const labels = namespace?.metadata.labels;
  return policyOf(defaults === undefined ? labels : { ...defaults, ...labels });
}

/** Rejects new errors in a namespace's labels. Returns the warnings. */
function judgeNamespace(
  { context: { server }, resource, previous }: AdmissionAttributes,
  object: ApiObject,
): string[] {
  const { name } = object.metadata;
  const { enforce, errors } = policyOfNamespace(server, object);
  const before = previous && policyOfNamespace(server, previous);
  if (errors.length > 0 && !isDeepEqual(errors, before?.errors)) {
    throw new StatusError(invalidObject(resource.kind, name, errors));
  }
  const mayRejectMore =
    before !== undefined &&
    enforce.level !== 'privileged' &&
    (enforce.minor !== before.enforce.minor ||
      compareLevels(enforce.level, before.enforce.level) > 0);
  return mayRejectMore ? existingPodWarnings(server, name, enforce) : [];
}

/** Judges a Pod or a template by the first mode that it violates. Returns the warnings. */
function judgePodSpec(attributes: AdmissionAttributes, object: ApiObject): string[] {
  const { server, route } = attributes.context;
  const policy = policyOfNamespace(server, cachedObject(server, 'namespaces', route.namespace));
  const { modes, templateOf } = judgedKinds[attributes.resource.kind.kind] ?? otherWorkload;
  for (const mode of modes) {
    const level = policy[mode];
    if (level.level === 'privileged') continue;
    const { metadata, spec } = templateOf(object) ?? {};
    if (spec === undefined || exemptions.some((applies) => applies(attributes, spec))) break;
    const violations = evaluatePod(
      { annotations: metadata?.annotations ?? {}, spec },
      level,
      server.release,
    );
    if (violations.length === 0) continue;
    const text = `PodSecurity "${levelText(level)}": ${detailsText(violations)}`;
    return mode === 'warn' ? [`would violate ${text}`] : forbid(attributes, `violates ${text}`);
  }
  return [];
}

interface JudgedKind {
  /** A workload is only warned about: the level is enforced on its Pods. */
  readonly modes: readonly ('enforce' | 'warn')[];
  readonly templateOf: (object: ApiObject) => PodTemplateSpec | undefined;
}

const judgedKinds: Readonly<Record<string, JudgedKind>> = {
  Pod: { modes: ['enforce', 'warn'], templateOf: (object) => object as Pod },
  PodTemplate: { modes: ['warn'], templateOf: (object) => (object as PodTemplate).template },
  CronJob: {
    modes: ['warn'],
    templateOf: (object) => (object as CronJob).spec.jobTemplate.spec?.template,
  },
};
const otherWorkload: JudgedKind = {
  modes: ['warn'],
  templateOf: (object) => (object as Deployment).spec?.template,
};

const exemptions: readonly ((
  attributes: AdmissionAttributes,
  spec: PodSpec,
) => boolean | undefined)[] = [
  ({ context: { server, route, user } }, { runtimeClassName = '' }) => {
    const { namespaces, usernames, runtimeClasses } = server.options.podSecurity?.exemptions ?? {};
    return (
      namespaces?.includes(route.namespace) ||
      usernames?.includes(user.name) ||
      runtimeClasses?.includes(runtimeClassName)
    );
  },
  ({ previous }, spec) => previous?.kind === 'Pod' && keepsImages(spec, (previous as Pod).spec),
];

const imagesOf = ({ containers = [], initContainers = [] }: PodSpec): (string | undefined)[][] =>
  [containers, initContainers].map((list) => list.map(({ image }) => image));

const keepsImages = (spec: PodSpec, before: PodSpec): boolean =>
  isDeepEqual(imagesOf(spec), imagesOf(before)) &&
  (spec.ephemeralContainers ?? []).every(
    ({ name, image }) =>
      before.ephemeralContainers?.find((one) => one.name === name)?.image === image,
  );
