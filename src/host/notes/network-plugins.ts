/** The notes for a user who installs a network plugin. */

export const calicoNote =
  "Kubarium's Calico gives Pods addresses from its IPPool and enforces Kubernetes NetworkPolicies. " +
  "Nodes route to each other directly: BGP, tunnels, calicoctl and Calico's own policy kinds are not simulated.";

export const calicoctlNote =
  'calicoctl is not simulated. Use kubectl get ippools,blockaffinities, or ip route on a node.';

const networkPluginAdvice =
  'For a Pod network with NetworkPolicies, use Calico: ' +
  'kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.32.1/manifests/calico.yaml';

export const otherNetworkPluginNote = `Kubarium simulates only the network plugins flannel and Calico. ${networkPluginAdvice}`;

/** Returns what works instead, if a missing URL belongs to a part of Calico that is not simulated. */
export function calicoAlternativeTo(url: string): string | undefined {
  if (/calicoctl/.test(url)) return calicoctlNote;
  if (/(calico|tigera).*\/(charts|calico(-etcd|-typha|-bpf|-policy-only)?\.yaml)/.test(url))
    return networkPluginAdvice;
  return undefined;
}

/** Returns a further line for kubectl's error, if an unknown API is that of a network plugin. */
export function networkApiNote(apiVersion: string): string | undefined {
  const advice = 'For policies, use a NetworkPolicy of networking.k8s.io/v1.';
  if (apiVersion.startsWith('cilium.io/')) return `\nkubarium: Cilium is not simulated. ${advice}`;
  if (apiVersion !== 'projectcalico.org/v3') return undefined;
  return `\nkubarium: Calico's API server is not simulated. ${advice} IPPools are in crd.projectcalico.org/v1.`;
}
