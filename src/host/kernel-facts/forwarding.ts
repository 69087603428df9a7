/** The sysctl that lets a machine forward packets that are not addressed to it. */
export const forwardingPath = '/proc/sys/net/ipv4/ip_forward';
