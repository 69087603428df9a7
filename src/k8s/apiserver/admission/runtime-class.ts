/**
 * Applies the overhead and scheduling constraints of a Pod's RuntimeClass.
 * The rules are those of plugin/pkg/admission/runtimeclass/admission.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { canonicalResources } from '../../../api/kinds/resource-list.ts';
import { namesOf } from '../../../api/quota/resource-lists.ts';
import type { Pod, PodSpec, RuntimeClass } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { type Refusal, findRefusal } from '../refusals.ts';
import { forbid, forbidBeforeNaming } from './forbid.ts';
import { lookUp } from './namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { widestTolerations } from './widest-tolerations.ts';

export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    operation === 'CREATE' && kind.kind === 'Pod' && kind.group === '' && subresource === '',
  *admit(attributes, object) {
    const pod = object as Pod;
    const chosen = pod.spec && (yield* classOf(attributes, pod));
    if (!chosen?.overhead && !chosen?.scheduling) return pod;
    const spec = overlay(pod.spec, chosen);
    const reason = findRefusal(contradictions, { given: pod.spec, spec, chosen });
    return reason === undefined ? { ...pod, spec } : forbidBeforeNaming(attributes, pod, reason);
  },
  *validate(attributes) {
    const pod = attributes.object as Pod | undefined;
    if (pod?.spec === undefined) return;
    const fixed = (yield* classOf(attributes, pod))?.overhead?.podFixed;
    if (isDeepEqual(pod.spec.overhead, fixed && canonicalResources(fixed))) return;
    forbid(attributes, fixed ? wrongOverhead : strayOverhead);
  },
};

const classes = 'runtimeclasses.node.k8s.io';

function* classOf(attributes: AdmissionAttributes, pod: Pod): Coroutine<RuntimeClass | undefined> {
  const name = pod.spec.runtimeClassName;
  if (!name || !attributes.context.server.registry.named(classes)) return undefined;
  return (
    (yield* lookUp<RuntimeClass>(attributes.context, classes, name)) ??
    forbidBeforeNaming(attributes, pod, `pod rejected: RuntimeClass ${goQuote(name)} not found`)
  );
}

/** Returns the spec with the values of the class, which replace any that contradict them. */
function overlay(given: PodSpec, { overhead, scheduling }: RuntimeClass): PodSpec {
  const nodeSelector = { ...given.nodeSelector, ...scheduling?.nodeSelector };
  const tolerations = [...(given.tolerations ?? []), ...(scheduling?.tolerations ?? [])];
  return {
    ...given,
    ...(overhead && { overhead: canonicalResources(overhead.podFixed ?? {}) }),
    ...(scheduling && namesOf(nodeSelector).length > 0 && { nodeSelector }),
    ...(scheduling && tolerations.length > 0 && { tolerations: widestTolerations(tolerations) }),
  };
}

const wrongOverhead = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
const strayOverhead =
  'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';

/** The overlay may add to the given spec, but not replace its values. */
const contradictions: readonly Refusal<{ given: PodSpec; spec: PodSpec; chosen: RuntimeClass }>[] =
  [
    ({ given, spec }) =>
      given.overhead !== undefined && !isDeepEqual(given.overhead, spec.overhead) && wrongOverhead,
    ({ given: { nodeSelector: own = {} }, chosen }) => {
      const pairs = Object.entries(chosen.scheduling?.nodeSelector ?? {});
      const [key, value] = pairs.find(([key, value]) => (own[key] ?? value) !== value) ?? [];
      return (
        key !== undefined &&
        `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${own[key]}`
      );
    },
  ];
