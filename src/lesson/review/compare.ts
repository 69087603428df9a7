/**
 * Compares the learner's cluster with its start, and with the healthy cluster that the task's own solution
 * leaves. A change counts only if it differs from both, so nothing that the task requires is held against anyone.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Json } from '../../lib/json.ts';
import { fieldChanges } from '../goals/functions/changed-fields.ts';
import { isStaticPod, maintainedObjects, subjectOf } from './objects.ts';
import type { Difference, RepairReview, SideEffect } from './review.ts';
import { findSideEffects } from './side-effects.ts';
import { type ComparedStates, machineEffects, type WorldState } from './world-state.ts';
import { differingLines, fileDifferences, fileEffects } from './compare-files.ts';

type Comparison = Pick<RepairReview, 'leftBroken' | 'sideEffects' | 'differences'>;

/** The side effects that are faults whoever caused them. */
const faults: readonly SideEffect['rule'][] = [
  'unready',
  'cordoned',
  'stopped',
  'disabled',
  'unreachable',
];
/** The fields that the cluster generates, and the names that a path already has. */
const unlistedFields = /\]\.name$|Ref\.(uid|resourceVersion)$/;
const maxValueLength = 160;

const placeOf = ({ subject, namespace }: Pick<SideEffect, 'subject' | 'namespace'>): string =>
  `${subject} ${namespace}`;
/** A line of traffic has one spelling, so one that the start already had is not the learner's. */
const keyOf = (effect: SideEffect): string =>
  `${effect.rule} ${placeOf(effect)} ${effect.rule === 'traffic' ? effect.detail : ''}`;

/** Whether a deleted object is of a kind whose effects have rules of their own. Another may have replaced it. */
const isRemovedPolicy = ({ rule, subject }: SideEffect): boolean =>
  rule === 'deleted' &&
  /^(\w*Role\w*|NetworkPolicy|ResourceQuota|LimitRange|PodDisruptionBudget)\//.test(subject);

const effectsBetween = (before: WorldState, after: WorldState): SideEffect[] => [
  // Other arguments are listed as a difference.
  ...findSideEffects(before.cluster, after.cluster).filter(({ rule }) => rule !== 'arguments'),
  ...machineEffects(before, after),
];

/** @param isRepair if false, the goals judge the fields that the solution sets, and these are left out. */
export function compareStates(states: ComparedStates, isRepair: boolean): Comparison {
  const { start, end, healthy } = states;
  const own = new Set(effectsBetween(start, end).map(keyOf));
  // Where the solution changes a program too, another spelling is no other program.
  // Where a task is to grant permissions, its goals limit them.
  const wanted = isRepair ? (['program'] as const) : (['program', 'permissions'] as const);
  const needed = new Set(findSideEffects(start.cluster, healthy.cluster, wanted).map(keyOf));
  const components = [...healthy.cluster.of('Pod').values()].filter(isStaticPod).map(subjectOf);
  const drained = findSideEffects(start.cluster, healthy.cluster, ['cordoned']).map(
    ({ subject }) => subject,
  );
  const all = effectsBetween(healthy, end);
  const retired = isRepair ? [] : all.filter(({ subject }) => drained.includes(subject));
  // A task that powers off a worker leaves the choice of the worker to the learner.
  const chosen = isRepair
    ? []
    : effectsBetween(start, healthy).filter((each) => !own.has(keyOf(each)));
  const worse = all
    .filter((effect) => !takeAlike(chosen, effect))
    .filter((effect) => !needed.has(keyOf(effect)) && !isRemovedPolicy(effect))
    .filter((effect) => !retired.some((node) => followsFrom(effect, node)));
  const policies = all.filter((effect) => isRemovedPolicy(effect) && own.has(keyOf(effect)));
  const removed = [...retired, ...policies].flatMap(({ rule, subject, namespace }): Difference[] =>
    rule === 'deleted' ? [{ is: 'removed', subject, namespace }] : [],
  );
  const isFault = ({ rule, subject }: SideEffect): boolean =>
    faults.includes(rule) || (rule === 'deleted' && components.includes(subject));
  const files = fileDifferences(states).filter(
    (file) => !removed.some(({ subject }) => subject === `Node/${file.subject}`),
  );
  return {
    leftBroken: isRepair ? worse.filter((each) => !own.has(keyOf(each)) && isFault(each)) : [],
    sideEffects: [...worse.filter((each) => own.has(keyOf(each))), ...fileEffects(files, states)],
    differences: [...removed, ...objectDifferences(states, isRepair), ...files].map(shorten),
  };
}

