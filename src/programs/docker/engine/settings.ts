/** The keys of /etc/docker/daemon.json. */
import type { SettingsDeclaration } from '../../../lib/settings.ts';

export const daemonConfigPath = '/etc/docker/daemon.json';

export const daemonSettings: SettingsDeclaration = {
  program: 'dockerd',
  kind: 'setting',
  source: daemonConfigPath,
  simulated: `list insecure-registries exec-opts=native.cgroupdriver=systemd
text log-driver=json-file storage-driver=overlay2 data-root=/var/lib/docker`,
  notSimulated: `bool debug experimental icc init ip-forward ip-forward-no-drop ip-masq ip6tables iptables ipv6
bool allow-direct-routing live-restore no-new-privileges raw-logs selinux-enabled tls tlsverify userland-proxy
int max-concurrent-downloads max-concurrent-uploads max-download-attempts mtu shutdown-timeout
list authorization-plugins cdi-spec-dirs default-address-pools dns dns-opts dns-search host-gateway-ips hosts labels
list node-generic-resources registry-mirrors storage-opts
map builder default-network-opts default-ulimits features log-opts proxies runtimes
text bip bip6 bridge cgroup-parent containerd containerd-namespace containerd-plugins-namespace default-cgroupns-mode
text default-gateway default-gateway-v6 default-ipc-mode default-runtime default-shm-size exec-root fixed-cidr fixed-cidr-v6
text group host-gateway-ip init-path ip log-format log-level metrics-addr pidfile seccomp-profile
text swarm-default-advertise-addr tlscacert tlscert tlskey userland-proxy-path userns-remap`,
};
