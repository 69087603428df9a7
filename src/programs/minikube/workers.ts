/**
 * minikube's workers: `minikube start --nodes` and `minikube node`. Follows cmd/minikube/cmd/node_*.go.
 *
 * Simplified (minikube): A cluster has at most four nodes, and one of them is the control plane.
 */
import { containerdRelease } from '../../host/runtime/containerd/releases.ts';
import { releaseOf } from '../../k8s/client/release.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { NodeBoot } from './boot.ts';
import type { MinikubeCall } from './call.ts';
import { healthyCluster } from './cluster.ts';
import { profileName } from './constants.ts';
import { power, runOnNode } from './driver.ts';
import { stopMachine } from './lifecycle.ts';
import { maxNodes, type MinikubeNode, possibleWorkers, primaryNode } from './machines.ts';
import { prepareNetworkForWorkers } from './network.ts';
import {
  clusterRelease,
  findNode,
  machineFolder,
  readNodes,
  readWorkers,
  requireProfile,
  writeWorkers,
} from './profile.ts';
import { installScript } from './version.ts';

const tooManyNodes = (call: MinikubeCall): Error =>
  call.notSimulated(
    `a cluster with more than ${maxNodes} nodes`,
    'For more, use the world cloud or nodes-N.',
  );

/** Returns the workers that `start` must run. An existing cluster keeps its own, with a warning. */
export function wantedWorkers(call: MinikubeCall, hasProfile: boolean): readonly MinikubeNode[] {
  const text = call.value('nodes');
  if (text === undefined) return readWorkers(call);
  if (hasProfile) {
    call.warn(
      "You cannot change the number of nodes for an existing minikube cluster. Please use 'minikube node add' to add nodes to an existing cluster.",
    );
    return readWorkers(call);
  }
  if (Number(text) > maxNodes) throw tooManyNodes(call);
  if (Number(text) > 1 && call.value('cni') === 'bridge')
    throw call.notSimulated('--cni=bridge with several nodes', 'Leave out --cni.');
  return possibleWorkers.slice(0, Math.max(Number(text) - 1, 0));
}

/** Starts a worker's machine, and joins it to the cluster unless it has joined. */
export function* startWorker(call: MinikubeCall, node: MinikubeNode, isNew: boolean): Coroutine {
  const [primary, worker] = [new NodeBoot(call), new NodeBoot(call, node)];
  const release = clusterRelease(call);
  yield* worker.startMachine(isNew);
  // `minikube node` does not know the addresses of the nodes that are already running.
  const nodes = call.subcommand === 'start' ? readNodes(call) : [];
  const earlier = nodes.slice(0, nodes.indexOf(node)).map(({ ip }) => ip);
  if (earlier.length > 0) {
    call.say('internet', 'Found network options:');
    call.say('subStep', `NO_PROXY=${earlier.join(',')}`);
  }
  call.say('containerd', `Preparing Kubernetes ${release} on containerd ${containerdRelease} ...`);
  for (const at of earlier.keys())
    call.say('subStep', `env NO_PROXY=${earlier.slice(0, at + 1).join(',')}`);
  const joined = '/var/lib/minikube/joined';
  const hasJoined =
    (yield* worker.test(`test -e ${joined} -a -e /etc/kubernetes/kubelet.conf`)) &&
    (yield* primary.test(`kubectl get node ${node.name}`));
  if (!hasJoined) {
    yield* prepareNetworkForWorkers(primary);
    const join = yield* primary.run('kubeadm token create --print-join-command');
    if (release !== releaseOf(call.process)) yield* worker.run(installScript(release));
    // An interrupted start may have left a part of a node.
    yield* primary.run(`kubectl delete node ${node.name} --ignore-not-found`);
    yield* worker.run(
      'systemctl start containerd; if [ -e /var/lib/minikube ]; then pkill kubeadm || true; kubeadm reset --force; ' +
        'ip link delete cni0 || true; rm -rf /var/lib/cni /etc/cni/net.d/*; fi; ' +
        `mkdir -p /var/lib/minikube; systemctl enable kubelet; ${join.trim()}`,
    );
    yield* primary.run(worker.labelCommand);
    yield* worker.run(`touch ${joined}`);
  }
  yield* worker.run('systemctl start containerd kubelet');
  call.say('healthCheck', 'Verifying Kubernetes components...');
  yield* worker.waitUntilReady();
}

