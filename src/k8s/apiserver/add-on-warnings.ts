/** Tells a user who installs or configures a network add-on which parts of it are simulated. */
import type { ApiObject } from '../../api/object.ts';
import type { DaemonSet } from '../../api/types.gen.ts';
import { calicoNote, otherNetworkPluginNote } from '../../host/notes/network-plugins.ts';
import { noEffectNote } from '../../lib/settings.ts';

/** The notes for a DaemonSet, by the image of a container. The first match applies. */
const notesByImage: readonly (readonly [RegExp, string])[] = [
  [/\/(cilium|weave-kube|kube-router|kube-ovn|antrea-[\w-]+)[:@]/, otherNetworkPluginNote],
  [/calico\/node:/, calicoNote],
];

export function addOnWarning(object: ApiObject): string | undefined {
  const { apiVersion = '', kind = '' } = object;
  if (apiVersion === 'apps/v1' && kind === 'DaemonSet') {
    // Canal runs Calico's images on flannel's network.
    if (object.metadata.name === 'canal') return otherNetworkPluginNote;
    const containers = (object as unknown as DaemonSet).spec?.template.spec?.containers ?? [];
    return notesByImage.find(([pattern]) =>
      containers.some(({ image = '' }) => pattern.test(image)),
    )?.[1];
  }
  if (
    object.metadata.name === 'gateways.gateway.networking.k8s.io' &&
    object.metadata.annotations?.['gateway.networking.k8s.io/bundle-version'] === 'v1.7.0'
  )
    return "Kubarium's Gateway API v1.7.0 has only the kinds and fields of v1.6.";
  if (kind === 'Service') {
    const key = Object.keys(object.metadata.annotations ?? {}).find((one) =>
      one.startsWith('projectcalico.org/'),
    );
    return key && noEffectNote('annotation', key, 'Calico');
  }
  if (!/^((crd\.)?projectcalico\.org|operator\.tigera\.io)\//.test(apiVersion)) return undefined;
  if (kind === 'Installation')
    return `${calicoNote} The operator starts only calico-node and calico-kube-controllers.`;
  if (/^(IPPool|IPAMBlock|BlockAffinity|TigeraStatus)$/.test(kind)) return undefined;
  const advice = kind.endsWith('Policy') ? ' Use a NetworkPolicy of networking.k8s.io/v1.' : '';
  return `Kubarium does not simulate Calico's ${kind}, so this has no effect here.${advice}`;
}
