/** `crictl`: talks to the container runtime without Kubernetes. Output follows cri-tools. */
import type { Process, Program } from '../../host/index.ts';
import { type ContainerRuntime, runtimeOf } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  type UrfaveArgs,
  type UrfaveSpec,
  describeUrfaveFlags,
  parseUrfaveFlags,
} from '../../lib/flags/urfave-flags.ts';
import { configure, runtimeEndpoint } from './config.ts';
import { CrictlError } from './errors.ts';
import { showInfo } from './info.ts';
import { inspectContainers, inspectImages, inspectPods } from './inspect.ts';
import {
  pull,
  removeContainers,
  removeImages,
  removePods,
  stopContainers,
  stopPods,
} from './lifecycle.ts';
import { showContainers, showImages, showPods } from './lists.ts';
import { exec, showLogs } from './logs-exec.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';
import { minorOf } from '../../lib/kubernetes/releases.ts';
import { releaseOf } from '../../k8s/client/release.ts';

interface CrictlCommand extends UrfaveSpec {
  readonly run: (
    process: Process,
    runtime: ContainerRuntime,
    words: UrfaveArgs,
  ) => Coroutine<number | void>;
}

/** Creates the function of a command that only prints text. */
const printing = (
  text: (runtime: ContainerRuntime, words: UrfaveArgs, now: number) => string,
): CrictlCommand['run'] =>
  function* (process, runtime, words) {
    process.print(text(runtime, words, process.site.clock));
  };

const filters = 'name= namespace= state,s= label= latest,l last,n=int';
const listing = 'quiet,q no-trunc output,o=';
const inspecting = 'quiet,q output,o= template=';

export const commands: Readonly<Record<string, CrictlCommand>> = {
  exec: {
    flags: 'interactive,i tty,t sync,s',
    notSimulated: `timeout= transport,r= name= pod,p= image= state= label= latest,l last,n= quiet,q
      ignore-errors,e parallel,x tls-sni,tls-server-name= tls-ca= tls-cert= tls-key=`,
    isInterspersed: false,
    run: exec,
  },
  images: {
    flags: `${listing} digests`,
    notSimulated: 'verbose,v filter,f= pinned',
    run: printing(showImages),
  },
  info: { flags: inspecting, run: printing(showInfo) },
  inspect: {
    flags: `${inspecting} ${filters} all,a pod,p= image=`,
    run: printing(inspectContainers),
  },
  inspecti: { flags: inspecting, notSimulated: 'name= filter,f=', run: printing(inspectImages) },
  inspectp: { flags: `${inspecting} ${filters}`, run: printing(inspectPods) },
  logs: {
    flags: 'follow,f previous,p tail=int since= timestamps,t',
    notSimulated: 'reopen,r limit-bytes= stream,s=',
    run: showLogs,
  },
  pods: {
    flags: `${listing} ${filters} id=`,
    notSimulated: 'verbose,v',
    run: printing(showPods),
  },
  ps: {
    flags: `${listing} ${filters} id= all,a pod,p= image=`,
    notSimulated: 'verbose,v resolve-image-path,r',
    run: printing(showContainers),
  },
  pull: {
    notSimulated: 'creds= auth= username,u= pod-config= annotation,a= pull-timeout,pt=',
    run: pull,
  },
  rm: { flags: 'force,f all,a', notSimulated: 'keep-logs,k', run: removeContainers },
  rmi: { flags: 'all,a prune,q', run: removeImages },
  rmp: { flags: 'force,f all,a', run: removePods },
  stop: { flags: 'timeout,t=int', run: stopContainers },
  stopp: { run: stopPods },
  version: {
    run: printing(
      ({ release }) =>
        `Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v${release}\nRuntimeApiVersion:  v1\n`,
    ),
  },
};

const otherCommands =
  /^(attach|checkpoint|completion|create|events?|imagefsinfo|metricdescs|metricsp|port-forward|runp?|runtime-config|start|statsp?|update|update-runtime-config)$/;

export const globalSpec: UrfaveSpec = {
  // The timeout is for connecting, which takes no time here.
  flags: 'config,c= runtime-endpoint,r= image-endpoint,i= timeout,t=duration version,v',
  notSimulated: `debug,D enable-tracing tracing-sampling-rate-per-million= tracing-endpoint=
    profile-cpu= profile-mem=`,
};

/** Lists, stops and removes sandboxes and containers, shows logs, runs commands, pulls images. */
export const crictl: Program = {
  name: 'crictl',
  startMs: 20,
  *main(process) {
    try {
      return yield* run(process);
    } catch (error) {
      if (!(error instanceof CrictlError)) throw error;
      process.printError(`FATA[0000] ${error.message}\n`);
      return 1;
    }
  },
};

function parse(args: readonly string[], spec: UrfaveSpec): UrfaveArgs {
  const words = parseUrfaveFlags(args, spec);
  if (typeof words === 'string') throw new CrictlError(words);
  return words;
}

function* run(process: Process): Coroutine<number> {
  const global = parse(process.args.slice(1), globalSpec);
  const [given = 'help', ...args] = global.operands;
  const verb = /^(image|img)$/.test(given) ? 'images' : given;
  if (global.has('version') || global.has('help') || /^(h|help)$/.test(verb)) {
    const names = ['config', ...Object.keys(commands)].map((name) => `   ${name}\n`).join('');
    process.print(
      global.has('version')
        ? `crictl version v${minorOf(releaseOf(process))}.0\n`
        : `NAME:\n   crictl - client for CRI\n\nCOMMANDS:\n${names}\nGLOBAL ${describeUrfaveFlags(globalSpec)}`,
    );
    return 0;
  }
  if (verb === 'config')
    return configure(process, global, parse(args, { flags: 'get= set= list' }));
  const command = Object.hasOwn(commands, verb) ? commands[verb] : undefined;
  if (command === undefined) {
    if (otherCommands.test(verb))
      throw new CrictlError(`crictl ${verb} is not simulated in Kubarium`);
    process.printError(`No help topic for '${verb}'\n`);
    return 3;
  }
  const words = parse(args, { isInterspersed: true, ...command });
  if (words.has('help')) {
    process.print(`NAME:\n   crictl ${verb}\n\n${describeUrfaveFlags(command)}`);
    return 0;
  }
  return (yield* command.run(process, connect(process, global, verb), words)) ?? 0;
}

/** Returns the runtime behind the configured socket. */
function connect(process: Process, global: UrfaveArgs, verb: string): ContainerRuntime {
  const isForImages = /^(images|inspecti|pull|rmi)$/.test(verb);
  const endpoint = runtimeEndpoint(process, global, isForImages);
  const socket = endpoint.replace(/^unix:\/\//, '');
  const runtime = /^(\/var)?\/run\/containerd\/containerd\.sock$/.test(socket)
    ? runtimeOf(process.machine)
    : undefined;
  const isRoot = claimRoot(process);
  if (runtime?.isUp === true && runtime.hasCri && isRoot) return runtime;
  const absent = runtime?.hasSocket === true ? 'connection refused' : 'no such file or directory';
  const why =
    runtime?.isUp === true && isRoot
      ? `Unimplemented desc = unknown service runtime.v1.${isForImages ? 'Image' : 'Runtime'}Service`
      : 'Unavailable desc = connection error: desc = "transport: Error while dialing: ' +
        `dial unix ${socket}: connect: ${runtime?.isUp === true ? 'permission denied' : absent}"`;
  throw new CrictlError(
    `validate service connection: validate CRI v1 ${isForImages ? 'image' : 'runtime'} API for endpoint ` +
      `"${endpoint}": rpc error: code = ${why}`,
  );
}
