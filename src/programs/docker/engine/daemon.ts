/** `dockerd`, and how a client reaches it. */
import { type Machine, type Process, type Program, sleep } from '../../../host/index.ts';
import { loadModule, setParameter, startParameters } from '../../../host/kernel-facts/index.ts';
import { reportNotSimulated } from '../../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { goJsonError } from '../../../lib/go/json-syntax.ts';
import { isObject } from '../../../lib/json.ts';
import { settingType } from '../../../lib/settings.ts';
import { startSwarm } from '../../swarm/node-runner.ts';
import { type Engine, engineOf, findEngine, swarmStatePath } from './engine.ts';
import type { Flavor } from './errors.ts';
import { daemonConfigPath, daemonSettings } from './settings.ts';
import { claimRoot, isInGroup } from '../../../host/permissions/privileges.ts';

const socketPath = '/run/docker.sock';
const socketUrl = 'unix:///var/run/docker.sock';
/** The time that a client waits for a daemon that is starting. */
const activationMs = 400;
/** The time that a client takes to start and to connect. */
const connectMs = 20;

/** Reports the settings of daemon.json that have no effect. Returns the error if it is invalid. */
function readConfig(process: Process): string | undefined {
  const text = process.files.read(daemonConfigPath)?.trim() || '{}';
  const prefix = `unable to configure the Docker daemon with file ${daemonConfigPath}`;
  let config: unknown;
  try {
    config = JSON.parse(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return `${prefix}: ${goJsonError(text)}`;
  }
  if (!isObject(config)) return `${prefix}: the file must contain a JSON object`;
  const unknown = Object.keys(config).filter((key) => !settingType(daemonSettings, key));
  if (unknown.length > 0)
    return `${prefix}: the following directives don't match any configuration option: ${unknown.join(', ')}`;
  const given = Object.entries(config).map(
    ([key, value]) => [key, [value].flat().join(',')] as const,
  );
  reportNotSimulated(process, daemonSettings, given);
  return undefined;
}

export const dockerd: Program = {
  name: 'dockerd',
  start(process) {
    const { machine } = process;
    const { files } = machine;
    const engine = engineOf(machine, 'docker');
    startParameters(files);
    setParameter(files, 'net.ipv4.ip_forward', '1');
    loadModule(files, 'overlay');
    loadModule(files, 'br_netfilter');
    const problem =
      engine.daemon?.isRunning === true
        ? `failed to start daemon, ensure docker is not running or delete /var/run/docker.pid: process with PID ${engine.daemon.pid} is still running`
        : readConfig(process);
    if (problem !== undefined) {
      process.printError(`${problem}\n`);
      process.after(0, undefined);
      return { receive: () => process.end(1) };
    }
    files.write(socketPath, '', 0o660);
    engine.restore(process);
    if (files.stat(swarmStatePath) !== undefined) startSwarm(engine);
    return {
      signal(signal) {
        if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
        engine.shutDown(() => process.end(0));
        return true;
      },
      ended: () => files.remove(socketPath),
    };
  },
};

/** Creates its socket, so that the machine has two CRI runtimes, but serves no requests. */
export const criDockerd: Program = {
  name: 'cri-dockerd',
  start({ files }) {
    files.write('/run/cri-dockerd.sock', '');
    return { ended: () => files.remove('/run/cri-dockerd.sock') };
  },
};

const isDockerd = ({ program }: Process): boolean => program.name === dockerd.name;

/** Starts the laptop's daemon, as its socket unit does at the first request. */
export function activateDaemon(machine: Machine): void {
  if ([...machine.processes.values()].some(isDockerd)) return;
  if (findEngine(machine, 'docker') === undefined) machine.onBoot(activateDaemon);
  engineOf(machine, 'docker');
  machine.spawn({ program: dockerd, args: ['/usr/bin/dockerd', '-H', 'fd://'] });
}

/** Whether a process is root or in the group docker. The laptop's user always is. */
const mayUseSocket = (process: Process): boolean =>
  process.machine.description.role === 'workstation' ||
  isInGroup(process, 'docker') ||
  claimRoot(process);

/** Returns the engine that a client's process talks to. Throws the client's error if it cannot. */
export function* connectToEngine(process: Process, flavor: Flavor): Coroutine<Engine> {
  const { machine, user, container } = process;
  const unreachable = new CommandError(
    `Cannot connect to the Docker daemon at ${socketUrl}. Is the docker daemon running?`,
  );
  if (container !== undefined)
    throw new CommandError(`kubarium: ${flavor} inside a container is not simulated.`);
  yield* sleep(connectMs);
  if (flavor === 'podman') return engineOf(machine, flavor, user);
  if (findEngine(machine, flavor)?.isUp !== true) {
    if (machine.description.role === 'workstation') activateDaemon(machine);
    if ([...machine.processes.values()].some(isDockerd)) yield* sleep(activationMs);
  }
  const engine = findEngine(machine, flavor);
  if (engine?.isUp !== true) throw unreachable;
  if (mayUseSocket(process)) return engine;
  throw new CommandError(
    `permission denied while trying to connect to the Docker daemon socket at ${socketUrl}: ` +
      'Head "http://%2Fvar%2Frun%2Fdocker.sock/_ping": dial unix /var/run/docker.sock: connect: permission denied',
  );
}
