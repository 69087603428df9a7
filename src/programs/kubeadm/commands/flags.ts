/** The flags of all kubeadm commands, with their types and usage texts. */
import type { FlagTable } from '../../../lib/flags.ts';

/** One flag per line: `name,letter type: usage`. The default type is string. */
const described = (): string => `
add-dir-header boolean: Name source files in the log with their folders
allow-experimental-api boolean: Accept versions of the file that are not released
allow-experimental-upgrades boolean: Accept alpha and beta releases
allow-missing-template-keys boolean: A template may name fields that are not there (default true)
allow-release-candidate-upgrades boolean: Accept release candidates
apiserver-advertise-address: The address at which this machine's API server is reached
apiserver-bind-port int: The API server's port (default 6443)
apiserver-cert-extra-sans list: More names and addresses for the API server's certificate
cert-dir: The folder of certificates (default "/etc/kubernetes/pki")
certificate-key: The key of the Secret kubeadm-certs: 64 hexadecimal digits
certificate-renewal boolean: Renew the certificates of what is upgraded (default true)
cleanup-tmp-dir boolean: Empty /etc/kubernetes/tmp, too
client-name: The user's name
component-configs list: Print these, too: KubeProxyConfiguration, KubeletConfiguration
config: A configuration file
context-lines,c int: Lines around each change (default 3)
control-plane boolean: Join as one more control plane
control-plane-endpoint: The name or address that all control planes share
cri-socket: The container runtime's socket, where there are several
description: What the token is for
discovery-file: A kubeconfig that names the cluster and its authority
discovery-token: The token that cluster-info is signed with
discovery-token-ca-cert-hash list: The fingerprint of the cluster's authority: sha256:HEX
discovery-token-unsafe-skip-ca-verification boolean: Believe any authority
dry-run boolean: Only tell what would be done
etcd-upgrade boolean: Upgrade etcd, too (default true)
feature-gates: Features of kubeadm's own: NAME=true|false,...
force,f boolean: Go on without asking
groups list: The groups of who shows the token
ignore-preflight-errors list: Checks that only warn: their names, or all
image-repository: Where images come from (default "registry.k8s.io")
kubeconfig: The file with which the cluster is asked (default "/etc/kubernetes/admin.conf")
kubeconfig-dir: Where kubeconfigs are written (default "/etc/kubernetes")
kubernetes-version: The control plane's version (default "stable-1")
new-config: The file to write; without it, standard output
node-name: The Node's name, where it is not the machine's
old-config: The file to read
org list: The user's groups
output,o: Another format, such as json or yaml
patches: A folder of files called target[suffix][+type].yaml, which change what is written
pod-network-cidr: The addresses of Pods, of which each node gets a part
print-config boolean: Print the configuration that is used
print-join-command boolean: Print the whole command with which a machine joins
print-manifest boolean: Print the objects instead of creating them
rootfs: Another root of the file system
service-cidr: The addresses of Services (default "10.96.0.0/12")
service-dns-domain: The domain of Services (default "cluster.local")
show-managed-fields boolean: Keep managedFields in JSON and YAML
skip-certificate-key-print boolean: Do not print the certificate key
skip-headers boolean: Log without time and place
skip-phases list: Phases to leave out
skip-token-print boolean: Do not print the token
tls-bootstrap-token: The token with which the kubelet asks for its certificate
token: A token; one to join with has the form abcdef.0123456789abcdef
token-ttl duration: How long the token lives; 0 is for ever (default 24h0m0s)
ttl duration: How long the token lives; 0 is for ever (default 24h0m0s)
upload-certs boolean: Keep the authorities in the Secret kubeadm-certs for two hours
usages list: What the token is good for (default [signing,authentication])
v,v int: How much is logged
validity-period duration: How long the certificate counts (default 8760h0m0s)
yes,y boolean: Go on without asking`;

/** The flags that every command has. */
export const globalFlags = ['add-dir-header', 'rootfs', 'skip-headers', 'v'];

/**
 * Returns the table for the parser. It has no defaults, so that a configuration file can set
 * values.
 */
export function allFlags(): FlagTable {
  const rows = [...described().matchAll(/^([a-z-]+)(?:,(\w))?(?: (\w+))?: (.*)/gm)];
  return Object.fromEntries(
    rows.map(([, name, short, type = 'string', usage]) => [name, { type, usage, short }]),
  ) as FlagTable;
}

/** Returns the table of the given flags, in order of their names. */
export const flagsNamed = (names: readonly string[]): FlagTable =>
  Object.fromEntries(Object.entries(allFlags()).filter(([name]) => names.includes(name)));
