/**
 * `ip` of iproute2 6.1: the devices, addresses, routes and neighbours of its network namespace.
 *
 * Simplified (Network tools): `ip` can add only dummy devices and bridges, knows only the main routing
 * table, and cannot change the address of a machine. It refuses what it cannot do.
 */
import { noteOption } from '../../../../host/processes/options.ts';
import type { Process, Program } from '../../../../host/index.ts';
import { notSimulatedError } from '../../../command.ts';
import { NetCommandError, netCommand } from '../net-command.ts';
import { ipAddress, ipLink } from './devices.ts';
import { ipNeighbour, ipRoute } from './routes.ts';

/** Finds the first word of a list that starts with `word`, as iproute2 does. */
const complete = (word: string, list: string): string | undefined =>
  word === '' ? undefined : list.split(/\s+/).find((whole) => whole.startsWith(word));

const usage = `Usage: ip [ OPTIONS ] OBJECT { COMMAND }
where  OBJECT := { address | link | neighbour | route }
       OPTIONS := { -4 | -br[ief] | -d[etails] | -o[neline] | -V[ersion] }`;

export const ip: Program = netCommand('ip', function* (process, net) {
  const rest = process.args.slice(1);
  const options = takeOptions(process, rest);
  if (options.has('Version')) return process.print('ip utility, iproute2-6.1.0\n');
  const [word = 'help', command = 'show', ...words] = rest;
  const object = complete(
    word,
    `address addrlabel maddress route rule neighbor neighbour ntable link l2tp fou ila macsec tunnel
    tuntap token tcp_metrics monitor xfrm mroute mrule netns netconf vrf sr nexthop mptcp stats help`,
  );
  if (object === undefined)
    throw new NetCommandError(`Object "${word}" is unknown, try "ip help".`, 1);
  if (object === 'help' || command === 'help' || options.has('help'))
    throw new NetCommandError(usage, 255);
  const neighbour = { run: ipNeighbour, verbs: 'add replace delete show list lst flush' };
  const handler = {
    address: { run: ipAddress, verbs: 'add delete list show lst flush' },
    link: { run: ipLink, verbs: 'add set delete show lst list' },
    route: { run: ipRoute, verbs: 'add change replace delete list show lst get flush' },
    neighbor: neighbour,
    neighbour,
  }[object];
  if (handler === undefined) throw notSimulatedError(object, 255);
  const verb = complete(command, handler.verbs)?.replace(/^li?st$/, 'show');
  if (verb !== undefined) return handler.run({ process, net, options, verb, words });
  if (complete(command, 'change replace append prepend save restore showdump get property xstats'))
    throw notSimulatedError(`${object} ${command}`, 255);
  throw new NetCommandError(`Command "${command}" is unknown, try "ip ${object} help".`, 255);
});

/** Removes the leading options from `words`, and returns their full names. */
function takeOptions(process: Process, words: string[]): Set<string> {
  const options = new Set<string>();
  while (words[0]?.startsWith('-')) {
    const word = words.shift() as string;
    const option = complete(
      word.replace(/^--?/, '').replace(/=.*/, ''),
      `loops family 4 6 0 M B human-readable iec stats statistics details resolve oneline timestamp
      tshort Version force batch brief json pretty rcvbuf color help netns Numeric all echo`,
    );
    if (option === undefined)
      throw new NetCommandError(`Option "${word}" is unknown, try "ip -help".`, 255);
    if (option === 'family' && words[0] === 'inet') words[0] = '-4';
    else if (option === 'color' && !/=(never|auto)$/.test(word)) noteOption(process, word);
    // The output has no names and no colours to turn off.
    else if (/^(4|details|oneline|Version|brief|help|Numeric|color)$/.test(option))
      options.add(option);
    else if (/^(stats|statistics|human-readable|resolve)$/.test(option)) noteOption(process, word);
    else throw notSimulatedError(word, 255);
  }
  return options;
}
