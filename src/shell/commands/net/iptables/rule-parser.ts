/** Parses the options of a rule, such as `-p tcp --dport 6443 -s 10.0.0.0/8 -j DROP`. */
import type { Process } from '../../../../host/index.ts';
import { cidrText, isInCidr, isIp, parseCidr, prefixOfMask } from '../../../../host/net/address.ts';
import { resolve } from '../../../../host/net/resolver.ts';
import type { IptablesRule, RuleTest } from '../../../../host/net/rule.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { notSimulatedError } from '../../../command.ts';
import { NetCommandError } from '../net-command.ts';
import { IptablesError } from './errors.ts';
import { matchExtensions, optionAliases, otherMatches, switches, synFlags } from './matches.ts';
import { isOtherTarget, parseTarget, targetOptions } from './targets.ts';

/** The options that were given to one extension, or to iptables itself. */
interface GivenOptions {
  readonly name: string;
  readonly values: Map<string, string>;
  readonly negated: Set<string>;
}

/** A part of a rule as `iptables -S` prints it, and its test. */
interface Condition {
  readonly text: string;
  readonly test: RuleTest;
}

const optionsOf = (name: string): GivenOptions => ({ name, values: new Map(), negated: new Set() });

const basicOptions: Readonly<Record<string, string>> = {
  '--protocol': '-p',
  '--source': '-s',
  '--src': '-s',
  '--destination': '-d',
  '--dst': '-d',
  '--in-interface': '-i',
  '--out-interface': '-o',
  '--jump': '-j',
  '--match': '-m',
};

export class RuleParser {
  private readonly basic = optionsOf('');
  private readonly matches: GivenOptions[] = [];
  private readonly target = optionsOf('');
  private readonly extensions = matchExtensions();
  private isNegated = false;

  get isEmpty(): boolean {
    return this.basic.values.size + this.matches.length === 0;
  }

  /** Takes one option, and its value from `rest`. */
  take(word: string, rest: string[]): void {
    if (word === '!') {
      this.isNegated = true;
      return;
    }
    if (!word.startsWith('-')) {
      const help = "Try `iptables -h' or 'iptables --help' for more information.";
      throw new NetCommandError(`Bad argument \`${word}'\n${help}`, 2);
    }
    if (/^(-[gfc]|--goto|--fragment|--set-counters)$/.test(word)) throw notSimulatedError(word);
    const short = basicOptions[word] ?? word;
    const [owner, name] = /^-[psdiojm]$/.test(short) ? [this.basic, short] : this.ownerOf(word);
    let value = switches.has(name) ? '' : rest.shift();
    if (value === undefined) throw new IptablesError(`option "${word}" requires an argument`);
    if (name === '-m') return void this.load(value);
    if (name === '-j' && isOtherTarget(value)) throw notSimulatedError(`the target ${value}`);
    if (name === 'tcp-flags') value += ` ${rest.shift() ?? ''}`;
    if (owner.values.has(name)) throw new IptablesError(`multiple ${word} flags not allowed`);
    const key = name === 'syn' ? 'tcp-flags' : name;
    owner.values.set(key, name === 'syn' ? synFlags : value);
    if (this.isNegated && (owner === this.target || /^(-j|comment)$/.test(name)))
      throw new IptablesError(`cannot have ! before ${word}`);
    if (this.isNegated) owner.negated.add(key);
    this.isNegated = false;
  }

  /** Returns one rule for each pair of a source and a destination. */
  *build(process: Process, chain: string): Coroutine<IptablesRule[]> {
    const { values } = this.basic;
    const impossible = /^(INPUT|PREROUTING)$/.test(chain) ? '-o' : '-i';
    if (/^(INPUT|OUTPUT|P\w+ROUTING)$/.test(chain) && values.has(impossible))
      throw new IptablesError(`Can't use ${impossible} with ${chain}\n`);
    const others = [
      ...this.deviceConditions(),
      ...this.protocolConditions(),
      ...this.matches.map((match) => this.extensionCondition(match, process)),
    ];
    const target = parseTarget(values.get('-j'), this.target.values, this.hasPorts);
    const sources = yield* this.addressConditions(process, '-s');
    const destinations = yield* this.addressConditions(process, '-d');
    return sources.flatMap((source) =>
      destinations.map((destination) => ({
        compiled: allOf([...source, ...destination, ...others]),
        target,
      })),
    );
  }

  private get protocol(): string {
    const given = this.basic.values.get('-p')?.toLowerCase() ?? 'all';
    const name = new Map(Object.entries({ 0: 'all', 1: 'icmp', 6: 'tcp', 17: 'udp' })).get(given);
    if (name !== undefined || /^(all|icmp|tcp|udp)$/.test(given)) return name ?? given;
    if (/^(\d+|udplite|icmpv6|esp|ah|sctp|dccp|mh|gre|ipip|ipencap|vrrp|igmp)$/.test(given))
      throw notSimulatedError(`the protocol ${given}`);
    throw new IptablesError(`unknown protocol "${given}" specified`);
  }

  private get hasPorts(): boolean {
    return /^(tcp|udp)$/.test(this.protocol) && !this.basic.negated.has('-p');
  }

