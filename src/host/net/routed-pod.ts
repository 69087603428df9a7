/**
 * The CNI plugin `calico`: a Pod gets one address out of its node's blocks, and a veth pair that the
 * node routes to, without a bridge. Upstream: projectcalico/calico, cni-plugin/pkg/dataplane/linux.
 */
import { hexDigest } from '../../lib/hashes/sha256.ts';
import type { Files } from '../files/files.ts';
import { ipText, parseCidr } from './address.ts';
import { type BridgeHost, macFor } from './bridge.ts';
import type { RoutedNamespace } from './routed-namespace.ts';

export const nodeNameFile = '/var/lib/calico/nodename';
/** calico-node lists the node's address blocks here for as long as it runs, one on each line. */
export const blocksFile = '/run/calico/blocks';
/** The plugin writes `NAMESPACE/NAME IP` here for each sandbox, and calico-node publishes it. */
export const endpointsDirectory = '/run/calico/endpoints';

/** No device has this address. The node's end of the veth pair answers for it. */
const gateway = '169.254.1.1';

/** Returns all addresses of the node's blocks, or the plugin's error. */
export function blockAddresses(files: Files): string[] | string {
  if (files.stat(nodeNameFile) === undefined)
    return `stat ${nodeNameFile}: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/`;
  const text = files.read(blocksFile);
  if (text === undefined)
    return 'calico-node is not ready on this node. If you have deleted Calico, also delete its files in /etc/cni/net.d';
  const blocks = text.split('\n').flatMap((line) => parseCidr(line) ?? []);
  return blocks.flatMap(({ base, prefix }) =>
    Array.from({ length: 2 ** Math.min(32 - prefix, 12) }, (_, i) => ipText(base + i)),
  );
}

/** Creates a Pod's veth pair, and the routes on both sides. */
export function attachRouted(
  machine: BridgeHost,
  pod: RoutedNamespace,
  { ip, mtu }: { readonly ip: string; readonly mtu: number },
): void {
  const { host } = machine;
  const name = `cali${hexDigest(Array.from(pod.name, (letter) => letter.charCodeAt(0))).slice(0, 11)}`;
  const { index } = host.addDevice({
    name,
    kind: 'veth',
    mac: 'ee:ee:ee:ee:ee:ee',
    mtu,
    hasProxyArp: true,
    peer: { namespace: pod.name, device: 'eth0', index: pod.nextIndex },
  });
  const peer = { namespace: 'host', device: name, index };
  pod.addDevice({ name: 'eth0', kind: 'veth', mac: macFor(ip), mtu, peer });
  pod.addAddress('eth0', ip, 32);
  pod.addRoute({ destination: `${gateway}/32`, device: 'eth0' });
  pod.addRoute({ destination: '0.0.0.0/0', via: gateway, device: 'eth0' });
  host.addRoute({ destination: `${ip}/32`, device: name });
  machine.bindPod(ip, pod);
}
