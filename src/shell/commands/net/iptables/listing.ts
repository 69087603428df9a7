/** The output of `iptables -L` and `iptables -S`. */
import { hex, ruleText } from '../../../../host/net/iptables-save.ts';
import type { Chain, IptablesRule, RuleTarget } from '../../../../host/net/rule.ts';
import { type IptablesCommand, splitWords } from './command-line.ts';
import { noChainError } from './errors.ts';
import { switches } from './matches.ts';
import { countReferences } from './table-editor.ts';

type Chains = ReadonlyMap<string, Chain>;

export function listRules(chains: Chains, { verb, operands, flags }: IptablesCommand): string {
  const [only, number] = operands;
  if (only !== undefined && !chains.has(only)) throw noChainError();
  const wanted = [...chains].filter(([name]) => only === undefined || name === only);
  const shown = [
    ...wanted.filter(([, { policy }]) => policy !== undefined),
    ...wanted.filter(([, { policy }]) => policy === undefined).sort(([a], [b]) => (a < b ? -1 : 1)),
  ];
  const linesOf = (name: string, { rules }: Chain): string =>
    rules
      .map((rule, at) => (verb === 'S' ? `-A ${name} ${ruleText(rule)}\n` : row(rule, at, flags)))
      .filter((_, at) => number === undefined || at + 1 === Number(number))
      .join('');
  if (verb === 'S' || number !== undefined) {
    const heads = shown.map(([name, { policy }]) =>
      policy === undefined ? `-N ${name}\n` : `-P ${name} ${policy}\n`,
    );
    return [...(number === undefined ? heads : []), ...shown.map((one) => linesOf(...one))].join(
      '',
    );
  }
  const isVerbose = flags.has('v');
  const columns =
    `${flags.has('-line-numbers') ? 'num  ' : ''}${isVerbose ? ' pkts bytes ' : ''}target     prot opt ` +
    `${isVerbose ? 'in     out     ' : ''}source               destination         \n`;
  return shown
    .map(([name, chain]) => {
      const head =
        chain.policy === undefined
          ? `${countReferences(chains, name)} references`
          : `policy ${chain.policy}${isVerbose ? ' 0 packets, 0 bytes' : ''}`;
      return `Chain ${name} (${head})\n${columns}${linesOf(name, chain)}`;
    })
    .join('\n');
}

/** An option of a rule. `not` is `!` or empty, and `module` is the extension that has it. */
interface PrintedOption {
  readonly module: string;
  readonly name: string;
  readonly value: string;
  readonly not: string;
}

function optionsOf(rule: IptablesRule): PrintedOption[] {
  const words = splitWords(ruleText({ ...rule, target: { type: 'none' } }));
  const options: PrintedOption[] = [];
  let module = '';
  while (words.length > 0) {
    const not = words[0] === '!' ? (words.shift() as string) : '';
    const name = (words.shift() ?? '').replace(/^-+/, '');
    const value = words.splice(0, switches.has(name) ? 0 : name === 'tcp-flags' ? 2 : 1).join(' ');
    if (name === 'm') module = value;
    options.push({ module, name, value, not });
  }
  return options;
}

function row(rule: IptablesRule, at: number, flags: ReadonlySet<string>): string {
  const { target } = rule;
  const options = optionsOf(rule);
  const isNumeric = flags.has('n');
  const cell = (name: string, absent: string, width: number) => {
    const { value = absent, not = '' } = options.find((option) => option.name === name) ?? {};
    return `${not || ' '}${value.replace(/\/32$/, '').padEnd(width)}`;
  };
  const name = target.type === 'jump' ? target.chain : target.type === 'none' ? '' : target.type;
  const [anywhere, anyDevice] = isNumeric ? ['0.0.0.0/0', '*'] : ['anywhere', 'any'];
  const counters = flags.has('v') ? '    0     0 ' : '';
  const devices = flags.has('v') ? `${cell('i', anyDevice, 6)}${cell('o', anyDevice, 6)} ` : '';
  const details = [...options.map(describeOption), describeTarget(target)].filter(Boolean);
  return (
    `${flags.has('-line-numbers') ? String(at + 1).padEnd(5) : ''}${counters}${name.padEnd(9)} ` +
    `${cell('p', 'all', 5)}-- ${devices}${cell('s', anywhere, 20)}${cell('d', anywhere, 20)}` +
    `${details.map((detail) => ` ${detail}`).join('')}\n`
  );
}

function describeOption({ module, name, value, not }: PrintedOption): string {
  const spaced = not && '! ';
  switch (name) {
    case 'm':
      return { tcp: value, udp: value, addrtype: 'ADDRTYPE match', recent: 'recent:' }[value] ?? '';
    case 'sport':
    case 'dport':
      return `${name[0]}pt${value.includes(':') ? 's' : ''}:${not}${value}`;
    case 'tcp-flags':
      return `flags:${not}0x17/0x02`;
    case 'comment':
      return `/* ${value} */`;
    case 'icmp-type':
      return `icmp${not && ' !'}type ${value}`;
    case 'mark':
      return `mark match ${spaced}${value}`;
    case 'uid-owner':
    case 'gid-owner':
      return `${spaced}owner ${name.slice(0, 3).toUpperCase()} match ${value}`;
    case 'mode':
      return `statistic mode ${value}`;
    default:
      if (module === '') return '';
      if (module === 'multiport') return `multiport ${name} ${not && ' !'}${value}`;
      if (module !== 'recent') return `${spaced}${name} ${value}`;
      return (
        { set: 'SET', rcheck: 'CHECK', reap: 'reap', rsource: 'side: source' }[name] ??
        `${name}: ${value}`
      );
  }
}

function describeTarget(target: RuleTarget): string {
  switch (target.type) {
    case 'REJECT':
      return `reject-with ${target.with ?? 'icmp-port-unreachable'}`;
    case 'DNAT':
    case 'SNAT':
      return `to:${target.to}`;
    case 'REDIRECT':
      return target.port === undefined ? '' : `redir ports ${target.port}`;
    case 'MASQUERADE':
      return target.isRandomFully ? 'random-fully' : '';
    case 'MARK': {
      const { bits, mask } = target;
      if (mask === 0 || mask === bits) return `MARK ${mask === 0 ? 'xor' : 'or'} ${hex(bits)}`;
      return mask === 0xff_ff_ff_ff
        ? `MARK set ${hex(bits)}`
        : `MARK xset ${hex(bits)}/${hex(mask)}`;
    }
    default:
      return '';
  }
}
