/** The targets of iptables (`-j NAME`). See iptables-extensions(8). */
import { isIp } from '../../../../host/net/address.ts';
import type { RuleTarget } from '../../../../host/net/rule.ts';
import { notSimulatedError } from '../../../command.ts';
import { IptablesError } from './errors.ts';
import { parseMark, parsePort } from './matches.ts';

/** Returns a target's options, and the other options of the real one. */
export function targetOptions(name: string): { simulated: string[]; notSimulated: string[] } {
  const lists: Readonly<Record<string, string>> = {
    REJECT: 'reject-with|',
    REDIRECT: 'to-ports|random',
    DNAT: 'to-destination|random persistent',
    SNAT: 'to-source|random random-fully persistent',
    MASQUERADE: 'random-fully|random to-ports',
    MARK: 'set-xmark set-mark or-mark xor-mark|and-mark',
  };
  const [own = '', other = ''] = Object.hasOwn(lists, name) ? (lists[name] ?? '').split('|') : [];
  return { simulated: own.match(/\S+/g) ?? [], notSimulated: other.match(/\S+/g) ?? [] };
}

/** Whether the real iptables has this target, although it is not simulated. */
export const isOtherTarget = (name: string): boolean =>
  `AUDIT CHECKSUM CLASSIFY CLUSTERIP CONNMARK CONNSECMARK CT DSCP ECN HMARK IDLETIMER LED LOG NETMAP
  NFLOG NFQUEUE NOTRACK QUEUE RATEEST SECMARK SET SYNPROXY TCPMSS TCPOPTSTRIP TEE TOS TPROXY TRACE TTL`
    .split(/\s+/)
    .includes(name);

export function parseTarget(
  name: string | undefined,
  values: ReadonlyMap<string, string>,
  hasPorts: boolean,
): RuleTarget {
  const portOf = (text: string | undefined): number | undefined => {
    if (text === undefined) return undefined;
    if (!hasPorts) throw new IptablesError('Need TCP, UDP, SCTP or DCCP with port specification');
    if (/^\d+-\d+$/.test(text)) throw notSimulatedError('a range of target ports');
    return parsePort(text);
  };
  switch (name) {
    case undefined:
      return { type: 'none' };
    case 'ACCEPT':
    case 'DROP':
    case 'RETURN':
      return { type: name };
    case 'REJECT':
      return { type: name, with: rejectTypeOf(values.get('reject-with')) };
    case 'REDIRECT':
      return { type: name, port: portOf(values.get('to-ports')) };
    case 'MASQUERADE':
      return { type: name, isRandomFully: values.has('random-fully') };
    case 'MARK':
      return markTarget(values);
    case 'DNAT':
    case 'SNAT': {
      const option = name === 'DNAT' ? 'to-destination' : 'to-source';
      const to = values.get(option);
      if (to === undefined)
        throw new IptablesError(`${name}: option "--${option}" must be specified\n`);
      const [ip = '', portText] = to.split(':');
      if (ip === '' || ip.includes('-') || (name === 'SNAT' && portText !== undefined))
        throw notSimulatedError(`--${option} ${to}`);
      if (!isIp(ip)) throw new IptablesError(`Bad IP address "${ip}"\n`);
      const port = portOf(portText);
      return { type: name, to: port === undefined ? ip : `${ip}:${port}` };
    }
    default:
      return { type: 'jump', chain: name };
  }
}

function rejectTypeOf(type = 'icmp-port-unreachable'): string {
  if (/^(tcp-reset|icmp-((port|host)-unreachable|(host|admin)-prohibited))$/.test(type))
    return type;
  if (/^(icmp-)?(net|proto|port|host|admin)-(unreach|prohib)|^tcp-rst$/.test(type))
    throw notSimulatedError(`--reject-with ${type}`);
  throw new IptablesError(`unknown reject type "${type}"`);
}

function markTarget(values: ReadonlyMap<string, string>): RuleTarget {
  const [option, text] = [...values][0] ?? [];
  if (option === undefined || text === undefined)
    throw new IptablesError(
      'MARK: One of the --set-xmark, --{and,or,xor,set}-mark options is required',
    );
  const [bits, mask] = parseMark(text, option);
  const masks: Record<string, number> = { 'set-mark': mask | bits, 'or-mark': bits, 'xor-mark': 0 };
  return { type: 'MARK', bits, mask: (masks[option] ?? mask) >>> 0 };
}
