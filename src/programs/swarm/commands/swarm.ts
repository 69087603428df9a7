/** `swarm init`, `join`, `join-token` and `leave`. */
import { sleep } from '../../../host/index.ts';
import { isIp } from '../../../host/net/address.ts';
import { exchange } from '../../../host/net/exchange.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import type { CommandContext, DockerCommand } from '../../docker/command.ts';
import { EngineError, NotSimulatedError } from '../../docker/engine/errors.ts';
import { managerOf, runnerOf } from '../control-api.ts';
import { addNode } from '../dispatcher.ts';
import { enterSwarm } from '../node-runner.ts';
import { type JoinRequest, type JoinResponse, managerPort } from '../protocol.ts';
import { newSwarmId, type Store } from '../store.ts';

const joinTimeoutMs = 20_000;
/** The time that a node takes to start its agent and to register. */
const startMs = 300;

const advertiseFlag = {
  'advertise-addr=string':
    'Where other nodes reach this one: an IP or interface, with an optional :PORT',
};

const tokenOf = ({ caDigest, workerSecret }: Store): string =>
  `SWMTKN-1-${caDigest}-${workerSecret}`;

const joinInstructions = (store: Store): string =>
  'To add a worker to this swarm, run the following command:\n\n' +
  `    docker swarm join --token ${tokenOf(store)} ${store.nodes[0]?.ip}:${managerPort}\n\n`;

function requireNoSwarm({ engine }: CommandContext): void {
  if (engine.swarm === undefined) return;
  throw new EngineError(
    'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.',
  );
}

/** Returns the address under which the other nodes reach this one. */
function advertisedIp({ flags, process }: CommandContext): string {
  const [host = '', port = `${managerPort}`] = (flags.value('advertise-addr') || 'eth0').split(':');
  if (port !== `${managerPort}`)
    throw new NotSimulatedError(`a Swarm port other than ${managerPort}`);
  if (host === 'eth0') return process.machine.description.ip;
  if (host === 'lo') return '127.0.0.1';
  if (isIp(host) && host !== '0.0.0.0') return host;
  throw new EngineError(
    'advertise address must be a non-zero IP address or network interface (with optional port number)',
  );
}

const init: DockerCommand = {
  names: ['swarm init'],
  usage: '[OPTIONS]',
  summary: 'Initialize a swarm',
  flags: advertiseFlag,
  notSimulated: `autolock availability cert-expiry data-path-addr data-path-port default-addr-pool
    default-addr-pool-mask-length dispatcher-heartbeat external-ca force-new-cluster listen-addr
    max-snapshots snapshot-interval task-history-limit`,
  argumentCount: [0, 0],
  *run(context) {
    const { process, engine } = context;
    const { site, machine } = process;
    requireNoSwarm(context);
    const ip = advertisedIp(context);
    const probe = process.net.listen(process, managerPort, () => ({ received: () => undefined }));
    if (probe === undefined)
      throw new EngineError(
        `manager stopped: failed to listen on remote API address: listen tcp 0.0.0.0:${managerPort}: bind: address already in use`,
      );
    probe.close();
    const store: Store = {
      id: newSwarmId(site, 'cluster'),
      caDigest: newSwarmId(site, 'CA') + newSwarmId(site, 'CA'),
      workerSecret: newSwarmId(site, 'token'),
      nodes: [],
      services: [],
      tasks: [],
    };
    const { id, secret } = addNode(process, store, { role: 'manager', hostname: machine.name, ip });
    enterSwarm(engine, { nodeId: id, secret, ip, managerIp: ip, isManager: true }, store);
    yield* sleep(startMs);
    process.print(
      `Swarm initialized: current node (${id}) is now a manager.\n\n${joinInstructions(store)}` +
        "To add a manager to this swarm, run 'docker swarm join-token manager' and follow the instructions.\n",
    );
  },
};

const dialProblems: Readonly<Record<string, string>> = {
  refused: 'connect: connection refused',
  unreachable: 'connect: no route to host',
};

/**
 * Asks a manager to admit this node.
 *
 * Simplified (Docker): A `swarm join` that times out does not continue in the background.
 */
