/** `ss`: the sockets of a network namespace. */
import type { Process, Program } from '../../../host/index.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { command } from '../../command.ts';
import { netNamespaceOf, visiblePidOf } from './net-command.ts';
import { parseSocketFilter } from './socket-filter.ts';

export const ss: Program = command(
  'ss',
  {
    simulated: 'a,all H,no-header l,listening p,processes t,tcp u,udp w,raw',
    noEffect: '4,ipv4 n,numeric O,oneline',
    noted: 'e,extended i,info m,memory o,options r,resolve Z,context',
  },
  function* (process, words) {
    const net = netNamespaceOf(process);
    // No program keeps a raw socket open, so `-w` selects nothing.
    const kinds = ['t', 'u', 'w'].filter(words.has);
    const wantsTcp = words.has('t') || kinds.length === 0;
    const wantsUdp = words.has('u') || kinds.length === 0;
    const filter = parseSocketFilter(words.operands);
    const wantsListening = words.has('l') || words.has('a') || filter.hasStates;
    const wantsOpen = !words.has('l') || filter.hasStates;
    const rows: string[][] = [];
    const user = (owner: Process) => {
      const pid = words.has('p') ? visiblePidOf(owner, process) : undefined;
      return pid === undefined ? '' : `users:(("${owner.program.name}",pid=${pid},fd=3))`;
    };
    if (wantsUdp && wantsListening) {
      for (const { port, owner } of net.datagramSockets) {
        rows.push(['udp', 'UNCONN', '0', '0', `0.0.0.0:${port}`, '0.0.0.0:*', user(owner)]);
      }
    }
    if (wantsTcp && wantsListening) {
      for (const { ip, port, owner } of net.listening) {
        rows.push(['tcp', 'LISTEN', '0', '4096', `${ip}:${port}`, '0.0.0.0:*', user(owner)]);
      }
    }
    if (wantsTcp && wantsOpen) {
      for (const { namespace, local, remote, owner, state } of stackOf(process).allConnections) {
        if (namespace !== net) continue;
        const name = state.startsWith('open')
          ? 'ESTAB'
          : state === 'synSent'
            ? 'SYN-SENT'
            : state === 'closing'
              ? 'FIN-WAIT-1'
              : 'SYN-RECV';
        rows.push([
          'tcp',
          name,
          '0',
          '0',
          `${local.ip}:${local.port}`,
          `${remote.ip}:${remote.port}`,
          user(owner),
        ]);
      }
    }
    const hasNetid = kinds.length !== 1;
    const head = [
      'Netid',
      'State',
      'Recv-Q',
      'Send-Q',
      'Local Address:Port',
      'Peer Address:Port',
      'Process',
    ];
    process.print(
      layOut(
        [...(words.has('H') ? [] : [head]), ...rows.filter(filter.matches)].map((row) =>
          hasNetid ? row : row.slice(1),
        ),
      ),
    );
    return 0;
  },
);

/** Aligns the columns as ss does, with addresses right-aligned. */
function layOut(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) =>
    Math.max(...rows.map((row) => (row[i] ?? '').length)),
  );
  return rows
    .map(
      (row) =>
        `${row
          .map((cell, i) => {
            const isAddress = i === row.length - 3 || i === row.length - 2;
            return isAddress ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0);
          })
          .join(' ')
          .trimEnd()}\n`,
    )
    .join('');
}