/** Removes from a list the same effect on another node or machine. Returns whether it had one. */
function takeAlike(effects: SideEffect[], { rule, subject }: SideEffect): boolean {
  const isOfNode = (name: string): boolean => name.startsWith('Node/') || rule === 'unreachable';
  const at = effects.findIndex((each) => each.rule === rule && isOfNode(each.subject));
  return isOfNode(subject) && at >= 0 && effects.splice(at, 1).length > 0;
}

/** Whether an effect comes from deleting or stopping a Node. That does no harm if the solution drains it. */
function followsFrom({ rule, subject }: SideEffect, ofNode: SideEffect): boolean {
  if (ofNode.rule !== 'deleted' && ofNode.rule !== 'unready') return false;
  if (subject.startsWith('DaemonSet/'))
    return rule === (ofNode.rule === 'deleted' ? 'scaled-down' : 'unready');
  const name = ofNode.subject.replace('Node/', '');
  return subject === ofNode.subject || subject === name || subject.endsWith(`-${name}`);
}

function objectDifferences(
  { start, end, healthy }: ComparedStates,
  isRepair: boolean,
): Difference[] {
  const [earlier, wanted] = [maintainedObjects(start.cluster), maintainedObjects(healthy.cluster)];
  const current = maintainedObjects(end.cluster);
  // The solution's new objects may have other names.
  const expectedKinds = [...wanted].flatMap(([key, { kind }]) =>
    earlier.has(key) || current.has(key) ? [] : kind,
  );
  return [...current].flatMap(([key, object]): Difference[] => {
    const [before, ideal] = [earlier.get(key), wanted.get(key)];
    const place = { subject: subjectOf(object), namespace: object.metadata.namespace };
    // A static Pod is compared as its file.
    if (before === object || isStaticPod(object)) return [];
    if (before === undefined && ideal === undefined) {
      if (!expectedKinds.includes(object.kind)) return [{ is: 'added', ...place }];
      expectedKinds.splice(expectedKinds.indexOf(object.kind), 1);
    }
    const fields = before
      ? fieldDifferences(before, object, ideal ?? before, isRepair)
      : extraSettings(object, ideal ?? object);
    return fields.map((field) => ({
      ...place,
      ...field,
    }));
  });
}

/** Returns the top-level settings of a new object that the solution's lacks. The goals judge the others. */
const extraSettings = (actual: ApiObject, healthy: ApiObject): Omit<Difference, 'subject'>[] =>
  fieldDifferences(healthy, actual, healthy, true).filter(
    (field) =>
      field.is !== 'removed' &&
      field.healthy === undefined &&
      /^spec(\.template\.spec)?\.\w+$/.test(field.path ?? ''),
  );

function fieldDifferences(
  before: ApiObject,
  actual: ApiObject,
  healthy: ApiObject,
  isRepair: boolean,
): Omit<Difference, 'subject'>[] {
  const withoutKeys = (path: string): string => path.replaceAll(/\[.*?\]/g, '');
  const own = new Set(fieldChanges(before, actual).map(({ path }) => path));
  const judged = isRepair ? [] : fieldChanges(before, healthy).map(({ path }) => withoutKeys(path));
  const show = (value: Json | undefined): string | undefined =>
    typeof value === 'string' ? value : JSON.stringify(value);
  const changes = fieldChanges(healthy, actual)
    .filter(({ path }) => own.has(path) && !judged.includes(withoutKeys(path)))
    .filter(({ path }) => !unlistedFields.test(path));
  return changes.flatMap((change): Omit<Difference, 'subject'>[] => {
    const { path, from, to, within = path } = change;
    const related = changes.filter((other) => other.within === within);
    // A whole probe or container is one difference.
    if (related.length > 2)
      return change === related[0]
        ? [{ is: to === undefined ? 'removed' : 'added', path: within }]
        : [];
    if (actual.kind === 'Secret') return [{ is: 'changed', path }];
    const lines = differingLines(show(to), show(from));
    return (lines.actual ?? lines.healthy) === undefined ? [] : [{ is: 'changed', path, ...lines }];
  });
}

function shorten(difference: Difference): Difference {
  const [actual, healthy] = [difference.actual, difference.healthy].map((text) =>
    text && text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text,
  );
  return { ...difference, actual, healthy };
}
