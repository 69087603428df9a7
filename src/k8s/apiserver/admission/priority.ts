/**
 * Sets a Pod's priority from its PriorityClass.
 * The rules are those of plugin/pkg/admission/priority/admission.go.
 */
import type { Pod, PriorityClass } from '../../../api/types.gen.ts';
import { type Refusal, findRefusal } from '../refusals.ts';
import type { Server } from '../request-context.ts';
import { forbid, forbidBeforeNaming } from './forbid.ts';
import { lookUp, objectsOf } from './namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';

export const priority: AdmissionPlugin = {
  name: 'Priority',
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    subresource === '' &&
    ((kind.kind === 'Pod' && operation !== 'DELETE') || isPriorityClass(kind)),
  *admit(attributes, object) {
    const { context, resource, operation, previous } = attributes;
    const pod = object as Pod;
    if (resource.kind.kind !== 'Pod' || pod.spec === undefined) return object;
    if (operation === 'UPDATE') return withInherited(pod, previous as Pod | undefined);
    const name = pod.spec.priorityClassName;
    const chosen =
      name && context.server.registry.named(classes)
        ? ((yield* lookUp<PriorityClass>(context, classes, name)) ??
          forbidBeforeNaming(attributes, pod, `no PriorityClass with name ${name} was found`))
        : defaultClassOf(context.server);
    return withClass(attributes, pod, chosen);
  },
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    if (!isPriorityClass(attributes.resource.kind)) return;
    const reason = findRefusal(classRefusals, attributes);
    if (reason !== undefined) forbid(attributes, reason);
  },
};

const isPriorityClass = ({ kind, group }: { kind: string; group: string }): boolean =>
  kind === 'PriorityClass' && group === 'scheduling.k8s.io';

const classes = 'priorityclasses.scheduling.k8s.io';

/** The fields of a Pod's spec that its class determines, and their names in messages. */
const derivedFields = [
  { field: 'priority', title: 'integer value of priority' },
  { field: 'preemptionPolicy', title: 'string value of PreemptionPolicy' },
] as const;

const defaultClassOf = (server: Server): PriorityClass | undefined =>
  objectsOf<PriorityClass>(server, classes)
    .filter(({ globalDefault }) => globalDefault === true)
    .sort((a, b) => (a.value ?? 0) - (b.value ?? 0))[0];

/** Sets the derived fields of a new Pod, which may state them only with the same values. */
function withClass(attributes: AdmissionAttributes, pod: Pod, chosen?: PriorityClass): Pod {
  const spec = {
    ...pod.spec,
    priority: chosen?.value ?? 0,
    preemptionPolicy: chosen?.preemptionPolicy ?? 'PreemptLowerPriority',
  };
  if (chosen !== undefined) spec.priorityClassName = chosen.metadata.name;
  for (const { field, title } of derivedFields) {
    const stated = pod.spec[field] ?? spec[field];
    if (stated === spec[field]) continue;
    forbidBeforeNaming(
      attributes,
      pod,
      `the ${title} (${stated}) must not be provided in pod spec; priority admission controller computed ${spec[field]} from the given PriorityClass name`,
    );
  }
  return { ...pod, spec };
}

/** Restores the derived fields, which a manifest that is sent again omits. */
function withInherited(pod: Pod, previous: Pod | undefined): Pod {
  let { spec } = pod;
  for (const { field } of derivedFields) {
    if (spec[field] === undefined && previous?.spec?.[field] !== undefined) {
      spec = { ...spec, [field]: previous.spec[field] };
    }
  }
  return spec === pod.spec ? pod : { ...pod, spec };
}

const classRefusals: readonly Refusal<AdmissionAttributes>[] = [
  ({ operation, context }) =>
    operation === 'DELETE' &&
    /^system-(node|cluster)-critical$/.test(context.route.name) &&
    'this is a system priority class and cannot be deleted',
  ({ operation, context, object }) => {
    if ((object as PriorityClass | undefined)?.globalDefault !== true) return false;
    const holder = defaultClassOf(context.server)?.metadata.name;
    const isFree =
      holder === undefined || (operation === 'UPDATE' && holder === object?.metadata.name);
    return (
      !isFree && `PriorityClass ${holder} is already marked as default. Only one default can exist`
    );
  },
];
