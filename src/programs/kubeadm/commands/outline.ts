/**
 * kubeadm's commands and their flags, as `--help` lists them. The summaries are our own.
 */
import { releaseHas } from '../../../lib/kubernetes/differences.ts';

/**
 * Returns the outline. A command is `name ARGUMENT: summary`, indented below its parent; phases are
 * in execution order. Lines with `--` list its flags. A group's flags apply to all its commands.
 */
export function outline(release: string): string {
  const deprecatedApi = releaseHas(release, 'validateWarnsOfDeprecatedApi')
    ? ' allow-deprecated-api'
    : '';
  const joinPhases = `
    etcd-join: Add this node's member to the etcd cluster
      -- apiserver-advertise-address config control-plane dry-run node-name patches
    kubelet-wait-bootstrap: Wait until the kubelet has its client certificate
      -- config cri-socket dry-run`;
  const endpoint = 'apiserver-advertise-address apiserver-bind-port';
  const discovery =
    'discovery-file discovery-token discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification tls-bootstrap-token token';
  const printing = 'allow-missing-template-keys output show-managed-fields';
  const unstable = 'allow-experimental-upgrades allow-release-candidate-upgrades';
  return `
certs: Check and renew the cluster's certificates
  certificate-key: Generate a key for --upload-certs
  check-expiration: Show when certificates expire
    -- ${printing} cert-dir config kubeconfig
  generate-csr: Write private keys, and CSRs for an external CA
    -- cert-dir config kubeconfig-dir
  renew: Renew certificates
    -- cert-dir config kubeconfig
    admin.conf: Renew the client certificate in admin.conf
    all: Renew all certificates
    apiserver: Renew the API server's serving certificate
    apiserver-etcd-client: Renew the API server's client certificate for etcd
    apiserver-kubelet-client: Renew the API server's client certificate for kubelets
    controller-manager.conf: Renew the client certificate in controller-manager.conf
    etcd-healthcheck-client: Renew the client certificate for etcd's health checks
    etcd-peer: Renew the certificate that etcd members use with each other
    etcd-server: Renew the serving certificate of etcd
    front-proxy-client: Renew the API server's client certificate for extension API servers
    scheduler.conf: Renew the client certificate in scheduler.conf
    super-admin.conf: Renew the client certificate in super-admin.conf
completion SHELL: Print a completion script for bash or zsh
config: Print, validate and migrate kubeadm configuration files
  -- kubeconfig
  images: List or pull the control plane's images
    -- config feature-gates image-repository kubernetes-version
    list: List the images that kubeadm uses
      -- ${printing}
    pull: Pull the images that kubeadm uses
      -- cri-socket
  migrate: Convert an older configuration file to v1beta4
    -- allow-experimental-api new-config old-config
  print: Print the default configuration
    init-defaults: Print the default configuration for 'kubeadm init'
      -- component-configs
    join-defaults: Print the default configuration for 'kubeadm join'
    reset-defaults: Print the default configuration for 'kubeadm reset'
    upgrade-defaults: Print the default configuration for 'kubeadm upgrade'
  validate: Validate a configuration file
    -- allow-experimental-api config${deprecatedApi}
init: Set up the first control plane node
  -- ${endpoint} apiserver-cert-extra-sans cert-dir certificate-key config control-plane-endpoint
  -- cri-socket dry-run feature-gates ignore-preflight-errors image-repository kubernetes-version
  -- node-name patches pod-network-cidr service-cidr service-dns-domain skip-certificate-key-print
  -- skip-phases skip-token-print token token-ttl upload-certs
  phase: Run a single phase
    preflight: Run preflight checks
      -- config cri-socket dry-run ignore-preflight-errors image-repository
    certs: Generate the CAs, certificates and keys
      -- cert-dir config dry-run kubernetes-version
      all: Run all certs phases
        -- apiserver-advertise-address apiserver-cert-extra-sans control-plane-endpoint service-cidr
        -- service-dns-domain
      ca: Generate the cluster CA
      apiserver: Generate the API server's serving certificate
        -- apiserver-advertise-address apiserver-cert-extra-sans control-plane-endpoint service-cidr
        -- service-dns-domain
      apiserver-kubelet-client: Generate the API server's client certificate for kubelets
      front-proxy-ca: Generate the CA of the aggregation layer
      front-proxy-client: Generate the API server's client certificate for extension API servers
      etcd-ca: Generate the etcd CA
      etcd-server: Generate the serving certificate of etcd
      etcd-peer: Generate the certificate that etcd members use with each other
      etcd-healthcheck-client: Generate the client certificate for etcd's health checks
      apiserver-etcd-client: Generate the API server's client certificate for etcd
      sa: Generate the key pair that signs ServiceAccount tokens
    kubeconfig: Generate the kubeconfig files
      -- ${endpoint} cert-dir config control-plane-endpoint dry-run kubeconfig-dir
      -- kubernetes-version
      all: Run all kubeconfig phases
        -- node-name
      admin: Generate admin.conf, the kubeconfig for administrators
      super-admin: Generate super-admin.conf, the kubeconfig for emergency access that bypasses RBAC
      kubelet: Generate kubelet.conf, the kubeconfig for the kubelet
        -- node-name
      controller-manager: Generate controller-manager.conf, the kubeconfig for kube-controller-manager
      scheduler: Generate scheduler.conf, the kubeconfig for kube-scheduler
    etcd: Write the static Pod manifest for etcd
      -- cert-dir config dry-run image-repository patches
      local: Write the manifest for an etcd member on this node
    control-plane: Write the control plane's static Pod manifests
      -- cert-dir config dry-run image-repository kubernetes-version patches
      all: Run all control-plane phases
        -- ${endpoint} control-plane-endpoint feature-gates pod-network-cidr service-cidr
      apiserver: Write the manifest for kube-apiserver
        -- ${endpoint} control-plane-endpoint feature-gates service-cidr
      controller-manager: Write the manifest for kube-controller-manager
        -- pod-network-cidr
      scheduler: Write the manifest for kube-scheduler
    kubelet-start: Configure and start the kubelet
      -- config cri-socket dry-run image-repository node-name patches
    wait-control-plane: Wait until the control plane is healthy
      -- config dry-run
    upload-config: Store the settings of kubeadm and the kubelet in ConfigMaps
      -- config cri-socket dry-run kubeconfig
      all: Run all upload-config phases
      kubeadm: Upload the ClusterConfiguration to the kubeadm-config ConfigMap
      kubelet: Upload the KubeletConfiguration to the kubelet-config ConfigMap
    upload-certs: Upload the shared certificates to the kubeadm-certs Secret
      -- certificate-key config dry-run kubeconfig skip-certificate-key-print upload-certs
    mark-control-plane: Label and taint the Node as a control plane node
      -- config dry-run node-name
    bootstrap-token: Set up bootstrap tokens and the RBAC rules for joining nodes
      -- config dry-run kubeconfig skip-token-print
    kubelet-finalize: Update the kubelet's settings after the TLS bootstrap
      -- cert-dir config dry-run
      all: Run all kubelet-finalize phases
      enable-client-cert-rotation: Enable rotation of the kubelet's client certificate
    addon: Install the CoreDNS and kube-proxy add-ons
      -- config dry-run image-repository kubeconfig kubernetes-version
      all: Run all addon phases
        -- ${endpoint} control-plane-endpoint feature-gates pod-network-cidr service-cidr
        -- service-dns-domain
      coredns: Install the CoreDNS add-on
        -- feature-gates print-manifest service-cidr service-dns-domain
      kube-proxy: Install the kube-proxy add-on
        -- ${endpoint} control-plane-endpoint pod-network-cidr print-manifest
    show-join-command: Print the 'kubeadm join' command
join [api-server-endpoint]: Join this machine to an existing cluster as a node
  -- ${endpoint} ${discovery} certificate-key config control-plane cri-socket dry-run
  -- ignore-preflight-errors node-name patches skip-phases
  phase: Run a single phase
    preflight [api-server-endpoint]: Run preflight checks
      -- ${endpoint} ${discovery} certificate-key config control-plane cri-socket dry-run
      -- ignore-preflight-errors node-name
    control-plane-prepare: Prepare this machine to run the control plane
      -- config control-plane dry-run
      all [api-server-endpoint]: Run all control-plane-prepare phases
        -- ${endpoint} ${discovery} certificate-key node-name patches
      download-certs [api-server-endpoint]: Download the shared certificates from the kubeadm-certs Secret
        -- ${discovery} certificate-key
      certs [api-server-endpoint]: Generate the certificates for this control plane node
        -- ${discovery} apiserver-advertise-address node-name
      kubeconfig [api-server-endpoint]: Generate the kubeconfig files for this control plane node
        -- ${discovery} certificate-key
      control-plane: Write the control plane's static Pod manifests
        -- ${endpoint} patches
    kubelet-start [api-server-endpoint]: Configure and start the kubelet
      -- ${discovery} config cri-socket dry-run node-name patches${releaseHas(release, 'kubeadmJoinPhases') ? joinPhases : ''}
    control-plane-join: Join this machine as a control plane node
      -- config control-plane dry-run node-name
      all: Run all control-plane-join phases
        -- apiserver-advertise-address patches
      etcd: Does nothing in this release: an earlier phase adds the etcd member
        -- apiserver-advertise-address patches
      mark-control-plane: Label and taint the Node as a control plane node
    wait-control-plane: Wait until the control plane is healthy
kubeconfig: Generate kubeconfig files
  -- client-name config org token validity-period
  user: Print a kubeconfig for another user
reset: Revert the changes that 'kubeadm init' or 'kubeadm join' made to this machine
  -- cert-dir cleanup-tmp-dir config cri-socket dry-run force ignore-preflight-errors kubeconfig
  -- skip-phases
  phase: Run a single phase
    -- dry-run
    preflight: Run preflight checks
      -- force ignore-preflight-errors
    remove-etcd-member: Remove this node's member from the etcd cluster
      -- kubeconfig
    cleanup-node: Stop the kubelet, and delete this node's containers and Kubernetes files
      -- cert-dir cleanup-tmp-dir cri-socket
token: Manage bootstrap tokens
  -- dry-run kubeconfig
  create [token]: Create a bootstrap token on the server
    -- certificate-key config description groups print-join-command ttl usages
  delete [token-value]: Revoke bootstrap tokens
  generate: Print a random token without creating it on the server
  list: Show the cluster's bootstrap tokens
    -- ${printing}
upgrade: Upgrade the cluster to a newer version
  -- config kubeconfig
  apply [version]: Upgrade the first control plane node to the given version
    -- ${unstable} certificate-renewal dry-run etcd-upgrade force ignore-preflight-errors patches
    -- print-config skip-phases yes
    phase: Run a single phase
      -- config dry-run kubeconfig
      preflight: Run preflight checks
        -- ${unstable} force ignore-preflight-errors yes
      control-plane: Write the control plane's static Pod manifests
        -- certificate-renewal etcd-upgrade patches
      upload-config: Store the settings of kubeadm and the kubelet in ConfigMaps
        all: Run all upload-config phases
        kubeadm: Upload the ClusterConfiguration to the kubeadm-config ConfigMap
        kubelet: Upload the KubeletConfiguration to the kubelet-config ConfigMap
      kubelet-config: Update the kubelet's configuration on this node
        -- patches
      bootstrap-token: Set up bootstrap tokens and the RBAC rules for joining nodes
      addon: Upgrade the CoreDNS and kube-proxy add-ons
        all: Run all addon phases
          -- patches
        coredns: Upgrade the CoreDNS add-on
          -- patches
        kube-proxy: Upgrade the kube-proxy add-on
      post-upgrade: Clean up after the upgrade, if this release needs it
  diff [version]: Show how the static Pod manifests would change
    -- context-lines
  node: Upgrade this node to the cluster's version
    -- certificate-renewal dry-run etcd-upgrade ignore-preflight-errors patches skip-phases
    phase: Run a single phase
      -- config
      preflight: Run preflight checks
        -- ignore-preflight-errors
      control-plane: Write the control plane's static Pod manifests
        -- certificate-renewal dry-run etcd-upgrade kubeconfig patches
      kubelet-config: Update the kubelet's configuration on this node
        -- dry-run kubeconfig patches
      addon: Upgrade the CoreDNS and kube-proxy add-ons
        -- dry-run kubeconfig
        all: Run all addon phases
          -- patches
        coredns: Upgrade the CoreDNS add-on
          -- patches
        kube-proxy: Upgrade the kube-proxy add-on
      post-upgrade: Clean up after the upgrade, if this release needs it
        -- dry-run kubeconfig
  plan [version]: Show the versions that the cluster can be upgraded to
    -- ${printing} ${unstable} etcd-upgrade ignore-preflight-errors print-config
version: Print the version of kubeadm
  -- output`;
}
