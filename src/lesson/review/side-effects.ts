/** Finds the ways in which a cluster's objects are worse than in another state. Goals and the review share it. */
import type { ApiObject } from '../../api/object.ts';
import { matches, toSelector } from '../../api/selectors.ts';
import type {
  CronJob,
  DaemonSet,
  Deployment,
  Node,
  PodDisruptionBudget,
  ResourceQuota,
  Service,
  StatefulSet,
} from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { matchesWildcard } from '../goals/functions/changes.ts';
import { newTraffic, permissionEffects, type Version } from './access-rules.ts';
import { editedPods } from './edited-pods.ts';
import { isHealthy, maintainedObjects, specOf, subjectOf } from './objects.ts';
import { podRules, without } from './pod-rules.ts';
import {
  effectText,
  type ForbiddenEffects,
  type ObjectRule,
  objectRules,
  type SideEffect,
} from './review.ts';

/** Returns the details of the side effects on an object that still exists. */
type Rule = (before: Version, after: Version) => string[];

const enforceLabel = 'pod-security.kubernetes.io/enforce';

const lost =
  (list: (version: Version) => string[]): Rule =>
  (before, after) =>
    without([...new Set(list(before))], list(after));
const became =
  (test: (object: ApiObject) => boolean | undefined): Rule =>
  (before, after) =>
    test(after.object) && !test(before.object) ? [''] : [];
const lowered =
  (measure: (object: ApiObject) => number, show: (value: number) => unknown = String): Rule =>
  (before, after) => {
    const [from, to] = [measure(before.object), measure(after.object)];
    return to < from ? [`${String(show(from))} → ${String(show(to))}`] : [];
  };

const securityLevels = ['privileged', 'baseline', 'restricted'];

const rules: Partial<Record<ObjectRule, Rule>> = {
  'network-policy': (before, after) => newTraffic(before, after).filter(isUnrestricted),
  traffic: (before, after) => newTraffic(before, after).filter((line) => !isUnrestricted(line)),
  quota: lost(limitsOfNamespace),
  'disruption-budget': lost(budgetsOf),
  'pod-security': lowered(
    ({ metadata }) => Math.max(0, securityLevels.indexOf(metadata.labels?.[enforceLabel] ?? '')),
    (level) => securityLevels[level],
  ),
  'scaled-down': lowered(
    (object) =>
      (object as Deployment).spec?.replicas ??
      (object as DaemonSet).status?.desiredNumberScheduled ??
      0,
  ),
  paused: became(isPaused),
  'unready-endpoints': became((object) => (object as Service).spec?.publishNotReadyAddresses),
  cordoned: became((object) => (object as Node).spec?.unschedulable),
  taint: lost(({ object }) =>
    (object.kind === 'Node' ? ((object as Node).spec?.taints ?? []) : [])
      .filter(({ key }) => !key.startsWith('node.kubernetes.io/'))
      .map(({ key, effect }) => `${key}:${effect}`),
  ),
  unready: became((object) => !isHealthy(object)),
};

function isPaused(object: ApiObject): boolean {
  const { type, rollingUpdate } = (object as StatefulSet).spec?.updateStrategy ?? {};
  const isHeld = (object as Deployment).spec?.paused ?? (object as CronJob).spec?.suspend;
  return isHeld ?? (type === 'OnDelete' || (rollingUpdate?.partition ?? 0) > 0);
}

const isUnrestricted = (line: string): boolean => line.endsWith(' any');

export function findSideEffects(
  before: ClusterState,
  after: ClusterState,
  wanted: readonly ObjectRule[] = objectRules,
): SideEffect[] {
  const current = maintainedObjects(after);
  const earlier = maintainedObjects(before);
  const added = [...current].flatMap(([key, object]) => (earlier.has(key) ? [] : object));
  const ofObjects = [...earlier].flatMap(([key, object]) => {
    const now = current.get(key) ?? added.find((each) => replaces(each, object));
    return wanted.flatMap((rule) => {
      const details = now
        ? detailsOf(rule, { object, state: before }, { object: now, state: after })
        : rule === 'deleted'
          ? ['']
          : [];
      const { namespace } = object.metadata;
      return [...new Set(details)].map((detail) => ({
        rule,
        subject: subjectOf(object),
        namespace,
        detail,
      }));
    });
  });
  return [
    ...ofObjects,
    ...(wanted.includes('edited-pod') ? editedPods(after) : []),
    ...(wanted.includes('permissions') ? permissionEffects('permissions', after, before) : []),
    ...(wanted.includes('lost-permissions')
      ? permissionEffects('lost-permissions', before, after)
      : []),
  ];
}

export const findForbidden = (
  before: ClusterState,
  after: ClusterState,
  forbidden: ForbiddenEffects,
): SideEffect[] =>
  findSideEffects(before, after, forbidden.rules).filter((effect) => {
    const words = effectText(effect).split(' ');
    return !forbidden.except.some((exception) =>
      exception.split(' ').every((pattern, i) => matchesWildcard(pattern, words[i] ?? '')),
    );
  });

/** Whether a workload's Pods take the place of another's, as after a change of its name. */
function replaces(object: ApiObject, original: ApiObject): boolean {
  if (object.metadata.namespace !== original.metadata.namespace) return false;
  const labels = (object as Deployment).spec?.template?.metadata?.labels;
  const selector = specOf(original) && (original as Deployment).spec?.selector;
  return object.kind === original.kind && !!selector && matches(toSelector(selector), labels);
}

function detailsOf(rule: ObjectRule, before: Version, after: Version): string[] {
  const ofSpec = podRules[rule];
  if (ofSpec === undefined) return rules[rule]?.(before, after) ?? [];
  const [one, other] = [before, after].map(({ object, state }) => {
    const spec = specOf(object);
    // The scheduler, not a person, sets a Pod's node.
    const own = spec && object.kind === 'Pod' ? { ...spec, nodeName: '' } : spec;
    return own && { spec: own, state, namespace: object.metadata.namespace };
  });
  return one && other ? ofSpec(one, other) : [];
}

/** Returns the resources that a namespace's quotas limit for all of its Pods, and its LimitRanges. */
function limitsOfNamespace({ object, state }: Version): string[] {
  if (object.kind !== 'Namespace') return [];
  const inside = <T extends ApiObject>(kind: string): T[] =>
    [...state.of<T>(kind).values()].filter(
      (each) => each.metadata.namespace === object.metadata.name,
    );
  return inside<ResourceQuota>('ResourceQuota')
    .filter(({ spec }) => !spec?.scopes?.length && !spec?.scopeSelector)
    .flatMap(({ spec }) => Object.keys(spec?.hard ?? {}))
    .map((resource) => resource.replace(/^(count\/|requests\.)/, ''))
    .concat(inside('LimitRange').map(({ kind }) => kind));
}

/** Returns an item for each budget that keeps at least one Pod of a workload. */
function budgetsOf({ object, state }: Version): string[] {
  const labels = (object as Deployment).spec?.template?.metadata?.labels;
  if (labels === undefined) return [];
  return [...state.of<PodDisruptionBudget>('PodDisruptionBudget').values()]
    .filter(({ metadata }) => metadata.namespace === object.metadata.namespace)
    .filter(({ spec }) => matches(toSelector(spec?.selector), labels))
    .filter(({ spec }) => !/^0%?$/.test(`${spec?.minAvailable}`) && spec?.maxUnavailable !== '100%')
    .map(() => '');
}
