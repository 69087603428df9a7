/** The sysctl that lets a machine forward packets that are not addressed to it. */
export const forwardingPath = '/proc/sys/net/ipv4/ip_forward';

/** The sysctl that lets iptables see the packets between the ports of a bridge. */
export const bridgeFilterPath = '/proc/sys/net/bridge/bridge-nf-call-iptables';
