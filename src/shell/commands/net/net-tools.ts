/**
 * `ifconfig`, `netstat`, `route` and `telnet`, which people still use despite iproute2 and nc.
 * BusyBox uses the format of net-tools before version 2.
 *
 * Simplified (Network tools): `ifconfig` and `netstat` show no packet counters.
 */
import type { Process, Program } from '../../../host/index.ts';
import { broadcastOf, parseCidr } from '../../../host/net/address.ts';
import type { Device } from '../../../host/net/device.ts';
import { resolve } from '../../../host/net/resolver.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { command, failWith } from '../../command.ts';
import { isGnu } from '../gnu.ts';
import { netNamespaceOf } from './ip.ts';
import { connectText, isPort } from './nc.ts';

const maskOf = (prefixLength: number): string =>
  [0, 8, 16, 24]
    .map((from) => 256 - 2 ** (8 - Math.min(8, Math.max(0, prefixLength - from))))
    .join('.');

export const ifconfig: Program = command('ifconfig', {}, function* (process, words) {
  const [name] = words.operands;
  const devices = [...netNamespaceOf(process).devices.values()];
  const wanted = devices.filter((device) =>
    name === undefined ? device.isUp || words.has('a') : device.name === name,
  );
  if (name !== undefined && wanted.length === 0) {
    process.printError(
      isGnu(process)
        ? `${name}: error fetching interface information: Device not found\n`
        : `ifconfig: ${name}: error fetching interface information: Device not found\n`,
    );
    return 1;
  }
  for (const device of wanted)
    process.print(isGnu(process) ? formatGnu(device) : formatBusybox(device));
  return 0;
});

interface DeviceAddress {
  readonly ip: string;
  readonly mask: string;
  readonly broadcast: string;
}

const addressesOf = ({ addresses }: Device): DeviceAddress[] =>
  addresses.slice(0, 1).map(({ ip, prefixLength }) => {
    const block = parseCidr(`${ip}/${prefixLength}`);
    return {
      ip,
      mask: maskOf(prefixLength),
      broadcast: block === undefined ? ip : broadcastOf(block),
    };
  });

function formatGnu(device: Device): string {
  const { name, kind, mtu, mac, isUp } = device;
  const isLoop = kind === 'loopback';
  const flags = isLoop
    ? isUp
      ? '73<UP,LOOPBACK,RUNNING>'
      : '8<LOOPBACK>'
    : isUp
      ? '4163<UP,BROADCAST,RUNNING,MULTICAST>'
      : '4098<BROADCAST,MULTICAST>';
  const addresses = addressesOf(device).map(
    ({ ip, mask, broadcast }) =>
      `        inet ${ip}  netmask ${mask}${isLoop ? '' : `  broadcast ${broadcast}`}\n`,
  );
  const link = isLoop
    ? 'loop  txqueuelen 1000  (Local Loopback)'
    : `ether ${mac}  txqueuelen 1000  (Ethernet)`;
  return `${name}: flags=${flags}  mtu ${mtu}\n${addresses.join('')}        ${link}\n\n`;
}

function formatBusybox(device: Device): string {
  const { name, kind, mtu, mac, isUp } = device;
  const isLoop = kind === 'loopback';
  const link = isLoop ? 'Local Loopback  ' : `Ethernet  HWaddr ${mac.toUpperCase()}  `;
  const flags = isLoop ? 'LOOPBACK RUNNING' : 'BROADCAST RUNNING MULTICAST';
  const indent = ' '.repeat(10);
  const addresses = addressesOf(device).map(
    ({ ip, mask, broadcast }) =>
      `${indent}inet addr:${ip}${isLoop ? '' : `  Bcast:${broadcast}`}  Mask:${mask}\n`,
  );
  return (
    `${name.padEnd(9)} Link encap:${link}\n${addresses.join('')}` +
    `${indent}${isUp ? 'UP ' : ''}${flags}  MTU:${mtu}  Metric:1\n\n`
  );
}