  private load(name: string): GivenOptions {
    if (otherMatches.includes(name)) throw notSimulatedError(`the match ${name}`);
    if (!Object.hasOwn(this.extensions, name))
      throw new IptablesError(`Couldn't load match \`${name}':No such file or directory\n`);
    const match = optionsOf(name);
    this.matches.push(match);
    return match;
  }

  /** Finds the extension that has a long option or its abbreviation, and the option's full name. */
  private ownerOf(word: string): [GivenOptions, string] {
    const given = word.slice(2);
    const wanted = Object.hasOwn(optionAliases, given) ? (optionAliases[given] as string) : given;
    const ofMatch = (name: string) => {
      const { options = {}, notSimulated = '' } = this.extensions[name] ?? {};
      const simulated = [...Object.keys(options), ...(name === 'tcp' ? ['syn'] : [])];
      return { simulated, notSimulated: notSimulated.split(' ') };
    };
    // `-p tcp` loads the extension of the same name when one of its options is used.
    const candidates = [
      ...this.matches.toReversed().map((match) => ({ ...ofMatch(match.name), get: () => match })),
      { ...targetOptions(this.basic.values.get('-j') ?? ''), get: () => this.target },
      { ...ofMatch(this.protocol), get: () => this.load(this.protocol) },
    ];
    for (const { simulated, notSimulated, get } of /^--./.test(word) ? candidates : []) {
      if (notSimulated.includes(wanted)) throw notSimulatedError(word);
      const name = simulated.includes(wanted)
        ? wanted
        : simulated.find((option) => option.startsWith(wanted));
      if (name !== undefined) return [get(), name];
    }
    throw new IptablesError(`unknown option "${word}"`);
  }

  private extensionCondition(match: GivenOptions, process: Process): Condition {
    const { name, values } = match;
    const { options = {}, required } = this.extensions[name] ?? {};
    if (name === 'multiport' && !this.hasPorts) {
      const needs = "`-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'";
      throw new IptablesError(`multiport needs ${needs}`);
    }
    const conditions = Object.entries(options).flatMap(([option, parse]) => {
      const given = values.get(option);
      if (given === undefined) return [];
      const { value, test } = parse(given, { process, values });
      return [conditionOf(match, option, `--${option} ${value}`.trim(), test)];
    });
    if (required?.split(' ').some((option) => values.has(option)) === false)
      throw new IptablesError(`${name}: option "--${required.split(' ')[0]}" must be specified\n`);
    return allOf([{ text: `-m ${name}`, test: () => true }, ...conditions]);
  }

  private protocolConditions(): Condition[] {
    const { protocol } = this;
    if (protocol === 'all') return [];
    return [conditionOf(this.basic, '-p', `-p ${protocol}`, (one) => one.protocol === protocol)];
  }

  private deviceConditions(): Condition[] {
    return (['in', 'out'] as const).flatMap((side) => {
      const option = `-${side[0]}`;
      const name = this.basic.values.get(option);
      if (name === undefined) return [];
      const test: RuleTest = (_, { [side]: device = '' }) =>
        name.endsWith('+') ? device.startsWith(name.slice(0, -1)) : device === name;
      return [conditionOf(this.basic, option, `${option} ${name}`, test)];
    });
  }

  /** Returns the conditions for each address of a list such as `10.0.0.0/8,worker-1`. */
  private *addressConditions(process: Process, option: '-s' | '-d'): Coroutine<Condition[][]> {
    const all: Condition[][] = [];
    const isNegated = this.basic.negated.has(option);
    const list = this.basic.values.get(option)?.split(',') ?? ['0/0'];
    if (isNegated && list.length > 1)
      throw new IptablesError('! not allowed with multiple source or destination IP addresses');
    for (const text of list) {
      const block = yield* parseBlock(process, text);
      const test: RuleTest = ({ src, dst }) => isInCidr(option === '-s' ? src : dst, block);
      const isAny = block === '0.0.0.0/0' && !isNegated;
      all.push(isAny ? [] : [conditionOf(this.basic, option, `${option} ${block}`, test)]);
    }
    return all;
  }
}

function* parseBlock(process: Process, text: string): Coroutine<string> {
  const [host = '', mask = '32'] = text.split('/');
  const prefix = isIp(mask) ? prefixOfMask(mask) : /^\d+$/.test(mask) ? Number(mask) : undefined;
  if (prefix === undefined || prefix > 32)
    throw new IptablesError(`invalid mask \`${mask}' specified`);
  const ip = prefix === 0 ? '0.0.0.0' : isIp(host) ? host : yield* resolve(process, host);
  const block = ip === undefined ? undefined : parseCidr(`${ip}/${prefix}`);
  if (block === undefined) throw new IptablesError(`host/network \`${host}' not found`);
  return cidrText(block);
}

const conditionOf = (
  { negated }: GivenOptions,
  option: string,
  text: string,
  test: RuleTest,
): Condition =>
  negated.has(option) ? { text: `! ${text}`, test: (...all) => !test(...all) } : { text, test };

const allOf = (conditions: readonly Condition[]): Condition => ({
  text: conditions.map(({ text }) => text).join(' '),
  test: (packet, devices, state) => conditions.every(({ test }) => test(packet, devices, state)),
});
