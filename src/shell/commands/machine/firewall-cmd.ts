/** `firewall-cmd`: queries and changes firewalld's runtime or `--permanent` configuration. */
import type { Process, Program } from '../../../host/index.ts';
import { isIp } from '../../../host/net/index.ts';
import {
  type ZoneItem,
  readZones,
  reloadFirewalld,
  runningZones,
  firewalldServices,
  settingsPath,
  type Zone,
  zoneOf,
  type Zones,
  zonesFolder,
  zoneText,
} from './firewalld.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';

/** The output text and the exit code. */
type Result = readonly [text: string, code: number];

const success: Result = ['success', 0];

/** The zone that a command applies to. */
interface ZoneTarget {
  readonly process: Process;
  readonly zones: Zones;
  readonly name: string;
  readonly zone: Zone;
  readonly isPermanent: boolean;
}

function validateItem(item: ZoneItem, value: string): Result | undefined {
  const [first = '', second] = value.split('/');
  if (item === 'service' && !firewalldServices.has(value))
    return [`Error: INVALID_SERVICE: ${value}`, 101];
  if (item === 'source' && !(isIp(first) && Number(second ?? 32) <= 32)) {
    return [`Error: INVALID_ADDR: ${value}`, 105];
  }
  if (item !== 'port') return undefined;
  if (second === undefined) {
    const form = 'correct syntax is portid[-portid]/protocol';
    return [`Error: INVALID_PORT: bad port (most likely missing protocol), ${form}`, 102];
  }
  if (!/^\d+(-\d+)?$/.test(first) || first.split('-').some((port) => Number(port) > 65_535)) {
    return [`Error: INVALID_PORT: ${first}`, 102];
  }
  return /^(tcp|udp|sctp|dccp)$/.test(second)
    ? undefined
    : [`Error: INVALID_PROTOCOL: '${second}' not in {'tcp'|'udp'|'sctp'|'dccp'}`, 103];
}

const save = ({ files }: Process, name: string, { target, items }: Zone) =>
  files.write(`${zonesFolder}/${name}.xml`, zoneText(target, items));

function change(target: ZoneTarget, verb: string, item: ZoneItem, value: string): Result {
  const { process, name, zone, isPermanent } = target;
  const problem = validateItem(item, value);
  if (problem !== undefined) return problem;
  const values = zone.items[item] ?? [];
  const isThere = values.includes(value);
  if (verb === 'query') return isThere ? ['yes', 0] : ['no', 1];
  if (isThere === (verb === 'add')) {
    const what = item === 'port' ? value.replace('/', ':') : value || item;
    const where = isPermanent ? what : `'${what}' ${isThere ? 'already' : 'not'} in '${name}'`;
    process.printError(`Warning: ${isThere ? 'ALREADY' : 'NOT'}_ENABLED: ${where}\n`);
    return success;
  }
  zone.items[item] = isThere ? values.filter((one) => one !== value) : [...values, value];
  if (isPermanent) save(process, name, zone);
  return success;
}

/** Lists a zone's items. The machine's interface is implicitly in the default zone. */
function listOf(zones: Zones, zone: Zone, item: ZoneItem): string {
  const card = item === 'interface' && zoneOf(zones, 'eth0') === zone ? ['eth0'] : [];
  return [...new Set([...card, ...(zone.items[item] ?? [])])].join(' ');
}

const bindingsOf = (zones: Zones, zone: Zone): readonly string[] =>
  (['interface', 'source'] as const)
    .filter((item) => listOf(zones, zone, item) !== '')
    .map((item) => `  ${item}s: ${listOf(zones, zone, item)}`);

function describeZone({ zones, zone, name }: ZoneTarget): string {
  const lists = (['interface', 'source', 'service', 'port'] as const).map(
    (item) => `  ${item}s: ${listOf(zones, zone, item)}\n`,
  );
  return (
    `${name}${bindingsOf(zones, zone).length > 0 ? ' (active)' : ''}\n  target: ${zone.target}\n` +
    `  icmp-block-inversion: no\n${lists.join('')}  protocols: \n  forward: yes\n` +
    `  masquerade: ${zone.items.masquerade?.length ? 'yes' : 'no'}\n` +
    '  forward-ports: \n  source-ports: \n  icmp-blocks: \n  rich rules: '
  );
}

