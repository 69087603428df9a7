/** Compares one selector with the labels of the Pods in its namespace. */
import type { ApiObject } from '../../../../api/object.ts';
import { formatLabels, formatSelector, matches } from '../../../../api/selectors.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { controllerRefOf } from '../../../../k8s/controllers/owner.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/labels.ts';
import { byName } from '../../../diagrams/builder.ts';
import type { FormContext, Outline } from '../../form.ts';
import { deletionOf, historiesOf, type History, lastChangeOf } from '../../object-histories.ts';
import { isDeleted } from '../../object-items.ts';
import {
  type Condition,
  conditionsOf,
  parseConditions,
  selectsPods,
  typedSelector,
} from './selectors.ts';

export interface SelectorFacts {
  /** The object that has the selector. */
  readonly holder?: ApiObject;
  readonly outline?: Outline;
  readonly command?: string;
  readonly conditions?: readonly Condition[] | undefined;
  /** The conditions before a change. */
  readonly earlier?: readonly Condition[] | undefined;
  /** When it was created, changed or typed. */
  readonly at?: Ms | undefined;
}

export interface ComparedPod extends History<Pod> {
  readonly isSelected: boolean;
  readonly wasSelected: boolean;
  readonly relabelledAt: Ms | undefined;
  readonly deletedAt: Ms | undefined;
}

export interface Comparison {
  readonly selector: SelectorFacts;
  readonly pods: readonly ComparedPod[];
  readonly selected: number;
}

/** Returns the Deployment or other workload that a Pod belongs to. */
export function workloadOf(pod: ApiObject, { observer }: FormContext): ApiObject | undefined {
  const owner = observer.objects.get(controllerRefOf(pod)?.uid ?? '');
  return owner?.kind === 'ReplicaSet'
    ? (observer.objects.get(controllerRefOf(owner)?.uid ?? '') ?? owner)
    : owner;
}

/** Returns a Service that selects a Pod or just did, or else the Pod's workload. */
function holderFor(pod: ApiObject, context: FormContext): ApiObject | undefined {
  const versions = [pod, context.changes.before(pod) ?? pod];
  const service = historiesOf('Service', pod.metadata.namespace, context).find(
    ({ object, first = object }) =>
      [object, first].some((each) =>
        versions.some(({ metadata }) => matches(conditionsOf(each), metadata.labels)),
      ),
  );
  return (
    service?.object ?? versions.flatMap((each) => workloadOf(each, context) ?? []).find(selectsPods)
  );
}

function selectorOf(holder: ApiObject, context: FormContext): SelectorFacts {
  if (isDeleted(holder, context)) return { holder };
  const conditions = conditionsOf(holder);
  const change = context.changes
    .writesOf(holder)
    .findLast(
      ({ previous }) =>
        !previous || formatSelector(conditionsOf(previous)) !== formatSelector(conditions),
    );
  return {
    holder,
    conditions,
    earlier: change?.previous && conditionsOf(change.previous),
    at: change?.at,
  };
}

function chooseSelector(context: FormContext): SelectorFacts {
  const { objects, outlines } = context;
  const outline = outlines.find(selectsPods);
  const holders = objects.filter(
    (each) => selectsPods(each) && (outline ?? each).kind === each.kind,
  );
  const named = holders.find((each) => !isDeleted(each, context));
  if (named) return selectorOf(named, context);
  if (outline) return { outline };
  const given = typedSelector(context) ?? { conditions: parseConditions(context.selector) };
  if (given.conditions) return given;
  const holder =
    holders[0] ?? (objects.length === 1 ? objects[0] && holderFor(objects[0], context) : undefined);
  return holder ? selectorOf(holder, context) : {};
}

export function compare(context: FormContext): Comparison {
  const selector = chooseSelector(context);
  const { holder = context.objects[0], outline, conditions, earlier, at } = selector;
  const namespace = holder?.metadata.namespace ?? outline?.namespace ?? 'default';
  const pods = historiesOf<Pod>('Pod', namespace, context)
    .map((pod) => ({
      ...pod,
      isSelected: matches(conditions, pod.object.metadata.labels),
      wasSelected:
        pod.first !== undefined &&
        matches(at === undefined ? conditions : earlier, pod.first.metadata.labels),
      relabelledAt: lastChangeOf(pod, ({ metadata }) => formatLabels(metadata.labels))?.at,
      deletedAt: deletionOf(pod)?.at,
    }))
    // A deleted Pod stays only as the result of a command's selector.
    .filter(
      ({ object, deletedAt = -1 }) =>
        !isDeleted(object, context) || (!selector.holder && deletedAt >= (at ?? 0)),
    )
    .sort((a, b) => Number(!a.first) - Number(!b.first) || byName(a.object, b.object));
  return { selector, pods, selected: pods.filter(({ isSelected }) => isSelected).length };
}

export function momentsOf({ selector: { at, conditions }, pods, selected }: Comparison): Moment[] {
  const moments: Moment[] = [];
  if (at !== undefined && conditions)
    moments.push({
      id: 'selector',
      at,
      sentence: say('selectorSet', formatSelector(conditions) || '{}'),
    });
  const relabelled = pods.flatMap(({ relabelledAt }) => relabelledAt ?? []);
  if (relabelled.length > 0)
    moments.push({
      id: 'relabelled',
      at: Math.min(...relabelled),
      sentence: say('relabelled', relabelled.length),
    });
  if (moments.length > 0 && conditions)
    moments.push({
      id: 'matched',
      at: Math.max(...moments.map((each) => each.at)),
      sentence: say('matched', selected, pods.length),
    });
  const deleted = pods.flatMap(({ deletedAt }) => deletedAt ?? []);
  if (deleted.length > 0)
    moments.push({
      id: 'deleted',
      at: Math.min(...deleted),
      sentence: say('deleted', deleted.length),
    });
  return moments;
}
