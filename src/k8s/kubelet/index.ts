/** The kubelet. */
import { goQuote } from '../../lib/go/text.ts';
import { parseSettingList } from '../../lib/settings.ts';
import { type Daemon, endOnSignal, type Process, type Program } from '../../host/index.ts';
import { klog } from '../client/klog.ts';
import { releaseOf } from '../client/release.ts';
import { settingsAt, settingNote } from '../../lib/kubernetes/release-settings.ts';
import { explainGateError } from '../client/feature-gate-validation.ts';
import { DaemonTimers } from './daemon-timers.ts';
import { bootstrapKubeconfig } from './bootstrap.ts';
import { kubeletFlags } from './flags.ts';
import { runTask } from './task.ts';
import { Kubelet } from './kubelet.ts';
import { type KubeletStart, readKubeletConfig, type StartError } from './start-up.ts';

export { type KubeletConfig, kubeletConfig, type NodeTaint } from './config.ts';
export { runtimeEndpointProblem } from './host-checks.ts';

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
    if (process.args.some((word) => word === '--help' || word === '-h')) return printFlags(process);
    const config = read(process);
    if ('error' in config) return exitWithError(process, config);
    return 'anonymous' in config
      ? startWithBootstrap(process, config, read)
      : run(new Kubelet(process, config));
  },
});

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
  { anonymous, paths }: Extract<KubeletStart, { readonly anonymous: unknown }>,
  read: (process: Process) => KubeletStart,
): Daemon {
  klog(process, 'I', 'bootstrap.go:101', bootstrapping);
  const { nodeName, staticPodPath } = anonymous;
  const manifests = staticPodPath ? process.files.list(staticPodPath) : [];
  const hasPods = manifests?.some((name) => !name.startsWith('.'));
  const early = hasPods ? new Kubelet(process, anonymous) : undefined;
  const timers = early?.timers ?? new DaemonTimers(process);
  let working = early && run(early);
  const task = runTask(bootstrapKubeconfig(process, paths, { nodeName, timers }), () => {
    const config = read(process);
    if ('error' in config) working = exitWithError(process, config);
    else if ('anonymous' in config || config.credential === undefined) process.end(1);
    else if (early === undefined) working = run(new Kubelet(process, config));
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

function printFlags(process: Process): Daemon {
  const { simulated, notSimulated } = settingsAt(kubeletFlags, releaseOf(process));
  const list = (flags: string) =>
    [...parseSettingList(flags).keys()]
      .toSorted()
      .map((name) => `      --${name}\n`)
      .join('');
  process.print(
    `Usage:\n  kubelet [flags]\n\nFlags:\n${list(simulated)}\n` +
      `Flags that Kubarium does not simulate:\n${list(notSimulated)}`,
  );
  process.after(0, {});
  return { receive: () => process.end(0) };
}

/** Logs why the kubelet cannot start, and exits. systemd keeps restarting it. */
function exitWithError(process: Process, { error, prefix, isPanic }: StartError): Daemon {
  const [location, message] = prefix ?? ['run.go:72', 'command failed'];
  // klog writes a value with several lines as an indented block.
  const value = error.includes('\n')
    ? `<\n\t${error.replaceAll('\n', '\n\t')}\n >`
    : goQuote(error);
  if (isPanic) process.printError(`panic: ${error}\n\ngoroutine 1 [running]:\n`);
  else klog(process, 'E', location, `"${message}" err=${value}`);
  const note = settingNote(kubeletFlags, releaseOf(process), error);
  explainGateError(process, error);
  if (note !== '') process.printError(note);
  process.after(0, {});
  return { receive: () => process.end(isPanic ? 2 : 1) };
}
