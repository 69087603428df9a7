/**
 * `netstat` and `telnet`, which people still use despite iproute2 and nc.
 *
 * Simplified (Network tools): `ifconfig` and `netstat` show no packet counters.
 */
import type { Process, Program } from '../../../host/index.ts';
import { resolve } from '../../../host/net/resolver.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { command, failWith } from '../../command.ts';
import { isGnu } from '../gnu.ts';
import { connectText, isPort } from './nc.ts';
import { netNamespaceOf, visiblePidOf } from './net-command.ts';
import { formatRoutes } from './route.ts';

const netstatOptions = {
  simulated: 'a,all l,listening p,programs r,route t,tcp u,udp w,raw',
  noEffect: '4 n,numeric W,wide',
  noted: 'e,extend o,timers v,verbose',
};

export const netstat: Program = command('netstat', netstatOptions, function* (process, words) {
  const net = netNamespaceOf(process);
  if (words.has('r')) {
    process.print(formatRoutes(net, words.has('n')));
    return 0;
  }
  const isAny = !['t', 'u', 'w'].some(words.has);
  const isOwned = words.has('p');
  const owner = (who: Process) => {
    const pid = visiblePidOf(who, process);
    return !isOwned ? '' : pid === undefined ? '-' : `${pid}/${who.program.name}`;
  };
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
    yield* line.relay({ lingerMs: 0 });
    process.printError(
      isGnuTelnet ? 'Connection closed by foreign host.\n' : 'Connection closed by foreign host\n',
    );
    line.close();
    return isGnuTelnet ? 1 : 0;
  },
);
