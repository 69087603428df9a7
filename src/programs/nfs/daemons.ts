/** `rpc.nfsd`, which starts and stops the kernel's NFS server, and `rpcbind`. */
import type { Machine, Process, Program } from '../../host/index.ts';
import { type RpcAnswer, rpcbindPort } from '../../host/nfs/protocol.ts';
import { NfsServer } from '../../host/nfs/server.ts';
import { sleep } from '../../host/processes/program.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';
import { command, failWith } from '../../shell/command.ts';

const controlProgram = '/usr/sbin/rpc.nfsd';

const kernelServer: Program = {
  name: 'nfsd',
  start(process) {
    if (!NfsServer.start(process)) process.end(1);
    // Removing the package deletes the program before its unit has run it to stop the server.
    const ended = process.files.watch((path) => {
      if (path === controlProgram && process.files.stat(path) === undefined) process.end(0);
    });
    return { signal: () => true, ended };
  },
};

const runningServerOf = ({ processes }: Machine): Process | undefined =>
  [...processes.values()].find(({ program }) => program === kernelServer);

/** Its operand is the number of threads. Zero stops the server. */
export const rpcNfsd = command('rpc.nfsd', { simulated: '' }, function* (process, { operands }) {
  const { machine } = process;
  if (!claimRoot(process))
    return failWith(process, 'Unable to access /proc/fs/nfsd errno 13 (Permission denied).');
  const running = runningServerOf(machine);
  if (operands[0] === '0') running?.end(0);
  if (operands[0] === '0' || running !== undefined) return 0;
  const server = machine.spawn({ program: kernelServer, args: ['[nfsd]'], call: 0 });
  yield* sleep(1);
  return server.isRunning
    ? 0
    : failWith(process, 'unable to bind AF_INET TCP socket: errno 98 (Address already in use)');
});

export const rpcbind: Program = {
  name: 'rpcbind',
  onSigterm: { exitCode: 0 },
  start(process) {
    const listener = process.net.listen(process, rpcbindPort, () => ({
      received(_question, connection) {
        const hasNfs = runningServerOf(process.machine) !== undefined;
        connection.send({ type: 'rpc-programs', hasNfs } satisfies RpcAnswer, 'PORTMAP reply');
      },
    }));
    if (listener === undefined) {
      process.printError('rpcbind: another rpcbind is already running. Aborting\n');
      process.end(1);
    }
    return {};
  },
};
