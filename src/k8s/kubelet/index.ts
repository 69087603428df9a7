/** The kubelet. */
import { goQuote } from '../../lib/go/text.ts';
import { type Daemon, endOnSignal, type Process, type Program } from '../../host/index.ts';
import { klog } from '../client/klog.ts';
import { releaseOf } from '../client/release.ts';
import { DaemonTimers } from './daemon-timers.ts';
import { bootstrapKubeconfig } from './bootstrap.ts';
import type { KubeletConfig } from './config.ts';
import { runTask } from './task.ts';
import { Kubelet } from './kubelet.ts';
import { type KubeletStart, readKubeletConfig } from './start-up.ts';

export { type KubeletConfig, kubeletConfig, type NodeTaint } from './config.ts';
export { runtimeEndpointProblem } from './start-up.ts';
export { Kubelet } from './kubelet.ts';
export { leaseChart, leaseMachine } from './lease-chart.ts';
export { podWorkerChart, podWorkerMachine } from './pod-worker-chart.ts';
export { probeChart, probeMachine } from './probe-chart.ts';

/**
 * The kubelet's program.
 * @param read returns the configuration from flags and files, or an error.
 */
export const kubeletProgram = (
  read: (process: Process) => KubeletStart = readKubeletConfig,
): Program => ({
  name: 'kubelet',
  start: (process) => {
    if (process.args.includes('--version')) return printVersion(process);
    const config = read(process);
    return typeof config !== 'string' && 'anonymous' in config
      ? startWithBootstrap(process, config.anonymous, read)
      : startKubelet(process, config);
  },
});

function startKubelet(process: Process, config: KubeletConfig | string): Daemon {
  return typeof config === 'string'
    ? exitWithError(process, config)
    : run(new Kubelet(process, config));
}

function run(kubelet: Kubelet): Daemon {
  kubelet.start();
  return {
    receive: (event: never) => kubelet.receive(event),
    signal: endOnSignal(kubelet.process),
    ended: () => kubelet.stop(),
  };
}

/**
 * Starts a kubelet that must request its certificate first. Its static Pods do not wait for the
 * certificate, because the API server may be one of them.
 */
function startWithBootstrap(
  process: Process,
  anonymous: KubeletConfig,
  read: (process: Process) => KubeletStart,
): Daemon {
  klog(process, 'I', 'bootstrap.go:101', bootstrapping);
  const { nodeName, staticPodPath } = anonymous;
  const manifests = staticPodPath ? process.files.list(staticPodPath) : [];
  const hasPods = manifests?.some((name) => !name.startsWith('.'));
  const early = hasPods ? new Kubelet(process, anonymous) : undefined;
  const timers = early?.timers ?? new DaemonTimers(process);
  let working = early && run(early);
  const task = runTask(bootstrapKubeconfig(process, nodeName, timers), () => {
    const config = read(process);
    if (typeof config === 'string') working = exitWithError(process, config);
    else if ('anonymous' in config || config.credential === undefined) process.end(1);
    else if (early === undefined) working = startKubelet(process, config);
    else early.useCredential(config.credential);
  });
  return {
    receive: (event) => (working === undefined ? timers.receive(event) : working.receive?.(event)),
    signal: endOnSignal(process),
    ended: () => {
      task.cancel();
      working?.ended?.();
    },
  };
}

const bootstrapping =
  '"Using bootstrap kubeconfig to generate TLS client cert, key and kubeconfig file"';

function printVersion(process: Process): Daemon {
  process.print(`Kubernetes ${releaseOf(process)}\n`);
  process.after(0, {});
  return { receive: () => process.end(0) };
}

/** Logs why the kubelet cannot start, and exits. systemd keeps restarting it. */
function exitWithError(process: Process, error: string): Daemon {
  klog(process, 'E', 'run.go:72', `"command failed" err=${goQuote(error)}`);
  process.after(0, {});
  return { receive: () => process.end(1) };
}
