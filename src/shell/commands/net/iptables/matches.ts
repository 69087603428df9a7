/**
 * The match extensions of iptables (`-m NAME`). See iptables-extensions(8).
 *
 * Simplified (Network tools): `iptables` has the matches addrtype, comment, conntrack, icmp, mark,
 * multiport, owner, recent, state, statistic, tcp and udp, and the targets ACCEPT, DROP, REJECT,
 * RETURN, MARK, DNAT, SNAT, MASQUERADE and REDIRECT. It refuses the others, and rules in the tables
 * mangle and raw. It does not count packets.
 */
import type { Process } from '../../../../host/index.ts';
import { hex, probabilityText, quoted } from '../../../../host/net/iptables-save.ts';
import type { Packet } from '../../../../host/net/packet.ts';
import type { RuleTest } from '../../../../host/net/rule.ts';
import { accountId } from '../../accounts.ts';
import { notSimulatedError } from '../../../command.ts';
import { netNamespaceOf } from '../net-command.ts';
import { IptablesError } from './errors.ts';

/** An option's value as `iptables -S` prints it, and its test before any negation. */
export interface ParsedOption {
  readonly value: string;
  readonly test: RuleTest;
}

export interface OptionContext {
  readonly process: Process;
  /** The values of all options of this extension. */
  readonly values: ReadonlyMap<string, string>;
}

export interface MatchExtension {
  /** The options, in the order in which they are printed. */
  readonly options: Readonly<
    Record<string, (value: string, context: OptionContext) => ParsedOption>
  >;
  /** The other options of the real extension. */
  readonly notSimulated?: string;
  /** One of these options must be given. */
  readonly required?: string;
}

/** The options that take no value. */
export const switches = new Set(['syn', 'set', 'rcheck', 'reap', 'rsource', 'random-fully']);

export const optionAliases: Readonly<Record<string, string>> = {
  'source-port': 'sport',
  'destination-port': 'dport',
  'source-ports': 'sports',
  'destination-ports': 'dports',
};

const always: RuleTest = () => true;

const services: Readonly<Record<string, number>> = {
  ssh: 22,
  domain: 53,
  http: 80,
  https: 443,
  mysql: 3306,
  postgresql: 5432,
  redis: 6379,
};

export function parsePort(text: string): number {
  const port = Object.hasOwn(services, text) ? services[text] : /^\d+$/.test(text) && Number(text);
  if (typeof port === 'number' && port <= 65_535) return port;
  throw new IptablesError(`invalid port/service \`${text}' specified`);
}

/** Parses a port or a range such as `1000:2000`. With `isList`, several of them. */
const portOption =
  (sides: readonly ('sport' | 'dport')[], isList: boolean) =>
  (text: string): ParsedOption => {
    const ranges = (isList ? text.split(',') : [text]).map((range) => {
      const [from = '', to = from] = range.split(/:(.*)/);
      const [first, last] = [parsePort(from || '0'), parsePort(to || '65535')];
      if (first > last) throw new IptablesError('invalid portrange (min > max)');
      return [first, last] as const;
    });
    return {
      value: ranges.map(([first, last]) => (first === last ? first : `${first}:${last}`)).join(','),
      test: (packet) =>
        sides.some((side) => ranges.some(([a, b]) => packet[side] >= a && packet[side] <= b)),
    };
  };

const stateOption = (name: string) => (text: string) => {
  const states = text.toUpperCase().split(',');
  const known = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED'];
  for (const state of states) {
    if (name === 'ctstate' && /^[SD]NAT$/.test(state))
      throw notSimulatedError(`--ctstate ${state}`);
    if (!known.includes(state)) throw new IptablesError(`Bad ${name} "${text}"`);
  }
  const test: RuleTest = (_packet, _devices, state) => states.includes(state);
  return { value: known.filter((state) => states.includes(state)).join(','), test };
};

const ownerOption =
  (id: 'uid' | 'gid') =>
  (text: string, { process }: OptionContext): ParsedOption => {
    const value = String(
      accountId(process.files, id === 'uid' ? '/etc/passwd' : '/etc/group', text) ?? text,
    );
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(value) ?? [];
    if (first === undefined)
      throw new IptablesError(`owner: Bad value for "--${id}-owner" option: "${text}"`);
    const net = netNamespaceOf(process);
    const test = (packet: Packet) => {
      const own = net.senderOf(packet)?.identity[id] ?? -1;
      return own >= Number(first) && own <= Number(last);
    };
    return { value, test };
  };

const addressTypeOption =
  (side: 'src' | 'dst') =>
  (text: string, { process }: OptionContext): ParsedOption => {
    if (text.toUpperCase() !== 'LOCAL') throw notSimulatedError(`--${side}-type ${text}`);
    const net = netNamespaceOf(process);
    return { value: 'LOCAL', test: (packet) => net.isLocal(packet[side]) };
  };

/** Parses `value` or `value/mask`. */
export function parseMark(text: string, option: string): [value: number, mask: number] {
  const [value = NaN, mask = 0xff_ff_ff_ff] = text
    .split('/')
    .map((part) => (/^(0x[\da-f]+|\d+)$/i.test(part) ? Number(part) : NaN));
  if (value <= 0xff_ff_ff_ff && mask <= 0xff_ff_ff_ff) return [value, mask];
  throw new IptablesError(`mark: bad integer value for option "--${option}", or out of range.`);
}

