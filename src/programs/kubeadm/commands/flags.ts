/** The flags of all kubeadm commands, with their types and usage texts. */
import type { FlagTable } from '../../../lib/flags/flags.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';

/** One flag per line: `name,letter type: usage`. The default type is string. */
const described = `
add-dir-header boolean: Add the source file's directory to log headers
allow-deprecated-api boolean: Do not warn about deprecated versions of the configuration API
allow-experimental-api boolean: Accept unreleased versions of the configuration API
allow-experimental-upgrades boolean: Allow upgrades to alpha and beta releases
allow-missing-template-keys boolean: Ignore missing fields in output templates (default true)
allow-release-candidate-upgrades boolean: Allow upgrades to release candidates
apiserver-advertise-address: IP address that the API server on this node advertises
apiserver-bind-port int: Port that the API server listens on (default 6443)
apiserver-cert-extra-sans list: Extra DNS names and IP addresses (SANs) for the API server's certificate
cert-dir: Directory for certificates and keys (default "/etc/kubernetes/pki")
certificate-key: Key that encrypts the kubeadm-certs Secret, as 64 hexadecimal digits
certificate-renewal boolean: Renew the certificates of the upgraded components (default true)
cleanup-tmp-dir boolean: Also delete the contents of /etc/kubernetes/tmp
client-name: User name, used as the common name (CN) of the client certificate
component-configs list: Also print these kinds: KubeProxyConfiguration, KubeletConfiguration
config: YAML file with the settings for kubeadm
context-lines,c int: Number of context lines around each change (default 3)
control-plane boolean: Join as an additional control plane node
control-plane-endpoint: Stable DNS name or IP address that all control plane nodes share
cri-socket: Path to the container runtime's CRI socket; needed if several are installed
description: Description of the token's purpose
discovery-file: Path to a kubeconfig with the cluster's address and CA certificate
discovery-token: Bootstrap token that verifies the cluster-info ConfigMap
discovery-token-ca-cert-hash list: Expected hash of the cluster CA's public key, as sha256:HEX
discovery-token-unsafe-skip-ca-verification boolean: Join without verifying the cluster CA against a hash
dry-run boolean: Print what would be done, and change nothing
etcd-upgrade boolean: Also upgrade etcd (default true)
feature-gates: kubeadm's feature gates, as NAME=true|false,...
force,f boolean: Do not ask for confirmation
groups list: Extra groups that the token authenticates as
ignore-preflight-errors list: Preflight checks whose errors become warnings, or "all"
image-repository: Registry that has the control plane's images (default "registry.k8s.io")
kubeconfig: Kubeconfig for connecting to the cluster (default "/etc/kubernetes/admin.conf")
kubeconfig-dir: Directory to write kubeconfig files to (default "/etc/kubernetes")
kubernetes-version: Kubernetes version of the control plane (default "stable-1")
new-config: Path to write the converted file to (default: standard output)
node-name: Name of the Node (default: the hostname)
old-config: Path to the configuration file to convert
org list: The user's groups, used as the organizations (O) of the client certificate
output,o: Output format, such as json or yaml
patches: Directory of patches for the generated manifests, named target[suffix][+type].yaml
pod-network-cidr: IP range for Pods; each node is allocated a subnet of it
print-config boolean: Print the configuration that the upgrade uses
print-join-command boolean: Print the full 'kubeadm join' command instead of only the token
print-manifest boolean: Print the add-on's manifests instead of applying them
rootfs: Directory to use as the host's root filesystem
service-cidr: IP range for Services (default "10.96.0.0/12")
service-dns-domain: DNS domain for Services (default "cluster.local")
show-managed-fields boolean: Keep managedFields in JSON and YAML output
skip-certificate-key-print boolean: Do not print the certificate key
skip-headers boolean: Omit the header of each log line
skip-phases list: Phases to skip
skip-token-print boolean: Do not print the bootstrap token
tls-bootstrap-token: Token that the kubelet uses to request its client certificate
token: Token to authenticate with; a bootstrap token has the form abcdef.0123456789abcdef
token-ttl duration: Time until the token expires; 0 means never (default 24h0m0s)
ttl duration: Time until the token expires; 0 means never (default 24h0m0s)
upload-certs boolean: Upload the control plane's certificates to the kubeadm-certs Secret for two hours
usages list: Allowed uses of the token (default [signing,authentication])
v,v int: Log verbosity level
validity-period duration: Lifetime of the client certificate (default 8760h0m0s)
vmodule: Log verbosity for single source files, as PATTERN=N,...
yes,y boolean: Do not ask for confirmation`;

/** Returns the flags that every command has. */
export const globalFlagsOf = (release: string): readonly string[] =>
  releaseHas(release, 'kubeadmLogFlags')
    ? ['rootfs', 'v', 'vmodule']
    : ['add-dir-header', 'rootfs', 'skip-headers', 'v'];

/**
 * Returns the table for the parser. It has no defaults, so that a configuration file can set
 * values.
 */
export function allFlags(): FlagTable {
  const rows = [...described.matchAll(/^([a-z-]+)(?:,(\w))?(?: (\w+))?: (.*)/gm)];
  return Object.fromEntries(
    rows.map(([, name, short, type = 'string', usage]) => [name, { type, usage, short }]),
  ) as FlagTable;
}

/** Returns the table of the given flags, in order of their names. */
export const flagsNamed = (names: readonly string[]): FlagTable =>
  Object.fromEntries(Object.entries(allFlags()).filter(([name]) => names.includes(name)));
