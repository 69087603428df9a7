/** The objects that the provider creates in the world `cloud`, and the images that they need. */
import type { Image } from '../../host/runtime/index.ts';
import { flannelObjects } from '../../k8s/flannel/manifest.ts';
import type { JsonObject } from '../../lib/json.ts';
import { diskObjects } from '../../programs/cloud/csi-controller/objects.ts';
import { serverUrlOf } from '../../programs/kubeadm/configuration.ts';
import { tokenRbacObjects } from '../../programs/kubeadm/phases/bootstrap-token.ts';
import { dnsObjects } from '../../programs/kubeadm/phases/dns.ts';
import { adminBinding, type FinishedCluster } from '../../programs/kubeadm/phases/finished.ts';
import { proxyObjects } from '../../programs/kubeadm/phases/proxy.ts';
import { addonImageNames, addonObjects, withBudgets } from './addons.ts';
import { sharedStorageClass } from '../../programs/cloud/shared-volumes.ts';

/** Returns the objects in the order of their creation. */
export const cloudObjects = ({ cluster, first }: FinishedCluster): readonly JsonObject[] => [
  adminBinding,
  // These let a kubelet renew its certificate.
  ...tokenRbacObjects(cluster.kubeadmRelease),
  ...proxyObjects(cluster, serverUrlOf(cluster, first)),
  ...flannelObjects(cluster.networking.podSubnet),
  ...diskObjects,
  sharedStorageClass,
];

/** Returns the objects that wait until all nodes are Ready, so that their Pods do not all start on the first. */
export const laterCloudObjects = ({ cluster }: FinishedCluster): readonly JsonObject[] =>
  withBudgets([...dnsObjects(cluster), ...addonObjects()]);

/** Whether a new node already has an add-on's image. */
export const isCloudNodeImage = ({ repository, tag }: Image): boolean =>
  addonImageNames.has(`${repository}:${tag}`);