function markOption(text: string): ParsedOption {
  const [value, mask] = parseMark(text, 'mark');
  return {
    value: mask === 0xff_ff_ff_ff ? hex(value) : `${hex(value)}/${hex(mask)}`,
    test: ({ mark }) => (mark & mask) >>> 0 === value,
  };
}

function icmpTypeOption(text: string): ParsedOption {
  const types = [
    ['0', /^(echo-reply|pong)$/, 'ECHO-REPLY'],
    ['3', /^destination-unreachable$/, 'UNREACHABLE'],
    ['8', /^(echo-request|ping)$/, 'ECHO-REQUEST'],
    ['11', /^(time|ttl)-exceeded$/, 'TTL-EXCEEDED'],
  ] as const;
  if (text === 'any') return { value: text, test: always };
  const found = types.find(([number, names]) => text === number || names.test(text));
  if (found !== undefined) return { value: found[0], test: ({ kind }) => kind === found[2] };
  if (/^\d|-|^redirect$/.test(text)) throw notSimulatedError(`--icmp-type ${text}`);
  throw new IptablesError(`Unknown ICMP type \`${text}'`);
}

function probabilityOption(text: string, { process: { site } }: OptionContext): ParsedOption {
  const probability = Number(text);
  if (!(probability >= 0 && probability <= 1)) {
    const problem = 'bad value for option "--probability", or out of range (0.00-1.00).';
    throw new IptablesError(`statistic: ${problem}`);
  }
  return {
    value: probabilityText(probability),
    test: () => site.randomFor('iptables match').fraction() < probability,
  };
}

const recentOption =
  (op: 'set' | 'rcheck') =>
  (_: string, { process, values }: OptionContext): ParsedOption => {
    const filter = netNamespaceOf(process).ensureFilter();
    const seconds = Number(values.get('seconds') ?? Infinity);
    const recent = { op, name: values.get('name') ?? 'DEFAULT', seconds };
    return { value: '', test: ({ src }) => filter.matchesRecent(recent, src) };
  };

/** An option that only configures another one. Values outside `pattern` are not simulated. */
const parameter = (name: string, pattern: RegExp) => (value: string) => {
  if (!pattern.test(value)) throw notSimulatedError(`--${name} ${value}`);
  return { value, test: always };
};

/** The flags that `--syn` stands for. */
export const synFlags = 'FIN,SYN,RST,ACK SYN';

const singlePorts = () => ({
  sport: portOption(['sport'], false),
  dport: portOption(['dport'], false),
});

export const matchExtensions = (): Readonly<Record<string, MatchExtension>> => ({
  addrtype: {
    options: { 'src-type': addressTypeOption('src'), 'dst-type': addressTypeOption('dst') },
    notSimulated: 'limit-iface-in limit-iface-out',
    required: 'dst-type src-type',
  },
  comment: {
    options: { comment: (text) => ({ value: quoted(text), test: always }) },
    required: 'comment',
  },
  conntrack: {
    options: { ctstate: stateOption('ctstate') },
    notSimulated:
      'ctproto ctorigsrc ctorigdst ctreplsrc ctrepldst ctorigsrcport ctorigdstport ' +
      'ctreplsrcport ctrepldstport ctstatus ctexpire ctdir',
    required: 'ctstate',
  },
  icmp: { options: { 'icmp-type': icmpTypeOption }, required: 'icmp-type' },
  mark: { options: { mark: markOption }, required: 'mark' },
  multiport: {
    options: {
      sports: portOption(['sport'], true),
      dports: portOption(['dport'], true),
      ports: portOption(['sport', 'dport'], true),
    },
    required: 'dports sports ports',
  },
  owner: {
    options: { 'uid-owner': ownerOption('uid'), 'gid-owner': ownerOption('gid') },
    notSimulated: 'socket-exists suppl-groups',
    required: 'uid-owner gid-owner',
  },
  recent: {
    options: {
      set: recentOption('set'),
      rcheck: recentOption('rcheck'),
      seconds: parameter('seconds', /^\d+$/),
      reap: parameter('reap', /^/),
      name: parameter('name', /^\S+$/),
      mask: parameter('mask', /^255\.255\.255\.255$/),
      rsource: parameter('rsource', /^/),
    },
    notSimulated: 'update remove hitcount rttl rdest',
    required: 'set rcheck',
  },
  state: { options: { state: stateOption('state') }, required: 'state' },
  statistic: {
    options: { mode: parameter('mode', /^random$/), probability: probabilityOption },
    notSimulated: 'every packet',
    required: 'probability',
  },
  tcp: {
    options: {
      ...singlePorts(),
      'tcp-flags': (value) => ({
        ...parameter('tcp-flags', new RegExp(`^${synFlags}$`))(value),
        test: ({ kind }) => kind === 'SYN',
      }),
    },
    notSimulated: 'tcp-option',
  },
  udp: { options: singlePorts() },
});

/** The other match extensions of the real iptables. */
export const otherMatches: string[] =
  `ah bpf cgroup cluster connbytes connlabel connlimit connmark cpu dccp devgroup dscp ecn esp
  hashlimit helper ipcomp iprange ipvs length limit mac nfacct osf physdev pkttype policy quota
  rateest realm rpfilter sctp set socket string tcpmss time tos ttl u32`.split(/\s+/);
