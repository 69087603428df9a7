/**
 * kubeadm's commands and their flags, as `--help` of 1.33 lists them. The summaries are our own.
 */

/**
 * Returns the outline. A command is `name ARGUMENT: summary`, indented below its parent; phases are
 * in execution order. Lines with `--` list its flags. A group's flags apply to all its commands.
 */
export function outline(): string {
  const endpoint = 'apiserver-advertise-address apiserver-bind-port';
  const discovery =
    'discovery-file discovery-token discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification tls-bootstrap-token token';
  const printing = 'allow-missing-template-keys output show-managed-fields';
  const unstable = 'allow-experimental-upgrades allow-release-candidate-upgrades';
  return `
certs: Look at certificates, and renew them
  certificate-key: Generate a key for --upload-certs
  check-expiration: Show when certificates expire
    -- ${printing} cert-dir config kubeconfig
  generate-csr: Make keys and requests for an authority elsewhere to sign
    -- cert-dir config kubeconfig-dir
  renew: Renew one certificate, or all
    -- cert-dir config kubeconfig
    admin.conf: For administrators
    all: All of these
    apiserver: For the API server
    apiserver-etcd-client: For the API server as etcd's client
    apiserver-kubelet-client: For the API server as the kubelets' client
    controller-manager.conf: For the controller manager
    etcd-healthcheck-client: For who asks etcd how it is
    etcd-peer: For etcd's members among each other
    etcd-server: For etcd
    front-proxy-client: For the API server as a client of its extensions
    scheduler.conf: For the scheduler
    super-admin.conf: For an administrator whom RBAC cannot lock out
completion SHELL: Print a script with which bash or zsh completes commands
config: Print, check and rewrite configuration files
  -- kubeconfig
  images: The images of a control plane
    -- config feature-gates image-repository kubernetes-version
    list: List the images that kubeadm uses
      -- ${printing}
    pull: Pull the images that kubeadm uses
      -- cri-socket
  migrate: Rewrite an older file as v1beta4
    -- allow-experimental-api new-config old-config
  print: Print a file with the defaults
    init-defaults: Print a file for init
      -- component-configs
    join-defaults: Print a file for join
    reset-defaults: Print a file for reset
    upgrade-defaults: Print a file for upgrade
  validate: Report what is wrong with a file
    -- allow-experimental-api config
init: Set up the first control plane
  -- ${endpoint} apiserver-cert-extra-sans cert-dir certificate-key config control-plane-endpoint
  -- cri-socket dry-run feature-gates ignore-preflight-errors image-repository kubernetes-version
  -- node-name patches pod-network-cidr service-cidr service-dns-domain skip-certificate-key-print
  -- skip-phases skip-token-print token token-ttl upload-certs
  phase: Run one phase alone
    preflight: Check the machine
      -- config cri-socket dry-run ignore-preflight-errors image-repository
    certs: Make authorities, certificates and keys
      -- cert-dir config dry-run kubernetes-version
      all: All of these
        -- apiserver-advertise-address apiserver-cert-extra-sans control-plane-endpoint service-cidr
        -- service-dns-domain
      ca: The cluster's authority
      apiserver: For the API server
        -- apiserver-advertise-address apiserver-cert-extra-sans control-plane-endpoint service-cidr
        -- service-dns-domain
      apiserver-kubelet-client: For the API server as the kubelets' client
      front-proxy-ca: The authority of the aggregation layer
      front-proxy-client: For the API server as a client of its extensions
      etcd-ca: etcd's authority
      etcd-server: For etcd
      etcd-peer: For etcd's members among each other
      etcd-healthcheck-client: For who asks etcd how it is
      apiserver-etcd-client: For the API server as etcd's client
      sa: The key that signs ServiceAccounts' tokens
    kubeconfig: Write the files with which the API is reached
      -- ${endpoint} cert-dir config control-plane-endpoint dry-run kubeconfig-dir
      -- kubernetes-version
      all: All of these
        -- node-name
      admin: For administrators
      super-admin: For an administrator whom RBAC cannot lock out
      kubelet: For the kubelet
        -- node-name
      controller-manager: For the controller manager
      scheduler: For the scheduler
    etcd: Write etcd's static Pod
      -- cert-dir config dry-run image-repository patches
      local: For a member on this machine
    control-plane: Write the control plane's static Pods
      -- cert-dir config dry-run image-repository kubernetes-version patches
      all: All of these
        -- ${endpoint} control-plane-endpoint feature-gates pod-network-cidr service-cidr
      apiserver: For the API server
        -- ${endpoint} control-plane-endpoint feature-gates service-cidr
      controller-manager: For the controller manager
        -- pod-network-cidr
      scheduler: For the scheduler
    kubelet-start: Configure and start the kubelet
      -- config cri-socket dry-run image-repository node-name patches
    wait-control-plane: Wait until the control plane is healthy
      -- config dry-run
    upload-config: Keep the configuration in ConfigMaps
      -- config cri-socket dry-run kubeconfig
      all: All of these
      kubeadm: For kubeadm
      kubelet: For the kubelet
    upload-certs: Keep the authorities in a Secret for other control planes
      -- certificate-key config dry-run kubeconfig skip-certificate-key-print upload-certs
    mark-control-plane: Label and taint the Node
      -- config dry-run node-name
    bootstrap-token: Let machines join with a token
      -- config dry-run kubeconfig skip-token-print
    kubelet-finalize: Finish the kubelet's set-up
      -- cert-dir config dry-run
      all: All of these
      enable-client-cert-rotation: Let it renew its own certificate
    addon: CoreDNS and kube-proxy
      -- config dry-run image-repository kubeconfig kubernetes-version
      all: All of these
        -- ${endpoint} control-plane-endpoint feature-gates pod-network-cidr service-cidr
        -- service-dns-domain
      coredns: The cluster's DNS
        -- feature-gates print-manifest service-cidr service-dns-domain
      kube-proxy: What leads Services to Pods on each node
        -- ${endpoint} control-plane-endpoint pod-network-cidr print-manifest
    show-join-command: Print how others join
join [api-server-endpoint]: Make this machine a node of an existing cluster
  -- ${endpoint} ${discovery} certificate-key config control-plane cri-socket dry-run
  -- ignore-preflight-errors node-name patches skip-phases
  phase: Run one phase alone
    preflight [api-server-endpoint]: Check the machine
      -- ${endpoint} ${discovery} certificate-key config control-plane cri-socket dry-run
      -- ignore-preflight-errors node-name
    control-plane-prepare: Write a control plane's files
      -- config control-plane dry-run
      all [api-server-endpoint]: All of these
        -- ${endpoint} ${discovery} certificate-key node-name patches
      download-certs [api-server-endpoint]: Fetch the authorities from their Secret
        -- ${discovery} certificate-key
      certs [api-server-endpoint]: Make its certificates
        -- ${discovery} apiserver-advertise-address node-name
      kubeconfig [api-server-endpoint]: Write its kubeconfigs
        -- ${discovery} certificate-key
      control-plane: Write the control plane's static Pods
        -- ${endpoint} patches
    kubelet-start [api-server-endpoint]: Configure and start the kubelet
      -- ${discovery} config cri-socket dry-run node-name patches
    control-plane-join: Become one of the control planes
      -- config control-plane dry-run node-name
      all: All of these
        -- apiserver-advertise-address patches
      etcd: Nothing in this release, which adds the member earlier
        -- apiserver-advertise-address patches
      mark-control-plane: Label and taint the Node
    wait-control-plane: Wait until the control plane is healthy
kubeconfig: Make kubeconfig files
  -- client-name config org token validity-period
  user: Print a kubeconfig for another user
reset: Revert what 'kubeadm init' or 'kubeadm join' did here
  -- cert-dir cleanup-tmp-dir config cri-socket dry-run force ignore-preflight-errors kubeconfig
  -- skip-phases
  phase: Run one phase alone
    -- dry-run
    preflight: Check the machine
      -- force ignore-preflight-errors
    remove-etcd-member: Take this machine out of etcd
      -- kubeconfig
    cleanup-node: Remove Pods and files
      -- cert-dir cleanup-tmp-dir cri-socket
token: Manage the tokens with which machines join
  -- dry-run kubeconfig
  create [token]: Create a bootstrap token on the server
    -- certificate-key config description groups print-join-command ttl usages
  delete [token-value]: Delete bootstrap tokens on the server
  generate: Print a token without creating it
  list: List bootstrap tokens on the server
    -- ${printing}
upgrade: Bring the cluster to a newer version
  -- config kubeconfig
  apply [version]: Upgrade the cluster to a version
    -- ${unstable} certificate-renewal dry-run etcd-upgrade force ignore-preflight-errors patches
    -- print-config skip-phases yes
    phase: Run one phase alone
      -- config dry-run kubeconfig
      preflight: Check the machine
        -- ${unstable} force ignore-preflight-errors yes
      control-plane: Write the control plane's static Pods
        -- certificate-renewal etcd-upgrade patches
      upload-config: Keep the configuration in ConfigMaps
        all: All of these
        kubeadm: For kubeadm
        kubelet: For the kubelet
      kubelet-config: Write the kubelet's configuration anew
        -- patches
      bootstrap-token: Let machines join with a token
      addon: CoreDNS and kube-proxy
        all: All of these
          -- patches
        coredns: The cluster's DNS
          -- patches
        kube-proxy: What leads Services to Pods on each node
      post-upgrade: Nothing in this release
  diff [version]: Show how the static Pods would change
    -- context-lines
  node: Bring this node to the cluster's version
    -- certificate-renewal dry-run etcd-upgrade ignore-preflight-errors patches skip-phases
    phase: Run one phase alone
      -- config
      preflight: Check the machine
        -- ignore-preflight-errors
      control-plane: Write the control plane's static Pods
        -- certificate-renewal dry-run etcd-upgrade kubeconfig patches
      kubelet-config: Write the kubelet's configuration anew
        -- dry-run kubeconfig patches
      addon: CoreDNS and kube-proxy
        -- dry-run kubeconfig
        all: All of these
          -- patches
        coredns: The cluster's DNS
          -- patches
        kube-proxy: What leads Services to Pods on each node
      post-upgrade: Nothing in this release
        -- dry-run kubeconfig
  plan [version]: Show what the cluster can be upgraded to
    -- ${printing} ${unstable} etcd-upgrade ignore-preflight-errors print-config
version: Print the version of kubeadm
  -- output`;
}
