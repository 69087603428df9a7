import type { MatchedRule } from './decision-cache.ts';
import type { IptablesRule, TableName, Iptables, RuleTarget } from './rule.ts';

/** Formats a table as `iptables-save` does, without the timestamp comments. */
export function saveTable(tables: Iptables, name: TableName): string {
  const chains = [...tables.table(name)];
  const heads = chains.map(([chain, { policy }]) => `:${chain} ${policy ?? '-'} [0:0]`);
  const rules = chains.flatMap(([chain, { rules: all }]) =>
    all.map((rule) => ruleLine({ chain, rule })),
  );
  return [`*${name}`, ...heads, ...rules, 'COMMIT'].join('\n');
}

/** Formats a rule as `iptables -S` does. */
export const ruleLine = ({ chain, rule }: MatchedRule): string => `-A ${chain} ${ruleText(rule)}`;

/** A rule's options, in the order in which iptables 1.8 prints them. */
export function ruleText(rule: IptablesRule): string {
  const matches = rule.compiled?.text ?? [...addressParts(rule), ...matchParts(rule)].join(' ');
  return [matches, ...targetParts(rule.target)].join(' ').trim();
}

function addressParts(rule: IptablesRule): string[] {
  const parts: string[] = [];
  const add = (flag: string, value: string | undefined) => {
    if (value !== undefined) parts.push(`${flag} ${withPrefix(value)}`);
  };
  add('-s', rule.source);
  add('! -s', rule.notSource);
  add('-d', rule.destination);
  add('! -d', rule.notDestination);
  if (rule.inDevice !== undefined) parts.push(`-i ${rule.inDevice}`);
  if (rule.outDevice !== undefined) parts.push(`-o ${rule.outDevice}`);
  if (rule.protocol !== undefined) parts.push(`-p ${rule.protocol}`);
  return parts;
}

function matchParts(rule: IptablesRule): string[] {
  const parts: string[] = [];
  if (rule.comment !== undefined) parts.push(`-m comment --comment ${quoted(rule.comment)}`);
  if (rule.isFromLocal) parts.push('-m addrtype --src-type LOCAL');
  if (rule.isToLocal !== undefined)
    parts.push(`-m addrtype ${rule.isToLocal ? '' : '! '}--dst-type LOCAL`);
  if (rule.destinationPort !== undefined) {
    parts.push(`-m ${rule.protocol ?? 'tcp'} --dport ${rule.destinationPort}`);
  }
  if (rule.mark !== undefined) {
    const { value, mask, isNot } = rule.mark;
    parts.push(`-m mark ${isNot ? '! ' : ''}--mark ${hex(value)}/${hex(mask)}`);
  }
  if (rule.states !== undefined) parts.push(`-m conntrack --ctstate ${rule.states.join(',')}`);
  if (rule.probability !== undefined) {
    parts.push(`-m statistic --mode random --probability ${probabilityText(rule.probability)}`);
  }
  if (rule.recent !== undefined) {
    const { name, op, seconds } = rule.recent;
    const check = op === 'set' ? '--set' : `--rcheck --seconds ${seconds ?? 0} --reap`;
    parts.push(`-m recent ${check} --name ${name} --mask 255.255.255.255 --rsource`);
  }
  // kube-proxy's DNAT rules load the protocol's match even though they have no port.
  if (rule.target.type === 'DNAT' && rule.destinationPort === undefined) {
    parts.push(`-m ${rule.protocol ?? 'tcp'}`);
  }
  return parts;
}

function targetParts(target: RuleTarget): string[] {
  switch (target.type) {
    case 'jump':
      return [`-j ${target.chain}`];
    case 'DNAT':
      return [`-j DNAT --to-destination ${target.to}`];
    case 'SNAT':
      return [`-j SNAT --to-source ${target.to}`];
    case 'REDIRECT':
      return [`-j REDIRECT${target.port === undefined ? '' : ` --to-ports ${target.port}`}`];
    case 'none':
      return [];
    case 'MARK':
      return [`-j MARK --set-xmark ${hex(target.bits)}/${hex(target.mask)}`];
    case 'REJECT':
      return [`-j REJECT --reject-with ${target.with ?? 'icmp-port-unreachable'}`];
    case 'MASQUERADE':
      return [`-j MASQUERADE${target.isRandomFully ? ' --random-fully' : ''}`];
    default:
      return [`-j ${target.type}`];
  }
}

export const hex = (bits: number): string => `0x${bits.toString(16)}`;
const withPrefix = (block: string): string => (block.includes('/') ? block : `${block}/32`);
export const quoted = (text: string): string =>
  /^[\w-]+$/.test(text) ? text : `"${text.replaceAll(/["'\\]/g, '\\$&')}"`;

/** The kernel stores 31 bits of a probability, and iptables prints the rounded value. */
export function probabilityText(probability: number): string {
  return (Math.round(probability * 0x8000_0000) / 0x8000_0000).toFixed(11);
}
