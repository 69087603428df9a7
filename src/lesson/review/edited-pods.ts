/** Finds Pods that were changed in place. Their replacements come from the template, without the change. */
import type { Container, Pod } from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { controllerOf, isDeleting, specOf, subjectOf, workloadOf } from './objects.ts';
import type { SideEffect } from './review.ts';

export function editedPods(state: ClusterState): SideEffect[] {
  const hasDefaults = state.of('LimitRange').size > 0;
  return [...state.of<Pod>('Pod').values()].flatMap((pod) => {
    const owner = controllerOf(pod, state);
    // The Pods of other controllers may come from an earlier template.
    if (owner?.kind !== 'ReplicaSet' || isDeleting(pod)) return [];
    const subject = subjectOf(workloadOf(pod, state));
    return (specOf(owner)?.containers ?? [])
      .flatMap((template) => {
        const own = pod.spec.containers.find(({ name }) => name === template.name) ?? template;
        if (own.image !== template.image) return 'image';
        return isResized(own, template, hasDefaults) ? 'resources' : [];
      })
      .map((detail) => ({
        rule: 'edited-pod',
        subject,
        namespace: pod.metadata.namespace,
        detail,
      }));
  });
}

/** @param hasDefaults whether a LimitRange may have added resources. */
function isResized(own: Container, { resources = {} }: Container, hasDefaults: boolean): boolean {
  const wanted = {
    limits: resources.limits ?? {},
    requests: { ...resources.limits, ...resources.requests },
  };
  return (['limits', 'requests'] as const).some((type) => {
    const actual = own.resources?.[type] ?? {};
    const names = Object.keys({ ...wanted[type], ...(!hasDefaults && actual) });
    return names.some((name) => actual[name] !== wanted[type][name]);
  });
}
