/**
 * `iptables`: lists the rules of kube-proxy and flannel, and edits the user's own. Output follows
 * iptables 1.8 (nf_tables). Only the matches that `Rule` has are supported.
 */
import type { Process, Program } from '../../../host/index.ts';
import { ruleText, saveTable } from '../../../host/net/iptables-save.ts';
import type {
  ConnectionState,
  Protocol,
  IptablesRule,
  TableName,
  RuleTarget,
} from '../../../host/net/index.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { parseArgs } from '../../command.ts';

/** An invalid rule or option. */
class RuleError extends Error {}

export const iptables: Program = {
  name: 'iptables',
  *main(process) {
    const words = process.args.slice(1).filter((word) => word !== '-w' && word !== '-n');
    const at = words.findIndex((word) => word === '-t' || word === '--table');
    const table = (at < 0 ? 'filter' : words[at + 1]) as TableName;
    if (at >= 0) words.splice(at, 2);
    const [verb = '', chain = '', ...rest] = words;
    try {
      return runVerb(process, table, verb, chain, rest);
    } catch (problem) {
      if (!(problem instanceof RuleError)) throw problem;
      const help = "Try `iptables -h' or 'iptables --help' for more information.";
      process.printError(`iptables v1.8.9 (nf_tables): ${problem.message}\n${help}\n`);
      return 2;
    }
  },
};

function runVerb(
  process: Process,
  table: TableName,
  verb: string,
  chain: string,
  words: readonly string[],
): number {
  const { filter } = stackOf(process);
  const { tables } = filter;
  if (verb === '-S' || verb === '-L') {
    const isNumeric = process.args.some((word) => /^(-[a-zA-Z]*n[a-zA-Z]*|--numeric)$/.test(word));
    const anywhere = isNumeric ? '0.0.0.0/0' : 'anywhere';
    process.print(
      verb === '-S'
        ? specifications(tables, table, chain)
        : listing(tables, table, chain, anywhere),
    );
    return 0;
  }
  const rules = tables.chain(table, chain)?.rules;
  if (rules === undefined && chain !== '') {
    process.printError('iptables: No chain/target/match by that name.\n');
    return 1;
  }
  if (verb === '-F') {
    const chains = chain === '' ? [...tables.table(table).keys()] : [chain];
    for (const name of chains) tables.setChain(table, name, []);
    return 0;
  }
  if (rules === undefined) throw new RuleError('no command specified');
  // From now on, also filter the packets of established connections.
  filter.isStrict = true;
  if (verb === '-P') {
    if (words[0] !== 'ACCEPT' && words[0] !== 'DROP') {
      throw new RuleError(`Bad policy name. Run \`dmesg' for more information.`);
    }
    tables.setPolicy(table, chain, words[0]);
  } else if (verb === '-A') tables.setChain(table, chain, [...rules, parseRule(words)]);
  else if (verb === '-I') {
    const hasPlace = /^\d+$/.test(words[0] ?? '');
    const place = hasPlace ? Number(words[0]) - 1 : 0;
    tables.setChain(
      table,
      chain,
      rules.toSpliced(place, 0, parseRule(words.slice(hasPlace ? 1 : 0))),
    );
  } else if (verb === '-D') {
    const wanted = /^\d+$/.test(words[0] ?? '') ? undefined : ruleText(parseRule(words));
    const place =
      wanted === undefined
        ? Number(words[0]) - 1
        : rules.findIndex((rule) => ruleText(rule) === wanted);
    if (rules[place] === undefined) {
      process.printError('iptables: Bad rule (does a matching rule exist in that chain?).\n');
      return 1;
    }
    tables.setChain(table, chain, rules.toSpliced(place, 1));
  } else throw new RuleError(`unknown option "${verb}"`);
  return 0;
}

const known = new Set(['p', 's', 'd', 'i', 'o', 'j', 'm', 'P', 'S', 'C', 'R']);

