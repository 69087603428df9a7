/** `ip route` and `ip neighbour`. */
import { cidrText, isIp, parseCidr } from '../../../../host/net/address.ts';
import { notSimulatedError } from '../../../command.ts';
import { NetCommandError } from '../net-command.ts';
import { type RouteRequest, addRoute, deleteRoute, findRoutes } from '../route-changes.ts';
import { byDestination, neighbourText, routeText } from './format.ts';
import {
  type IpRequest,
  deviceNamed,
  invalidPrefixError,
  netlinkError,
  parseKeywords,
  requireNetAdmin,
} from './request.ts';

export function ipRoute(request: IpRequest): void {
  const { net, process, verb } = request;
  if (verb === 'get') return getRoute(request);
  if (verb !== 'show') requireNetAdmin(request);
  const { destination, ...rest } = parseRoute(request);
  const found = findRoutes(net, { ...rest, ...(destination === '' ? {} : { destination }) });
  if (verb === 'show') {
    for (const route of found.sort(byDestination)) {
      // The selected device is left out of each line.
      const text = routeText(route);
      process.print(rest.device === undefined ? text : text.replace(` dev ${rest.device}`, ''));
    }
  } else if (verb === 'flush') {
    if (request.words.length === 0)
      throw new NetCommandError('"ip route flush" requires arguments.', 255);
    for (const route of found) net.removeRoute(route.destination, route.device);
  } else changeRoute(request, { ...rest, destination: destination || '0.0.0.0/0' });
}

function changeRoute(request: IpRequest, route: RouteRequest): void {
  const { net, verb } = request;
  if (verb === 'change' && findRoutes(net, { destination: route.destination }).length === 0)
    throw netlinkError(request, 'No such file or directory');
  const problem =
    verb === 'delete' ? deleteRoute(net, route) : addRoute(net, route, verb !== 'add');
  if (problem === undefined) return;
  const explained: Readonly<Record<string, string>> = {
    'Network is unreachable': 'Nexthop has invalid gateway.',
    'Network is down': 'Device for nexthop is not up.',
    'Invalid argument': 'Invalid prefsrc address.',
  };
  if (explained[problem] === undefined) throw netlinkError(request, problem);
  throw new NetCommandError(`Error: ${explained[problem]}`, 2);
}

/** Parses a route or a selector. Its destination is empty if none is given. */
function parseRoute(request: IpRequest): RouteRequest {
  const values = parseKeywords(request.words, {
    implied: 'to',
    valued: 'via dev src table',
    switches: 'onlink',
    notSimulated: `blackhole unreachable prohibit throw local broadcast multicast metric proto protocol
      scope type mtu tos nexthop encap vrf root match exact cache all`,
  });
  const [to, via, device, source, table = 'main'] = ['to', 'via', 'dev', 'src', 'table'].map(
    (key) => values.get(key),
  );
  if (table !== 'main') throw notSimulatedError(`table ${table}`, 255);
  const invalid = [via, source].find((ip) => ip !== undefined && !isIp(ip));
  if (invalid !== undefined)
    throw new NetCommandError(`Error: inet address is expected rather than "${invalid}".`, 1);
  if (device !== undefined) deviceNamed(request, device);
  const rest = { via, device, source, isOnLink: values.has('onlink') };
  if (to === undefined) return { ...rest, destination: '' };
  const text = to === 'default' ? '0.0.0.0/0' : to;
  const block = parseCidr(text);
  if (block === undefined) throw invalidPrefixError(to);
  if (cidrText(block).split('/')[0] !== text.split('/')[0])
    throw new NetCommandError('Error: Invalid prefix for given prefix length.', 2);
  return { ...rest, destination: cidrText(block) };
}

function getRoute(request: IpRequest): void {
  const { net, process, words } = request;
  const notSimulated = 'from iif oif dev mark tos uid vrf fibmatch';
  const given = parseKeywords(words, { implied: 'to', notSimulated }).get('to') ?? '';
  // iproute2 completes a short address: scripts ask for the route to `1`.
  const to = /^\d+$/.test(given) ? `${given}.0.0.0` : given;
  if (!isIp(to)) throw invalidPrefixError(to);
  const tail = `src ${net.sourceFor(to) ?? ''} uid ${process.identity.uid} \n    cache `;
  if (net.isLocal(to)) return process.print(`local ${to} dev lo ${tail}<local> \n`);
  const route = net.route(to);
  if (route === undefined) throw netlinkError(request, 'Network is unreachable');
  const via = route.via === undefined ? '' : ` via ${route.via}`;
  process.print(`${to}${via} dev ${route.device} ${tail}\n`);
}

export function ipNeighbour(request: IpRequest): void {
  const { net, process, verb, words } = request;
  if (verb !== 'show') requireNetAdmin(request);
  if (verb === 'add' || verb === 'replace') throw notSimulatedError(`neighbour ${verb}`, 255);
  const notSimulated = 'nud proxy unused vrf nomaster lladdr';
  const values = parseKeywords(words, {
    implied: 'to',
    valued: 'dev',
    switches: 'all',
    notSimulated,
  });
  const [to, name] = [values.get('to'), values.get('dev')];
  if (name !== undefined || verb === 'delete') deviceNamed(request, name);
  if (to !== undefined && !isIp(to)) throw invalidPrefixError(to);
  const found = [...net.neighbours.values()].filter(
    ({ ip, device }) => ip === (to ?? ip) && device === (name ?? device),
  );
  if (verb === 'delete' && found.length === 0)
    throw netlinkError(request, 'No such file or directory');
  for (const neighbour of found) {
    const text = neighbourText(neighbour);
    if (verb === 'show')
      process.print(name === undefined ? text : text.replace(` dev ${name}`, ''));
    else if (verb === 'delete' || !neighbour.isPermanent)
      net.unlearn(neighbour.ip, neighbour.device);
  }
}