function* requestJoin({ process, args: [address = ''] }: CommandContext, request: JoinRequest) {
  const [, host = '', port = `${managerPort}`] = /^([\w.-]+)(?::(\d{1,5}))?$/.exec(address) ?? [];
  if (host === '' || Number(port) > 65_535)
    throw new EngineError(`invalid remoteAddr "${address}": Invalid bind address format`);
  const unavailable = (problem: string) =>
    new EngineError(
      `rpc error: code = Unavailable desc = connection error: desc = "transport: ${problem}"`,
    );
  const ip = isIp(host) ? host : yield* resolve(process, host);
  if (ip === undefined)
    throw unavailable(`Error while dialing: dial tcp: lookup ${host}: no such host`);
  const options = { note: 'join', timeoutMs: joinTimeoutMs };
  const result = yield* exchange(process, { ip, port: Number(port) }, request, options);
  if (result.type === 'failure' && result.phase === 'connect') {
    const problem = dialProblems[result.reason] ?? 'i/o timeout';
    throw unavailable(`Error while dialing: dial tcp ${ip}:${port}: ${problem}`);
  }
  const answer = result.type === 'answer' ? (result.payload as JoinResponse) : undefined;
  if (answer?.type === 'swarm-joined') return { ...answer, managerIp: ip };
  if (answer?.type === 'swarm-refused') throw new EngineError(answer.error);
  throw unavailable('authentication handshake failed: EOF');
}

const join: DockerCommand = {
  names: ['swarm join'],
  usage: '[OPTIONS] HOST:PORT',
  summary: 'Add this machine to a swarm',
  flags: { ...advertiseFlag, 'token=string': 'The token from "docker swarm join-token"' },
  notSimulated: 'availability data-path-addr listen-addr',
  argumentCount: [1, 1],
  *run(context): Coroutine {
    const { process, engine, flags } = context;
    requireNoSwarm(context);
    const token = flags.value('token') ?? '';
    if (!/^(SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25})?$/.test(token))
      throw new EngineError('invalid join token');
    const ip = advertisedIp(context);
    const request = { type: 'swarm-join', token, hostname: process.machine.name, ip } as const;
    const { nodeId, secret, managerIp } = yield* requestJoin(context, request);
    requireNoSwarm(context);
    enterSwarm(engine, { nodeId, secret, ip, managerIp, isManager: false });
    yield* sleep(startMs);
    process.print('This node joined a swarm as a worker.\n');
  },
};

const joinToken: DockerCommand = {
  names: ['swarm join-token'],
  usage: '[OPTIONS] (worker|manager)',
  summary: 'Manage join tokens',
  flags: { 'q,quiet': 'Only display token', rotate: 'Rotate join token' },
  argumentCount: [1, 1],
  run({ process, engine, flags, args: [role] }) {
    if (role !== 'worker' && role !== 'manager') throw new CommandError(`unknown role ${role}`);
    const manager = managerOf(engine);
    const { store } = manager;
    if (role === 'manager')
      throw new NotSimulatedError('a second manager', 'Run: docker swarm join-token worker');
    if (flags.has('rotate')) {
      store.workerSecret = newSwarmId(process.site, 'token');
      manager.commit();
      if (!flags.has('quiet')) process.print('Successfully rotated worker join token.\n\n');
    }
    process.print(flags.has('quiet') ? `${tokenOf(store)}\n` : joinInstructions(store));
  },
};

const leave: DockerCommand = {
  names: ['swarm leave'],
  usage: '[OPTIONS]',
  summary: 'Leave the swarm',
  flags: { 'f,force': 'Leave even if this node is a manager' },
  argumentCount: [0, 0],
  run({ process, engine, flags }) {
    const runner = runnerOf(engine);
    if (runner === undefined) throw new EngineError('This node is not part of a swarm');
    if (runner.membership?.isManager === true && !flags.has('force'))
      throw new EngineError(
        'You are attempting to leave the swarm on a node that is participating as a manager. Removing the last manager erases all current state of the swarm. Use `--force` to ignore this message.',
      );
    runner.leave();
    process.print('Node left the swarm.\n');
  },
};

export const membershipCommands: DockerCommand[] = [init, join, joinToken, leave];