function runOption(target: ZoneTarget, option: string, value: string): Result {
  const { process, zones, zone } = target;
  const [, verb, item] =
    /^(add|remove|query|list)-(interface|source|service|port|masquerade)s?$/.exec(option) ?? [];
  if (verb === 'list') return [listOf(zones, zone, item as ZoneItem), 0];
  if (verb !== undefined) return change(target, verb, item as ZoneItem, value);
  switch (option) {
    case 'state':
      return ['running', 0];
    case 'list-all':
      return [describeZone(target), 0];
    case 'get-default-zone':
      return [zones.defaultZone, 0];
    case 'get-zones':
      return [[...zones.byName.keys()].sort().join(' '), 0];
    case 'get-services':
      return [[...firewalldServices.keys()].join(' '), 0];
    case 'get-active-zones': {
      const all = [...zones.byName].map(([name, one]) => [name, ...bindingsOf(zones, one)]);
      return [
        all
          .filter(({ length }) => length > 1)
          .flat()
          .join('\n'),
        0,
      ];
    }
    case 'set-default-zone': {
      if (!zones.byName.has(value)) return [`Error: INVALID_ZONE: ${value}`, 112];
      const text = process.files.read(settingsPath) ?? '';
      process.files.write(settingsPath, text.replace(/^DefaultZone=.*/m, `DefaultZone=${value}`));
      zones.defaultZone = value;
      return success;
    }
    case 'runtime-to-permanent':
      for (const [name, one] of zones.byName) save(process, name, one);
      return success;
    case 'reload':
    case 'complete-reload':
      reloadFirewalld(process.machine);
      return success;
    default:
      return [`kubarium: firewall-cmd --${option} is not simulated`, 2];
  }
}

/** Matches the long options of the real command, most of them by their verb. */
const realOption =
  /^--((add|change|check|complete|delete|get|info|list|load|lockdown|new|panic|path|query|remove|reset|runtime|set)-|(direct|family|help|helper|icmptype|ipset|module|option|passthrough|permanent|policy|quiet|reload|service|state|timeout|type|version|zone)(=|$))/;

function run(process: Process): Result {
  const options = [...process.args.join(' ').matchAll(/ --([\w-]+)(?:[= ](?!--)(\S+))?/g)];
  const given = (name: string) => options.find(([, option]) => option === name);
  const other = process.args.find((word) => word.startsWith('-') && !realOption.test(word));
  if (/^-[hqV]$/.test(other ?? '')) return [`kubarium: firewall-cmd ${other} is not simulated`, 2];
  if (other !== undefined)
    return [
      `usage: 'firewall-cmd --help' for usage information or see firewall-cmd(1) man page\nfirewall-cmd: error: unrecognized arguments: ${other}`,
      2,
    ];
  const runtime = runningZones(process.machine);
  if (runtime === undefined)
    return [given('state') ? 'not running' : 'FirewallD is not running', 252];
  if (!claimRoot(process)) {
    const advice = 'Make sure polkit agent is running or run the application as superuser.';
    return [`Authorization failed.\n    ${advice}`, 253];
  }
  const isPermanent = given('permanent') !== undefined;
  const zones = isPermanent ? readZones(process.files) : runtime;
  const name = given('zone')?.[2] ?? zones.defaultZone;
  const zone = zones.byName.get(name);
  if (zone === undefined) return [`Error: INVALID_ZONE: ${name}`, 112];
  const answers = options
    .filter(([, option]) => option !== 'zone' && option !== 'permanent')
    .map(([, option = '', value = '']) =>
      runOption({ process, zones, name, zone, isPermanent }, option, value),
    );
  return answers.find(([, code]) => code !== 0) ?? answers.at(-1) ?? ['No option specified.', 2];
}

export const firewallCmd: Program = {
  name: 'firewall-cmd',
  *main(process) {
    const [text, code] = run(process);
    (code > 1 ? process.stderr : process.stdout).write(`${text}\n`);
    return code;
  },
};