export const route: Program = command('route', {}, function* (process) {
  process.print(
    'Kernel IP routing table\n' +
      'Destination     Gateway         Genmask         Flags Metric Ref    Use Iface\n',
  );
  const { routes } = netNamespaceOf(process);
  for (const { destination, via, device } of routes.toSorted(
    (a, b) => baseOf(a.destination) - baseOf(b.destination),
  )) {
    const [ip = '', bits = '32'] = destination.split('/');
    const flags = `U${via === undefined ? '' : 'G'}${bits === '32' ? 'H' : ''}`;
    const cells = [ip, via ?? '0.0.0.0', maskOf(Number(bits))]
      .map((cell) => cell.padEnd(16))
      .join('');
    process.print(`${cells}${flags.padEnd(5)} 0      0        0 ${device}\n`);
  }
  return 0;
});

const baseOf = (destination: string): number => parseCidr(destination)?.base ?? 0;

const netstatOptions = {
  simulated: 'a,all l,listening p,programs r,route t,tcp u,udp',
  noEffect: '4 n,numeric W,wide',
};

export const netstat: Program = command('netstat', netstatOptions, function* (process, words) {
  if (words.has('r')) return yield* run(route, process);
  const net = netNamespaceOf(process);
  const isAny = !words.has('t') && !words.has('u');
  const isOwned = words.has('p');
  const owner = ({ visiblePid, program }: Process) =>
    isOwned ? `${visiblePid}/${program.name}` : '';
  const line = (protocol: string, local: string, remote: string, state: string, who: string) =>
    `${protocol.padEnd(5)}      0      0 ${local.padEnd(23)} ${remote.padEnd(23)} ${state.padEnd(11)} ${who}`.trimEnd() +
    '\n';
  const which = words.has('a')
    ? 'servers and established'
    : words.has('l')
      ? 'only servers'
      : 'w/o servers';
  process.print(`Active Internet connections (${which})\n`);
  process.print(
    `Proto Recv-Q Send-Q Local Address           Foreign Address         State       ${isOwned ? 'PID/Program name    ' : ''}\n`,
  );
  if (words.has('t') || isAny) {
    if (words.has('l') || words.has('a')) {
      for (const { ip, port, owner: who } of net.listening)
        process.print(line('tcp', `${ip}:${port}`, '0.0.0.0:*', 'LISTEN', owner(who)));
    }
    if (!words.has('l')) {
      for (const { namespace, local, remote, owner: who, state } of stackOf(process)
        .allConnections) {
        if (namespace !== net || !state.startsWith('open')) continue;
        process.print(
          line(
            'tcp',
            `${local.ip}:${local.port}`,
            `${remote.ip}:${remote.port}`,
            'ESTABLISHED',
            owner(who),
          ),
        );
      }
    }
  }
  if ((words.has('u') || isAny) && (words.has('l') || words.has('a'))) {
    for (const { port, owner: who } of net.datagramSockets)
      process.print(line('udp', `0.0.0.0:${port}`, '0.0.0.0:*', '', owner(who)));
  }
  return 0;
});

function* run(program: Program, process: Process) {
  return (yield* program.main?.(process) ?? []) ?? 0;
}

export const telnet: Program = command(
  'telnet',
  { simulated: '', noEffect: '4,ipv4' },
  function* (process, words) {
    const [host, portText = '23'] = words.operands;
    const port = Number(portText);
    const isGnuTelnet = isGnu(process);
    if (host === undefined)
      return failWith(
        process,
        'the interactive mode is not simulated in Kubarium. Use telnet HOST PORT.',
      );
    if (!isPort(port)) return failWith(process, `bad port '${portText}'`);
    const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
    if (ip === undefined) {
      process.printError(
        isGnuTelnet
          ? `telnet: could not resolve ${host}/${port}: Name or service not known\n`
          : `telnet: bad address '${host}'\n`,
      );
      return 1;
    }
    if (isGnuTelnet) process.print(`Trying ${ip}...\n`);
    const line = yield* connectText(process, { ip, port });
    if (typeof line === 'string') {
      process.printError(
        isGnuTelnet
          ? `telnet: Unable to connect to remote host: ${line}\n`
          : `telnet: can't connect to remote host (${ip}): ${line}\n`,
      );
      return 1;
    }
    process.print(
      isGnuTelnet ? `Connected to ${host}.\nEscape character is '^]'.\n` : `Connected to ${host}\n`,
    );
    yield* line.relay(true);
    process.printError(
      isGnuTelnet ? 'Connection closed by foreign host.\n' : 'Connection closed by foreign host\n',
    );
    line.close();
    return isGnuTelnet ? 1 : 0;
  },
);
