/**
 * Sets a Pod's priority from its PriorityClass. Follows plugin/pkg/admission/priority/admission.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import type { Pod, PriorityClass } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { readEntry } from '../storage.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { objectsOf } from './namespace-contents.ts';
import { forbid, forbidBeforeNaming } from './forbid.ts';

type Preemption = 'Never' | 'PreemptLowerPriority';

export const priority: AdmissionPlugin = {
  name: 'Priority',
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    subresource === '' &&
    ((kind.kind === 'Pod' && operation !== 'DELETE') || isPriorityClass(kind)),
  *admit(attributes, object) {
    if (isPriorityClass(attributes.resource.kind)) return object;
    const pod = object as Pod;
    if (pod.spec === undefined) return pod;
    if (attributes.operation === 'UPDATE') return keepPriority(pod, attributes.previous as Pod);
    const found = yield* classOf(attributes, pod);
    const value = found?.value ?? 0;
    const { spec } = pod;
    if (spec.priority !== undefined && spec.priority !== null && spec.priority !== value) {
      forbidBeforeNaming(
        attributes,
        pod,
        'the integer value of priority (' +
          spec.priority +
          ') must not be provided in pod spec; priority admission controller computed ' +
          value +
          ' from the given PriorityClass name',
      );
    }
    const policy = (found?.preemptionPolicy ?? 'PreemptLowerPriority') as Preemption;
    if (spec.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy) {
      forbidBeforeNaming(
        attributes,
        pod,
        `the string value of PreemptionPolicy (${spec.preemptionPolicy}) ` +
          'must not be provided in pod spec; priority admission controller computed ' +
          `${policy} from the given PriorityClass name`,
      );
    }
    const name = found?.metadata.name ?? spec.priorityClassName;
    return {
      ...pod,
      spec: {
        ...spec,
        priority: value,
        preemptionPolicy: policy,
        ...(name ? { priorityClassName: name } : {}),
      },
    } as Pod;
  },
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    if (!isPriorityClass(attributes.resource.kind)) return;
    if (attributes.operation !== 'DELETE') checkDefault(attributes);
    else if (/^system-(node|cluster)-critical$/.test(attributes.context.route.name))
      forbid(attributes, 'this is a system priority class and cannot be deleted');
  },
};

/** Keeps the fields that this plugin set, which a client that resends its manifest omits. */
function keepPriority(pod: Pod, { spec: before }: Pod): Pod {
  const { spec } = pod;
  if (spec === undefined || before === undefined) return pod;
  const isComplete = (name: 'priority' | 'preemptionPolicy') =>
    spec[name] !== undefined || before[name] === undefined;
  if (isComplete('priority') && isComplete('preemptionPolicy')) return pod;
  const { priority: value, preemptionPolicy: policy } = before;
  return {
    ...pod,
    spec: {
      ...spec,
      ...(isComplete('priority') ? {} : { priority: value }),
      ...(isComplete('preemptionPolicy') ? {} : { preemptionPolicy: policy }),
    },
  } as Pod;
}

const isPriorityClass = ({ kind, group }: { kind: string; group: string }): boolean =>
  kind === 'PriorityClass' && group === 'scheduling.k8s.io';

/** Rejects a second default PriorityClass. */
function checkDefault(attributes: AdmissionAttributes): void {
  const { globalDefault, metadata } = attributes.object as PriorityClass;
  if (globalDefault !== true) return;
  const classes = objectsOf(attributes.context.server, 'priorityclasses.scheduling.k8s.io');
  const name = defaultClass(classes.map((object) => ({ object })))?.metadata.name;
  if (name === undefined || (attributes.operation === 'UPDATE' && name === metadata.name)) return;
  forbid(
    attributes,
    `PriorityClass ${name} is already marked as default. Only one default can exist`,
  );
}

/** Returns the Pod's PriorityClass, or else the cluster's default. */
function* classOf(attributes: AdmissionAttributes, pod: Pod): Coroutine<PriorityClass | undefined> {
  const { context } = attributes;
  const classes = context.server.registry.named('priorityclasses.scheduling.k8s.io');
  if (classes === undefined) return undefined;
  const name = pod.spec?.priorityClassName;
  if (!name) return defaultClass(classes.cache.range(classes.prefix, classes.prefixEnd));
  const key = classes.key('', name);
  const entry = classes.cache.get(key) ?? (yield* readEntry(context, key));
  if (entry === undefined)
    forbidBeforeNaming(attributes, pod, `no PriorityClass with name ${name} was found`);
  return entry?.object as PriorityClass | undefined;
}

function defaultClass(entries: readonly { object: ApiObject }[]): PriorityClass | undefined {
  const defaults = entries
    .map(({ object }) => object as PriorityClass)
    .filter(({ globalDefault }) => globalDefault === true);
  return defaults.sort((a, b) => a.value - b.value)[0];
}
