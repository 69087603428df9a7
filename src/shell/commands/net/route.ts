/** `route` of net-tools 2.10 and BusyBox: prints, adds and deletes routes. */
import type { Program } from '../../../host/index.ts';
import { cidrText, isIp, maskText, parseCidr, prefixOfMask } from '../../../host/net/address.ts';
import type { Namespace } from '../../../host/net/namespace.ts';
import { UsageError } from '../../numbers.ts';
import { isGnu } from '../gnu.ts';
import { byDestination } from './ip/format.ts';
import { notSimulatedError } from '../../command.ts';
import { NetCommandError, isNetAdmin, netCommand } from './net-command.ts';
import { type RouteRequest, activeRoutes, addRoute, deleteRoute } from './route-changes.ts';

export const route: Program = netCommand('route', function* (process, net) {
  const words = process.args.slice(1);
  const isNumeric = (word: string) => word === '-n' || word === '--numeric';
  const [verb, ...rest] = words.filter((word) => !isNumeric(word) && word !== '-4');
  if (verb === undefined) return process.print(formatRoutes(net, words.some(isNumeric)));
  if (!/^(add|del|delete)$/.test(verb)) throw notSimulatedError(verb);
  const request = parseRoute(rest);
  const apply = () => (verb === 'add' ? addRoute(net, request, false) : deleteRoute(net, request));
  const problem = isNetAdmin(process) ? apply() : 'Operation not permitted';
  if (problem === undefined) return;
  const message = `SIOC${verb === 'add' ? 'ADD' : 'DEL'}RT: ${problem}`;
  throw isGnu(process) ? new NetCommandError(message, 7) : new UsageError(message);
});

/** Parses `[-net|-host] TARGET [netmask MASK] [gw ADDRESS] [[dev] DEVICE]`. */
function parseRoute(words: string[]): RouteRequest {
  if (/^-(net|host)$/.test(words[0] ?? '')) words.shift();
  const given = words.shift() ?? '';
  const values = new Map<string, string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (/^(netmask|gw|dev)$/.test(word)) values.set(word, words.shift() ?? '');
    else if (words.length === 0 && !/^(reject|mod|dyn|reinstate)$/.test(word))
      values.set('dev', word);
    else throw notSimulatedError(word);
  }
  const [mask, via] = [values.get('netmask'), values.get('gw')];
  const target = given === 'default' ? '0.0.0.0/0' : given;
  const text = mask === undefined ? target : `${target.split('/')[0]}/${prefixOfMask(mask) ?? 33}`;
  const block = parseCidr(text);
  if (block === undefined || (via !== undefined && !isIp(via)))
    throw notSimulatedError('a target or gateway that is not a numeric address');
  if (cidrText(block).split('/')[0] !== text.split('/')[0])
    throw new UsageError("netmask doesn't match route address", 3);
  return { destination: cidrText(block), via, device: values.get('dev') };
}

export function formatRoutes(net: Namespace, isNumeric: boolean): string {
  const rows = activeRoutes(net)
    .sort(byDestination)
    .map(({ destination, via, device }) => {
      const [ip = '', bits = '32'] = destination.split('/');
      const flags = `U${via === undefined ? '' : 'G'}${bits === '32' ? 'H' : ''}`;
      const cells = [
        bits === '0' && !isNumeric ? 'default' : ip,
        via ?? '0.0.0.0',
        maskText(+bits),
      ];
      return `${cells.map((cell) => cell.padEnd(16)).join('')}${flags.padEnd(5)} 0      0        0 ${device}\n`;
    });
  return (
    'Kernel IP routing table\n' +
    `Destination     Gateway         Genmask         Flags Metric Ref    Use Iface\n${rows.join('')}`
  );
}