export function* addNode(call: MinikubeCall): Coroutine<number> {
  if (call.flags.has('worker') && !call.isSet('worker')) throw call.notSimulated('--worker=false');
  yield* healthyCluster(call);
  const workers = readWorkers(call);
  const unused = possibleWorkers.filter((one) => !workers.includes(one));
  const node = unused.find(({ id }) => workers.every((other) => other.id < id)) ?? unused[0];
  if (node === undefined) throw tooManyNodes(call);
  call.say('happy', `Adding node ${node.id} to cluster ${profileName} as [worker]`);
  writeWorkers(call, [...workers, node]);
  yield* startWorker(call, node, true);
  call.say('ready', `Successfully added ${node.id} to ${profileName}!`);
  return 0;
}

export function* listNodes(call: MinikubeCall): Coroutine<number> {
  requireProfile(call);
  for (const { name, ip } of readNodes(call)) call.process.print(`${name}\t${ip}\n`);
  return 0;
}

/** Returns the name that follows `minikube node VERB`. */
function nodeOperand(call: MinikubeCall): string {
  const [name] = call.operands;
  if (name === undefined) throw call.exit('MK_USAGE', `Usage: minikube ${call.subcommand} [name]`);
  requireProfile(call);
  return name;
}

/** The flags with which minikube drains a node. They ignore budgets and grace periods. */
const drainFlags =
  '--force --grace-period=1 --skip-wait-for-delete-timeout=1 --disable-eviction --ignore-daemonsets --delete-emptydir-data';

export function* deleteNode(call: MinikubeCall): Coroutine<number> {
  const name = nodeOperand(call);
  yield* healthyCluster(call);
  call.say('fire', `Deleting node ${name} from cluster ${profileName}`);
  const node = findNode(call, name, 'GUEST_NODE_DELETE', 'deleting node: retrieve node');
  if (node === primaryNode)
    throw call.notSimulated('deleting the control-plane node', 'Use minikube delete.');
  yield* runOnNode(call, `kubectl drain ${node.name} ${drainFlags} --timeout=1m`);
  yield* stopMachine(call, node);
  yield* runOnNode(call, `kubectl delete node ${node.name} --wait=false`);
  call.say('fire', `Deleting "${node.name}" in docker ...`);
  yield* power(call, 'delete', node);
  writeWorkers(
    call,
    readWorkers(call).filter((one) => one !== node),
  );
  call.process.files.remove(machineFolder(call, node));
  call.say('deleted', `Node ${name} was successfully deleted.`);
  return 0;
}

export function* stopNode(call: MinikubeCall): Coroutine<number> {
  const node = findNode(call, nodeOperand(call));
  yield* stopMachine(call, node);
  call.say('stopped', `Successfully stopped node ${node.name}`);
  return 0;
}

export function* startNode(call: MinikubeCall): Coroutine<number> {
  const name = nodeOperand(call);
  const node = findNode(call, name);
  if (yield* power(call, 'status', node)) {
    call.say('success', `${name} is already running`);
    return 0;
  }
  if (node === primaryNode) {
    const primary = new NodeBoot(call);
    yield* primary.startMachine(false);
    call.say('healthCheck', 'Verifying Kubernetes components...');
    yield* primary.waitUntilReady();
  } else {
    yield* healthyCluster(call);
    yield* startWorker(call, node, false);
  }
  call.say('happy', `Successfully started node ${node.name}!`);
  return 0;
}
