/** `showmount` and `rpcinfo`, which ask rpcbind and rpc.mountd. */
import type { Process } from '../../host/index.ts';
import { exchange } from '../../host/net/exchange.ts';
import { resolve } from '../../host/net/resolver.ts';
import {
  messageTypeOf,
  mountdPort,
  nfsPort,
  type RpcAnswer,
  rpcbindPort,
  type RpcQuestion,
} from '../../host/nfs/protocol.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { command, failWith, notSimulatedError } from '../../shell/command.ts';

export type RpcFailure = 'refused' | 'timeout' | 'unreachable' | 'unregistered';

const timeoutMs = 60_000;

function* ask<Type extends RpcAnswer['type']>(
  process: Process,
  ip: string,
  type: Type,
): Coroutine<(RpcAnswer & { readonly type: Type }) | RpcFailure> {
  const [port, note] =
    type === 'rpc-programs' ? [rpcbindPort, 'PORTMAP GETPORT'] : [mountdPort, 'MOUNT EXPORT'];
  const question: RpcQuestion = { type: 'rpc-question' };
  const result = yield* exchange(process, { ip, port }, question, { note, timeoutMs });
  if (result.type === 'answer')
    return messageTypeOf(result.payload) === type ? (result.payload as never) : 'refused';
  if (result.reason === 'late' || result.reason === 'timeout') return 'timeout';
  return result.reason === 'unreachable' ? 'unreachable' : 'refused';
}

/** Asks rpcbind for rpc.mountd, and that for its exports. NFSv3 needs both. */
export function* askMountd(
  process: Process,
  ip: string,
): Coroutine<(RpcAnswer & { readonly type: 'rpc-exports' }) | RpcFailure> {
  const programs = yield* ask(process, ip, 'rpc-programs');
  if (typeof programs === 'string') return programs;
  return programs.hasNfs ? yield* ask(process, ip, 'rpc-exports') : 'unregistered';
}

const rpcErrors: Readonly<Record<RpcFailure | 'unknown', string>> = {
  refused: 'Unable to receive',
  unreachable: 'Unable to receive',
  timeout: 'Timed out',
  unregistered: 'Program not registered',
  unknown: 'Unknown host',
};

export const showmount = command(
  'showmount',
  { simulated: 'e,exports no-headers' },
  function* (process, { has, operands }) {
    const [host = process.machine.name, other] = operands;
    if (other !== undefined) return failWith(process, 'only one hostname is allowed');
    if (!has('e')) throw notSimulatedError('listing the clients (without -e)');
    const ip = yield* resolve(process, host);
    const answer = ip === undefined ? 'unknown' : yield* askMountd(process, ip);
    if (typeof answer === 'string') {
      process.printError(`clnt_create: RPC: ${rpcErrors[answer]}\n`);
      return 1;
    }
    if (!has('no-headers')) process.print(`Export list for ${host}:\n`);
    const paths = [...new Set(answer.exports.map(({ path }) => path))].reverse();
    const width = Math.max(0, ...paths.map(({ length }) => length));
    for (const path of paths) {
      const clients = answer.exports.flatMap((one) => (one.path === path ? [one.client] : []));
      const isOpen = clients.length > 1 && clients.includes('*');
      process.print(
        `${path.padEnd(width)} ${isOpen ? '(everyone)' : clients.reverse().join(',')}\n`,
      );
    }
    return 0;
  },
);

const systemErrors: Readonly<Record<string, string>> = {
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
};

/** Simplified (Volumes): `rpcinfo -p` lists only rpcbind, mountd and nfs, and only over TCP. */
export const rpcinfo = command('rpcinfo', { simulated: 'p' }, function* (process, words) {
  if (!words.has('p')) throw notSimulatedError('rpcinfo without -p');
  const [host] = words.operands;
  const ip = yield* resolve(process, host ?? 'localhost');
  const answer = ip === undefined ? 'unknown' : yield* ask(process, ip, 'rpc-programs');
  if (typeof answer === 'string') {
    const error = `Remote system error - ${systemErrors[answer] ?? 'Connection refused'}`;
    const subject = host ?? "rpcinfo: can't contact portmapper";
    process.printError(`${subject}: RPC: ${answer === 'unknown' ? rpcErrors.unknown : error}\n`);
    return 1;
  }
  const programs = [
    { name: 'portmapper', number: 100_000, versions: [4, 3, 2], port: rpcbindPort },
    { name: 'mountd', number: 100_005, versions: [1, 2, 3], port: mountdPort },
    { name: 'nfs', number: 100_003, versions: [3, 4], port: nfsPort },
  ];
  process.print('   program vers proto   port  service\n');
  for (const { name, number, versions, port } of programs.slice(0, answer.hasNfs ? undefined : 1))
    for (const version of versions)
      process.print(`    ${number}    ${version}   tcp ${String(port).padStart(6)}  ${name}\n`);
  return 0;
});