/** Parses a rule such as `-p tcp --dport 6443 -s 10.0.0.0/8 -j DROP`. */
function parseRule(words: readonly string[]): IptablesRule {
  const long = {
    protocol: 'p',
    source: 's',
    src: 's',
    destination: 'd',
    dst: 'd',
    jump: 'j',
    match: 'm',
    'in-interface': 'i',
    'out-interface': 'o',
    dport: 'P',
    'destination-port': 'P',
    ctstate: 'S',
    state: 'S',
    comment: 'C',
    'reject-with': 'R',
  };
  const unsupported = words.find((word) => {
    const name = word.replace(/^--?/, '').replace(/=.*/, '');
    return word === '!' || (word.startsWith('-') && !known.has(name) && !(name in long));
  });
  if (unsupported !== undefined) throw new RuleError(`unknown option "${unsupported}"`);
  const { value } = parseArgs(['', ...words], { valued: 'psdijomPSCR', long });
  const port = value('P');
  const protocol = value('p') as Protocol | undefined;
  if (port !== undefined && (protocol === undefined || !/^\d+$/.test(port))) {
    throw new RuleError(
      protocol === undefined
        ? 'unknown option "--dport"'
        : `invalid port/service \`${port}' specified`,
    );
  }
  const given = {
    protocol,
    source: value('s'),
    destination: value('d'),
    destinationPort: port === undefined ? undefined : Number(port),
    inDevice: value('i'),
    outDevice: value('o'),
    states: value('S')?.split(',') as ConnectionState[] | undefined,
    comment: value('C'),
  };
  const set = Object.fromEntries(Object.entries(given).filter(([, each]) => each !== undefined));
  return { ...set, target: targetOf(value('j'), value('R')) };
}

function targetOf(name: string | undefined, reason: string | undefined): RuleTarget {
  if (name === 'ACCEPT' || name === 'DROP' || name === 'RETURN') return { type: name };
  if (name === 'REJECT')
    return { type: 'REJECT', ...(reason === undefined ? {} : { with: reason }) };
  if (name === undefined || name === '')
    throw new RuleError('a rule without a target does nothing');
  return { type: 'jump', chain: name };
}

/** `-S`: prints rules as the commands that would create them. */
function specifications(
  tables: Parameters<typeof saveTable>[0],
  table: TableName,
  chain: string,
): string {
  let text = '';
  for (const line of saveTable(tables, table).split('\n').slice(1, -1)) {
    const found = /^:(\S+) (\S+)/.exec(line);
    const name = found?.[1] ?? line.split(' ')[1];
    if (chain !== '' && name !== chain) continue;
    if (found === null) text += `${line}\n`;
    else text += found[2] === '-' ? `-N ${name}\n` : `-P ${name} ${found[2]}\n`;
  }
  return text;
}

/** `-L`: prints rules as a table. */
// oxlint-disable-next-line max-params -- the rules to list and the output options
function listing(
  tables: Parameters<typeof saveTable>[0],
  table: TableName,
  only: string,
  anywhere: string,
): string {
  const chains = [...tables.table(table)].filter(([name]) => only === '' || name === only);
  const count = (name: string) =>
    chains
      .flatMap(([, { rules }]) => rules)
      .filter(({ target }) => target.type === 'jump' && target.chain === name).length;
  return chains
    .map(([name, { policy, rules }]) => {
      const head = policy === undefined ? `${count(name)} references` : `policy ${policy}`;
      const rows = rules.map((rule) => row(rule, anywhere)).join('');
      return `Chain ${name} (${head})\ntarget     prot opt source               destination         \n${rows}`;
    })
    .join('\n');
}

function row(rule: IptablesRule, anywhere: string): string {
  const { target, protocol = 'all', source, destination, notSource, notDestination } = rule;
  const name = target.type === 'jump' ? target.chain : target.type;
  const place = (is: string | undefined, isNot: string | undefined) =>
    (is?.replace(/\/32$/, '') ?? (isNot === undefined ? anywhere : `!${isNot}`)).padEnd(20);
  const more = ruleText({ ...rule, target: { type: 'RETURN' } })
    .replace(/ ?-j RETURN$/, '')
    .replace(/(^| )(! )?-[sdiop] \S+/g, '')
    .replace(
      /-m comment --comment ("[^"]*"|\S+)/,
      (_, text: string) => `/* ${text.replaceAll('"', '')} */`,
    )
    .replace(/-m (\w+) --dport (\d+)/, '$1 dpt:$2')
    .replace(/-m conntrack --ctstate/, 'ctstate')
    .trim();
  const rejects =
    target.type === 'REJECT' ? `reject-with ${target.with ?? 'icmp-port-unreachable'}` : '';
  const extra = [more, rejects].filter(Boolean).join(' ');
  return (
    `${name.padEnd(10)} ${protocol.padEnd(4)} --  ${place(source, notSource)} ` +
    `${place(destination, notDestination)} ${extra}\n`
  );
}
