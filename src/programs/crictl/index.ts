/**
 * `crictl`: talks to the container runtime without Kubernetes. Output follows cri-tools 1.33. It
 * has no template or YAML output.
 */
import type { Process, Program } from '../../host/index.ts';
import {
  type ContainerRuntime,
  rpcText,
  runtimeOf,
  unavailable,
} from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { parseArgs, type ParsedArgs } from '../../shell/command.ts';
import { configure } from './config.ts';
import { exec, showLogs } from './logs-exec.ts';
import { inspectContainers, inspectPods } from './inspect.ts';
import { showContainers, showImages, showPods } from './lists.ts';
import { CrictlError } from './errors.ts';
import {
  pull,
  removeContainers,
  removeImages,
  removePods,
  stopContainers,
  stopPods,
} from './lifecycle.ts';

type CrictlCommand = (
  process: Process,
  runtime: ContainerRuntime,
  words: ParsedArgs,
) => Coroutine<void>;

/** Creates a command that only prints text. */
const printing = (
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
  ps: printing(showContainers),
  pods: printing(showPods),
  images: printing(showImages),
  image: printing(showImages),
  img: printing(showImages),
  inspect: printing(inspectContainers),
  inspectp: printing(inspectPods),
  stop: stopContainers,
  stopp: stopPods,
  rm: removeContainers,
  rmp: removePods,
  rmi: removeImages,
  pull,
  version: printing(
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
        throw new CrictlError(
          'validate service connection: validate CRI v1 runtime API for endpoint ' +
            `"unix:///run/containerd/containerd.sock": ${why}`,
        );
      }
      return yield* run(process, runtime);
    } catch (error) {
      if (!(error instanceof CrictlError)) throw error;
      process.printError(`FATA[0000] ${error.message}\n`);
      return 1;
    }
  },
};

/** Drops endpoint flags before the verb, as in kubeadm's advice. There is only one socket. */
function withoutEndpoints(args: readonly string[]): readonly string[] {
  const [flag, value] = args[0]?.split('=') ?? [];
  if (!/^(-[ri]|--(runtime|image)-endpoint)$/.test(flag ?? '')) return args;
  return withoutEndpoints(args.slice(value === undefined ? 2 : 1));
}

function* run(process: Process, runtime: ContainerRuntime): Coroutine<number> {
  const [verb = 'help', ...args] = withoutEndpoints(process.args.slice(1));
  // These parse their own options, which end where the container's command starts.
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
