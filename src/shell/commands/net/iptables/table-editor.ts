/** Applies iptables commands to a copy of a table, and commits it if the kernel would accept it. */
import { ruleText } from '../../../../host/net/iptables-save.ts';
import type { Netfilter } from '../../../../host/net/netfilter.ts';
import type { Chain, IptablesRule, TableName } from '../../../../host/net/rule.ts';
import { notSimulatedError } from '../../../command.ts';
import type { IptablesCommand } from './command-line.ts';
import { IptablesError, dropInNatError, noChainError, tableError } from './errors.ts';

/** The kernel's limit for nested jumps. */
const maxDepth = 16;
/** The most rules that one packet may have to pass. */
const maxVisits = 200_000;

export class TableEditor {
  readonly chains: Map<string, Chain>;
  private readonly filter: Netfilter;
  private readonly table: TableName;
  private hasAdded = false;
  /** The last operation, as the kernel names it in an error. */
  private operation = { name: 'RULE_APPEND', chain: '' };

  constructor(filter: Netfilter, table: TableName) {
    this.filter = filter;
    this.table = table;
    this.chains = new Map(filter.tables.table(table));
  }

  apply({ verb, operands, rule }: IptablesCommand, rules: IptablesRule[]): void {
    const [name, second] = operands;
    if ('AIRDC'.includes(verb)) {
      if (second !== undefined && !/^[1-9]\d*$/.test(second))
        throw new IptablesError(`Invalid rule number \`${second}'`);
      return this.editRules(verb, name ?? '', second === undefined ? undefined : +second, rules);
    }
    if (!rule.isEmpty) throw new IptablesError(`Illegal option with the command -${verb}`);
    if (verb === 'N') return this.addChain(name ?? '');
    if (verb === 'P') return this.setPolicy(name ?? '', second);
    if (verb === 'E') throw notSimulatedError('-E');
    if (name !== undefined && !this.chains.has(name)) throw noChainError();
    const all = [...this.chains].filter(([own]) => name === undefined || own === name);
    if (verb === 'F') for (const [own] of all) this.setRules(own, []);
    if (verb === 'X')
      for (const [own, { policy }] of all)
        if (policy === undefined || name !== undefined) this.removeChain(own);
  }

  commit(): void {
    if (this.hasAdded) {
      for (const [hook, { policy }] of this.chains)
        if (policy !== undefined) this.check(hook, hook, 0, new Map());
      // From now on, also filter the packets of established connections.
      this.filter.isStrict = true;
    }
    this.filter.tables.setTable(this.table, this.chains);
  }

  /** Removes all rules and all chains that are not built in. */
  clear(): void {
    for (const [name, { policy }] of [...this.chains])
      if (policy === undefined) this.chains.delete(name);
      else this.chains.set(name, { policy: 'ACCEPT', rules: [] });
  }

  private addChain(name: string): void {
    if (this.chains.has(name)) throw tableError('Chain already exists.');
    if (name.length > 28)
      throw new IptablesError(`chain name \`${name}' too long (must be under 29 chars)`);
    this.chains.set(name, { rules: [] });
  }

  setPolicy(name: string, policy: string | undefined): void {
    const chain = this.chains.get(name);
    if (policy === undefined) throw new IptablesError('-P requires a chain and a policy');
    if (policy === 'DROP' && this.table === 'nat') throw dropInNatError();
    if (chain?.policy === undefined) throw tableError('Bad built-in chain name.');
    if (policy !== 'ACCEPT' && policy !== 'DROP')
      throw tableError("Bad policy name. Run `dmesg' for more information.");
    if (policy === 'DROP') this.prepareToAdd(name);
    this.chains.set(name, { policy, rules: chain.rules });
  }

  setRules(name: string, rules: readonly IptablesRule[]): void {
    this.chains.set(name, { ...this.chains.get(name), rules });
  }

  private removeChain(name: string): void {
    const { policy, rules } = this.chains.get(name) as Chain;
    if (policy !== undefined || rules.length > 0 || countReferences(this.chains, name) > 0)
      throw new IptablesError(` CHAIN_DEL failed (Device or resource busy): chain ${name}`, 4);
    this.chains.delete(name);
  }

