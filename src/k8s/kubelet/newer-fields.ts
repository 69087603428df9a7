/** The fields of a Pod that a kubelet ignores because it is older than the API server. */
import { mapField, mapItems, without } from '../../api/kinds/path-copy.ts';
import { isSidecar } from '../../api/kinds/pod/queries.ts';
import type { Container, Pod, PodSpec } from '../../api/types.gen.ts';
import {
  addedInNote,
  type Difference,
  differences,
  releaseHas,
} from '../../lib/kubernetes/differences.ts';

/** Returns a spec without a feature, or the same spec if it does not use it. */
type Removal = (spec: PodSpec) => PodSpec;

const inContainers =
  (remove: (container: Container, isInit: boolean) => Container): Removal =>
  (spec) => {
    const next = mapField(spec, 'containers', (list) =>
      mapItems(list, (one) => remove(one, false)),
    );
    return mapField(next, 'initContainers', (list) => mapItems(list, (one) => remove(one, true)));
  };

const exclude = <T>(list: readonly T[], isNewer: (item: T) => unknown): readonly T[] =>
  list.some(isNewer) ? list.filter((item) => !isNewer(item)) : list;

const features: readonly (readonly [Difference, string, Removal])[] = [
  ['PodLevelResources', 'spec.resources', (spec) => without(spec, 'resources')],
  ['HostnameOverride', 'spec.hostnameOverride', (spec) => without(spec, 'hostnameOverride')],
  [
    'ImageVolume',
    'An image volume',
    (spec) => mapField(spec, 'volumes', (list) => exclude(list, ({ image }) => image)),
  ],
  [
    'EnvFiles',
    'fileKeyRef',
    inContainers((one) =>
      mapField(one, 'env', (list) => exclude(list, ({ valueFrom }) => valueFrom?.fileKeyRef)),
    ),
  ],
  [
    'ContainerRestartRules',
    "A container's restartPolicy",
    inContainers((one, isInit) =>
      isInit && isSidecar(one) ? one : without(without(one, 'restartPolicy'), 'restartPolicyRules'),
    ),
  ],
  [
    'restartAllContainers',
    'RestartAllContainers',
    inContainers((one) =>
      mapField(one, 'restartPolicyRules', (list) =>
        exclude(list, ({ action }) => action !== 'Restart'),
      ),
    ),
  ],
];

/** Returns a Pod as a kubelet of this release reads it, and a note for each feature that it lacks. */
export function withoutNewerFields(
  pod: Pod,
  release: string,
): { readonly pod: Pod; readonly notes: readonly string[] } {
  let { spec } = pod;
  const notes: string[] = [];
  for (const [difference, what, remove] of features) {
    const next = releaseHas(release, difference) ? spec : remove(spec);
    if (next !== spec)
      notes.push(addedInNote(what, differences[difference], 'this kubelet', release));
    spec = next;
  }
  return { pod: spec === pod.spec ? pod : { ...pod, spec }, notes };
}
