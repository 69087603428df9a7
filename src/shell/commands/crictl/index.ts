/**
 * `crictl`: what the container runtime has, asked without Kubernetes. Layouts and words of
 * cri-tools 1.33. Templates and YAML are left to kubectl.
 */
import type { Process, Program } from '../../../host/index.ts';
import {
  type ContainerRuntime,
  rpcText,
  runtimeOf,
  unavailable,
} from '../../../host/runtime/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { parseArgs, type ParsedArgs } from '../../command.ts';
import { configure } from './config.ts';
import { exec, showLogs } from './inside.ts';
import { inspectContainers, inspectPods } from './inspect.ts';
import { showContainers, showImages, showPods } from './lists.ts';
import { Refusal } from './refusal.ts';
import {
  pull,
  removeContainers,
  removeImages,
  removePods,
  stopContainers,
  stopPods,
} from './removing.ts';

type CrictlCommand = (
  process: Process,
  runtime: ContainerRuntime,
  words: ParsedArgs,
) => Coroutine<void>;

/** Lists, and all that only prints. */
const shown = (
  text: (runtime: ContainerRuntime, words: ParsedArgs, now: number) => string,
): CrictlCommand =>
  function* (process, runtime, words) {
    process.print(text(runtime, words, process.site.clock));
  };

const long = {
  all: 'a',
  force: 'f',
  image: 'I',
  label: 'L',
  last: 'n',
  latest: 'l',
  name: 'N',
  namespace: 'S',
  'no-trunc': 'T',
  output: 'o',
  pod: 'p',
  prune: 'P',
  quiet: 'q',
  state: 's',
  timeout: 't',
};
const valued = 'ILNSnops';

const commands: Readonly<Record<string, CrictlCommand>> = {
  ps: shown(showContainers),
  pods: shown(showPods),
  images: shown(showImages),
  image: shown(showImages),
  img: shown(showImages),
  inspect: shown(inspectContainers),
  inspectp: shown(inspectPods),
  stop: stopContainers,
  stopp: stopPods,
  rm: removeContainers,
  rmp: removePods,
  rmi: removeImages,
  pull,
  version: shown(
    ({ release }) =>
      `Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v${release}\nRuntimeApiVersion:  v1\n`,
  ),
};

/** Lists, stops and removes sandboxes and containers, shows logs, runs commands, pulls images. */
export const crictl: Program = {
  name: 'crictl',
  startMs: 20,
  *main(process) {
    const runtime = runtimeOf(process.machine);
    try {
      if (process.args[1] === 'config') return configure(process, process.args.slice(2));
      if (runtime === undefined || !runtime.isUp || !runtime.hasCri) {
        const why = runtime?.isUp
          ? 'rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService'
          : rpcText(unavailable.error);
        throw new Refusal(
          'validate service connection: validate CRI v1 runtime API for endpoint ' +
            `"unix:///run/containerd/containerd.sock": ${why}`,
        );
      }
      return yield* run(process, runtime);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      process.printError(`FATA[0000] ${error.message}\n`);
      return 1;
    }
  },
};

/** There is one socket, which kubeadm's advice names before the verb. */
function withoutEndpoints(args: readonly string[]): readonly string[] {
  const [flag, value] = args[0]?.split('=') ?? [];
  if (!/^(-[ri]|--(runtime|image)-endpoint)$/.test(flag ?? '')) return args;
  return withoutEndpoints(args.slice(value === undefined ? 2 : 1));
}

function* run(process: Process, runtime: ContainerRuntime): Coroutine<number> {
  const [verb = 'help', ...args] = withoutEndpoints(process.args.slice(1));
  // Their options end where the container's own words begin.
  if (verb === 'exec') return yield* exec(process, runtime, args);
  if (verb === 'logs') return yield* showLogs(process, runtime, args);
  const command = commands[verb];
  if (command === undefined) {
    const isReal =
      /^(attach|create|events|imagefsinfo|info|inspecti|port-forward|runp?|start|statsp?|update)$/.test(
        verb,
      );
    process.printError(
      isReal ? `kubarium: crictl ${verb} is not simulated\n` : `No help topic for '${verb}'\n`,
    );
    return 3;
  }
  const letters = verb === 'stop' ? `${valued}t` : valued;
  yield* command(process, runtime, parseArgs([verb, ...args], { valued: letters, long }));
  return 0;
}
