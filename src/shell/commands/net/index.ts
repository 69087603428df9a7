/** The network commands. */
import type { Program } from '../../../host/index.ts';
import { withErrorReporting } from '../../command.ts';
import { curl } from './curl.ts';
import { arp, bridge, ip } from './ip.ts';
import { getent } from './getent.ts';
import { ipmitool } from './ipmitool.ts';
import { iptables } from './iptables.ts';
import { nc } from './nc.ts';
import { ifconfig, netstat, route, telnet } from './net-tools.ts';
import { nslookup } from './nslookup.ts';
import { ping } from './ping.ts';
import { scp } from './scp.ts';
import { ssh } from './ssh.ts';
import { conntrack, iptablesSave, ss } from './tables.ts';
import { tc } from './tc.ts';
import { tcpdump } from './tcpdump/index.ts';
import { traceroute } from './traceroute.ts';
import { wget } from './wget.ts';

export const networkCommands: readonly Program[] = [
  arp,
  bridge,
  conntrack,
  curl,
  getent,
  ifconfig,
  ip,
  ipmitool,
  iptables,
  iptablesSave,
  nc,
  netstat,
  nslookup,
  ping,
  route,
  scp,
  ss,
  ssh,
  tc,
  tcpdump,
  telnet,
  traceroute,
  wget,
].map(withErrorReporting);