  private editRules(verb: string, name: string, number: number | undefined, given: IptablesRule[]) {
    for (const { target } of given) {
      if (target.type === 'DROP' && this.table === 'nat') throw dropInNatError();
      if (target.type === 'jump' && !this.chains.has(target.chain))
        throw new IptablesError(`Chain '${target.chain}' does not exist`);
    }
    const rules = this.chains.get(name)?.rules;
    if (rules === undefined) throw noChainError();
    if (verb === 'D' || verb === 'C') {
      const rest = withoutRules(rules, number, given);
      return verb === 'D' ? this.setRules(name, rest) : undefined;
    }
    if (verb === 'R' && number === undefined) throw new IptablesError('-R requires a rule number');
    const at = verb === 'A' ? rules.length : (number ?? 1) - 1;
    const replaced = verb === 'R' ? 1 : 0;
    if (at + replaced > rules.length)
      throw tableError(`Index of ${verb === 'R' ? 'replacement' : 'insertion'} too big.`);
    this.prepareToAdd(name);
    const operation = { A: 'APPEND', I: 'INSERT', R: 'REPLACE' }[verb] ?? '';
    this.operation = { name: `RULE_${operation}`, chain: name };
    this.setRules(name, rules.toSpliced(at, replaced, ...given));
    // A chain that no hook reaches yet must not contain a loop either.
    if (given.some(({ target }) => target.type === 'jump')) this.check('', name, 0, new Map());
  }

  private prepareToAdd(chain: string): void {
    if (this.table === 'mangle' || this.table === 'raw')
      throw notSimulatedError(`filtering in the table ${this.table}`);
    if (this.table === 'nat' && chain === 'INPUT')
      throw notSimulatedError('the chain INPUT of the table nat');
    this.hasAdded = true;
  }

  /** Checks the rules that a hook reaches through a chain. Returns how many a packet may pass. */
  private check(hook: string, name: string, depth: number, checked: Map<string, number>): number {
    const known = checked.get(name);
    if (known !== undefined) return known;
    if (depth >= maxDepth) throw this.kernelError('Too many links');
    let visits = 0;
    for (const rule of this.chains.get(name)?.rules ?? []) {
      const { target } = rule;
      if (hook !== '' && !isValidAt(this.table, hook, rule))
        throw this.kernelError('Invalid argument');
      visits += 1;
      if (target.type !== 'jump') continue;
      if (this.chains.get(target.chain)?.policy !== undefined)
        throw this.kernelError('Operation not supported');
      visits += this.check(hook, target.chain, depth + 1, checked);
    }
    if (visits > maxVisits) throw notSimulatedError(`a path of more than ${maxVisits} rules`);
    checked.set(name, visits);
    return visits;
  }

  private kernelError(reason: string): IptablesError {
    const { name, chain } = this.operation;
    return new IptablesError(` ${name} failed (${reason}): rule in chain ${chain}`, 4);
  }
}

/** Removes a rule by its number, or else the first copy of each given rule. */
function withoutRules(
  rules: readonly IptablesRule[],
  number: number | undefined,
  given: readonly IptablesRule[],
): readonly IptablesRule[] {
  if (number !== undefined && number > rules.length) throw tableError('Index of deletion too big.');
  if (number !== undefined) return rules.toSpliced(number - 1, 1);
  return given.reduce((rest, wanted) => {
    const at = rest.findIndex((rule) => ruleText(rule) === ruleText(wanted));
    if (at < 0) throw tableError('Bad rule (does a matching rule exist in that chain?).');
    return rest.toSpliced(at, 1);
  }, rules);
}

/** Whether the kernel allows a rule's matches and target at a hook. */
function isValidAt(table: TableName, hook: string, { compiled, target }: IptablesRule): boolean {
  const text = compiled?.text.replaceAll(/"(\\.|[^"\\])*"/g, '') ?? '';
  const protocol = /(?<!! )-p (\w+)/.exec(text)?.[1];
  if (text.includes('-m owner') && hook !== 'OUTPUT' && hook !== 'POSTROUTING') return false;
  if ((/-m (tcp|udp|icmp)\b/.exec(text)?.[1] ?? protocol) !== protocol) return false;
  if (target.type === 'REJECT')
    return table === 'filter' && (target.with !== 'tcp-reset' || protocol === 'tcp');
  if (target.type === 'DNAT' || target.type === 'REDIRECT')
    return table === 'nat' && hook !== 'POSTROUTING';
  if (target.type === 'SNAT' || target.type === 'MASQUERADE')
    return table === 'nat' && hook === 'POSTROUTING';
  return true;
}

export function countReferences(chains: ReadonlyMap<string, Chain>, name: string): number {
  let count = 0;
  for (const { rules } of chains.values())
    count += rules.filter(({ target }) => target.type === 'jump' && target.chain === name).length;
  return count;
}
