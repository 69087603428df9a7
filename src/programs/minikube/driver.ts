/**
 * Controls minikube's machines: their power, and commands on them over SSH.
 *
 * Simplified (minikube): The output names the Docker driver, but a node is a machine of its own on
 * the laptop's network, so `docker ps` does not list it. Its capacity is that of `--cpus` and
 * `--memory` (2 CPUs and 4 GiB by default), where a real node reports the laptop's. Its runtime is
 * containerd. There is one profile.
 */
import { Inbox, type OutputSink, type Process, select } from '../../host/index.ts';
import { type PowerResponse, type PowerVerb, stackOf } from '../../host/net/index.ts';
import type { MachineSize } from '../../host/net/net-event.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { Collector, inboxOf } from '../../shell/streams/streams.ts';
import type { MinikubeCall } from './call.ts';
import { nodeIp, nodeKubeconfig } from './constants.ts';
import { type MinikubeNode, minikubeNodeAt, primaryNode } from './machines.ts';
import { keyPath } from './profile.ts';

/** Whether this world has minikube's machine. */
export const hasMachine = ({ process }: MinikubeCall): boolean =>
  stackOf(process).machineAt(nodeIp) !== undefined;

/** Sends a power command to a machine. Returns whether it has power afterwards. */
export function* power(
  call: MinikubeCall,
  verb: PowerVerb,
  node = primaryNode,
  size?: MachineSize,
): Coroutine<boolean> {
  const stack = stackOf(call.process);
  const machine = stack.machineAt(node.ip);
  const answers = new Inbox<PowerResponse>();
  if (machine !== undefined)
    stack.bmc.request(machine, verb, (answer) => answers.push(answer), { isRoutine: true, size });
  const found = yield* select([answers], 5_000);
  if (found !== undefined) return (found.value as PowerResponse).isOn;
  throw call.exit(
    'GUEST_STATUS',
    `Unable to get ${node === primaryNode ? 'control-plane ' : ''}node ${node.name} host status: no route to host ${node.ip}`,
    'Reconnect the network cable of the machine.',
  );
}

export interface ChildResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface ChildOptions {
  readonly input?: string;
  /** Sees the standard output as it arrives. */
  readonly onOutput?: (text: string) => void;
  /** The machine of minikube that the child talks to. It is killed if that loses power. */
  readonly node?: MinikubeNode | undefined;
}

/** Starts one of the machine's programs, which ends with minikube at the latest. */
export function startChild(
  { process }: MinikubeCall,
  args: readonly string[],
  streams: { readonly stdin?: Inbox<string>; readonly stdout: OutputSink; stderr: OutputSink },
): Process | undefined {
  const program = process.machine.programs.get(args[0] ?? '');
  if (program === undefined) return undefined;
  const child = process.machine.spawn({ program, args, parent: process, ...streams });
  process.onExit(() => child.kill('SIGKILL'));
  return child;
}

/** Runs one of the machine's programs and collects its output. */
export function* runChild(
  call: MinikubeCall,
  args: readonly string[],
  { input = '', onOutput, node }: ChildOptions = {},
): Coroutine<ChildResult> {
  const [collected, stderr] = [new Collector(), new Collector()];
  const stdout: OutputSink = {
    write(text) {
      onOutput?.(text);
      return collected.write(text);
    },
    end: () => undefined,
    isPipe: true,
  };
  const child = startChild(call, args, { stdin: inboxOf(input), stdout, stderr });
  while (child?.isRunning && (yield* select([child.exit], 5_000)) === undefined) {
    if (node === undefined || (yield* power(call, 'status', node))) continue;
    stderr.write('ssh: the host has stopped\n');
    child.end(255);
  }
  return { code: child?.exitCode ?? 127, stdout: collected.text, stderr: stderr.text };
}

/** Runs a script as root on a node: by default minikube's, with kubectl set up for its cluster. */
export function runOnNode(
  call: MinikubeCall,
  script: string,
  options: ChildOptions & { readonly ip?: string } = {},
): Coroutine<ChildResult> {
  const { ip = nodeIp } = options;
  const node = minikubeNodeAt(ip);
  const key = node ? ['-i', keyPath(call)] : [];
  const command = `set -e; export KUBECONFIG=${nodeKubeconfig}; ${script}`;
  return runChild(call, ['ssh', '-o', 'ConnectTimeout=5', ...key, `root@${ip}`, command], {
    ...options,
    node,
  });
}

/** Describes a failed command as minikube's command runner does. */
export const describeFailure = (what: string, { code, stdout, stderr }: ChildResult): string =>
  `${what}: Process exited with status ${code}\nstdout:\n${stdout}\nstderr:\n${stderr}`.trimEnd();

/** Quotes a word for the node's shell. */
export const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

/** Returns the running minikube processes with this subcommand that started before this one. */
export const earlierRuns = ({ process }: MinikubeCall, subcommand: string): readonly Process[] =>
  [...process.machine.processes.values()].filter(
    ({ program, args, pid }) =>
      program.name === 'minikube' &&
      args.slice(1).find((word) => !/^(-|minikube$)/.test(word)) === subcommand &&
      pid < process.pid,
  );
