/** `kubeadm reset`: undoes `init` and `join` on this machine. Follows cmd/kubeadm/app/cmd/reset.go. */
import { Inbox, take } from '../../../host/index.ts';
import { runtimeOf } from '../../../host/runtime/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';
import { readOptionsFile } from './configuration-file.ts';
import { criSocketOf } from './cri-socket.ts';
import { leaveEtcd } from './etcd-members.ts';
import { stopKubelet } from './init-files.ts';
import { runChecks } from './preflight.ts';
import { printReadingConfig } from './stored-configuration.ts';
import { runCommand } from './workflow.ts';
import { unmountNfsBelow } from '../../../host/nfs/mount-table.ts';

const configs = [
  kubeconfigPath('admin'),
  kubeconfigPath('super-admin'),
  kubeconfigPath('kubelet'),
  kubeconfigPath('bootstrap-kubelet'),
  kubeconfigPath('controller-manager'),
  kubeconfigPath('scheduler'),
];

interface ResetContext {
  readonly call: KubeadmCall;
  /** The data directory of this machine's etcd, if it has one. */
  readonly dataDir: string | undefined;
}

function* preflight({ call }: ResetContext): Coroutine {
  if (!call.skipsConfirmation) {
    const warning =
      "Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.";
    call.warn('preflight.go:56', `[reset] WARNING: ${warning}`);
    if (!(yield* call.confirm('reset'))) throw new KubeadmError('aborted reset operation');
  }
  call.println('[preflight] Running pre-flight checks');
  runChecks(call, []);
}

function* removeEtcdMember({ call, dataDir }: ResetContext): Coroutine {
  if (dataDir === undefined) return;
  if (!call.isDryRun) {
    yield* leaveEtcd(call);
    empty(call, dataDir);
  }
  call.println(
    `[reset] ${call.isDryRun ? 'Would delete' : 'Deleted'} contents of the etcd data directory: ${dataDir}`,
  );
}

function* cleanUpNode({ call, dataDir }: ResetContext): Coroutine {
  const announce = (doing: string, would: string, what: string) =>
    call.println(`[reset] ${call.isDryRun ? `Would ${would}` : doing} ${what}`);
  const folders = [
    '/etc/kubernetes/manifests',
    '/var/lib/kubelet',
    call.stringFlag('cert-dir') ?? '/etc/kubernetes/pki',
    ...(call.boolFlag('cleanup-tmp-dir') ? ['/etc/kubernetes/tmp'] : []),
  ];
  runChecks(call, []);
  announce('Stopping', 'stop', 'the kubelet service');
  yield* stopKubelet(call);
  announce('Unmounting', 'unmount', 'mounted directories in "/var/lib/kubelet"');
  if (!call.isDryRun) unmountNfsBelow(call.process.machine, '/var/lib/kubelet');
  if (!call.isDryRun) yield* removeContainers(call);
  announce('Deleting', 'delete', `contents of directories: [${folders.join(' ')}]`);
  announce('Deleting', 'delete', `files: [${configs.join(' ')}]`);
  if (call.isDryRun) return;
  // etcd kept writing until it was stopped, so its directory is emptied again.
  for (const folder of folders.concat(dataDir ?? [])) empty(call, folder);
  for (const file of configs) call.process.files.remove(file);
}

export function* reset(call: KubeadmCall): Coroutine {
  const { files } = call.process;
  readOptionsFile(call);
  criSocketOf(call);
  if (files.stat(kubeconfigPath('admin')) !== undefined) printReadingConfig(call, 'reset');
  const keepsData =
    call.listFlag('skip-phases').includes('remove-etcd-member') ||
    call.words.args[2] === 'cleanup-node';
  const manifest = keepsData ? '' : (files.read('/etc/kubernetes/manifests/etcd.yaml') ?? '');
  const phases = [
    { name: 'preflight', run: preflight },
    { name: 'remove-etcd-member', run: removeEtcdMember },
    { name: 'cleanup-node', run: cleanUpNode },
  ];
  const dataDir = /--data-dir=(\S+)/.exec(manifest)?.[1];
  if (yield* runCommand(phases, { call, dataDir })) call.process.print(advice);
}

function empty({ process: { files } }: KubeadmCall, folder: string): void {
  for (const name of files.list(folder) ?? []) files.remove(`${folder}/${name}`);
}

/** Stops and removes all Pod sandboxes. */
function* removeContainers({ process }: KubeadmCall): Coroutine {
  const runtime = runtimeOf(process.machine);
  if (runtime === undefined) return;
  for (const id of [...runtime.sandboxes.keys()]) {
    const stopped = new Inbox<true>();
    runtime.stopPodSandbox(id, () => stopped.push(true));
    yield* take(stopped);
    runtime.removePodSandbox(id);
  }
}

const advice = `
kubeadm has left the CNI configuration, the packet filter rules
and your kubeconfig files in place.

This page explains how to remove them:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;
