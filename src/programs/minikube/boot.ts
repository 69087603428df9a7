/** The steps of starting a node that the control plane and the workers share. */
import type { Node } from '../../api/types.gen.ts';
import { sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { MinikubeCall } from './call.ts';
import { Cluster } from './cluster.ts';
import { profileName } from './constants.ts';
import { type ChildOptions, describeFailure, power, runOnNode } from './driver.ts';
import { type MinikubeNode, primaryNode } from './machines.ts';
import { nodeSize } from './profile.ts';

const advice = 'Run "minikube start" again, or "minikube delete" to start from scratch.';

export class NodeBoot {
  readonly call: MinikubeCall;
  readonly node: MinikubeNode;

  constructor(call: MinikubeCall, node = primaryNode) {
    this.call = call;
    this.node = node;
  }

  /** Powers the machine on, and waits until it accepts SSH. */
  *startMachine(isNew: boolean): Coroutine {
    const { call, node } = this;
    const name = `"${node.name}"`;
    const role = node === primaryNode ? 'primary control-plane' : 'worker';
    call.say('thumbsUp', `Starting ${name} ${role} node in "${profileName}" cluster`);
    call.say('pulling', `Pulling base image ${call.build.baseImage} ...`);
    const { cpus, megabytes } = nodeSize(call);
    const size = { cpus, memoryBytes: megabytes * 2 ** 20 };
    if (isNew)
      call.say('fire', `Creating docker container (CPUs=${cpus}, Memory=${megabytes}MB) ...`);
    else if (yield* power(call, 'status', node))
      call.say('running', `Updating the running docker ${name} container ...`);
    else call.say('restarting', `Restarting existing docker container for ${name} ...`);
    // A worker may be left from a profile whose files were removed.
    if (node !== primaryNode && isNew) yield* power(call, 'delete', node);
    if (node !== primaryNode) yield* power(call, 'create', node, size);
    // Repeating the command covers a machine that was still shutting down.
    yield* this.waitFor('waiting for SSH', function* () {
      yield* power(call, 'on', node, size);
      return (yield* runOnNode(call, 'true', { ip: node.ip })).code === 0;
    });
  }

  /** Whether a script succeeds on the node. */
  *test(script: string): Coroutine<boolean> {
    return (yield* runOnNode(this.call, script, { ip: this.node.ip })).code === 0;
  }

  /** Runs a script on the node and returns its output. Ends the command if it fails. */
  *run(script: string, options?: ChildOptions): Coroutine<string> {
    const result = yield* runOnNode(this.call, script, { ...options, ip: this.node.ip });
    if (result.code === 0) return result.stdout;
    throw this.failure(describeFailure(script, result));
  }

  /** Polls for six minutes, which is minikube's `--wait-timeout`. */
  *waitFor(what: string, isDone: () => Coroutine<boolean>): Coroutine {
    const { site } = this.call.process;
    const deadline = site.now + 360_000;
    while (!(yield* isDone())) {
      if (!(yield* power(this.call, 'status', this.node)))
        throw this.failure(`${what}: the host has stopped`);
      if (site.now > deadline)
        throw this.failure(`wait 6m0s for node: ${what}: context deadline exceeded`);
      yield* sleep(1_000);
    }
  }

  *waitUntilReady(): Coroutine {
    const cluster = new Cluster(this.call);
    const { name } = this.node;
    yield* this.waitFor('waiting for node to be ready', function* () {
      const nodes = yield* cluster.list<Node>('/api/v1/nodes');
      const conditions = nodes?.find(({ metadata }) => metadata.name === name)?.status?.conditions;
      return conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
    });
  }

  /** The command that gives the Node minikube's labels. */
  get labelCommand(): string {
    const { commit, version } = this.call.build;
    const labels = { commit, name: profileName, primary: this.node === primaryNode, version };
    const words = Object.entries(labels).map(([key, value]) => `minikube.k8s.io/${key}=${value}`);
    return `kubectl label --overwrite node ${this.node.name} ${words.join(' ')}`;
  }

  private failure(message: string): Error {
    return this.call.exit('GUEST_START', `failed to start node: ${message}`, advice);
  }
}
