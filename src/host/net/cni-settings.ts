/** The programs in /opt/cni/bin, which a CNI configuration names by `type`. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

/** The plugins of the package kubernetes-cni 1.6. */
export const cniPluginNames =
  'bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback macvlan portmap ' +
  'ptp sbr static tap tuning vlan vrf';

export const cniPlugins: SettingsDeclaration = {
  program: 'CNI',
  kind: 'plugin',
  source: '/etc/cni/net.d',
  simulated: 'text bridge calico calico-ipam flannel host-local loopback portmap',
  notSimulated:
    'text bandwidth dhcp dummy firewall host-device ipvlan macvlan ptp sbr static tap tuning vlan vrf',
};

/** Those below `delegate` are the bridge plugin's, which flannel calls. */
export const cniKeys: SettingsDeclaration = {
  program: 'CNI',
  kind: 'setting',
  source: "a plugin's keys in /etc/cni/net.d",
  simulated: `text type subnetFile delegate.type bridge=cni0 delegate.bridge=cni0 datastore_type=kubernetes nodename
text ipam.type ipam.subnet policy.type=k8s FLANNEL_IPMASQ=true
int mtu
list ipam.ranges ipam.routes=[{"dst":"0.0.0.0/0"}]
bool hairpinMode=true isGateway=true isDefaultGateway=true ipMasq=false snat=true
bool delegate.hairpinMode=true delegate.isGateway=true delegate.isDefaultGateway=true delegate.ipMasq=false
bool capabilities.portMappings=true`,
  notSimulated: `text dataDir delegate.* ipam.* dns forceAddress promiscMode vlan* macspoofchk portIsolation
text masqAll markMasqBit externalSetMarkChain conditionsV4 backend container_settings feature_control log_*`,
};
