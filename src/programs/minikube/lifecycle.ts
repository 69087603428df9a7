/** `minikube status`, `stop`, `delete`, `ip` and `profile`. */
import { sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { TemplateError, TemplateRunner, parseTemplate } from '../../lib/go-template/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { MinikubeCall } from './call.ts';
import { Cluster, runningCluster } from './cluster.ts';
import { apiPort, nodeIp, profileName } from './constants.ts';
import { power, runOnNode } from './driver.ts';
import { type MinikubeNode, possibleWorkers, primaryNode } from './machines.ts';
import {
  findNode,
  machineFolder,
  minikubeHome,
  profileFolder,
  readKubeconfig,
  readNodes,
  readProfile,
  readWorkers,
  removeContext,
  requireProfile,
  serverUrl,
  clusterRelease,
} from './profile.ts';
import { formatTable } from './table.ts';

/** Renders the Go template of a `--format` flag. */
export function renderFormat(call: MinikubeCall, format: string, data: JsonObject): string {
  try {
    return new TemplateRunner(parseTemplate(format), false).run(data);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw call.exit('MK_USAGE', `The value passed to --format is invalid: ${error.message}`);
  }
}

function* readStatus(call: MinikubeCall, node = primaryNode) {
  const state = (isRunning: boolean) => (isRunning ? 'Running' : 'Stopped');
  const isOn = yield* power(call, 'status', node);
  const hasKubelet =
    isOn && (yield* runOnNode(call, 'systemctl is-active kubelet', { ip: node.ip })).code === 0;
  const common = { Name: node.name, Host: state(isOn), Kubelet: state(hasKubelet) };
  if (node !== primaryNode) {
    const other = isOn ? 'Irrelevant' : 'Stopped';
    return { ...common, APIServer: other, Kubeconfig: other, Worker: true };
  }
  const hasApiServer = isOn && (yield* new Cluster(call).isHealthy());
  const isConfigured = readKubeconfig(call).clusters.some(
    ({ name, value }) => name === profileName && value['server'] === serverUrl,
  );
  return {
    ...common,
    APIServer: state(hasApiServer),
    Kubeconfig: isOn ? (isConfigured ? 'Configured' : 'Misconfigured') : 'Stopped',
    Worker: false,
  };
}

const statusFormat =
  '{{.Name}}\ntype: Control Plane\nhost: {{.Host}}\nkubelet: {{.Kubelet}}\napiserver: {{.APIServer}}\nkubeconfig: {{.Kubeconfig}}\n\n';
const workerFormat = '{{.Name}}\ntype: Worker\nhost: {{.Host}}\nkubelet: {{.Kubelet}}\n\n';

/** The exit code is the sum of 1 for a host, 2 for the cluster and 4 for the kubeconfig. */
export function* status(call: MinikubeCall): Coroutine<number> {
  const isJson = call.value('output') === 'json';
  if (isJson && call.flags.has('format'))
    throw call.exit('MK_USAGE', 'Cannot use both --output and --format options');
  requireProfile(call);
  const name = call.value('node');
  const all = [];
  for (const node of name === undefined ? readNodes(call) : [findNode(call, name)])
    all.push(yield* readStatus(call, node));
  if (isJson) call.process.print(`${JSON.stringify(all.length === 1 ? all[0] : all)}\n`);
  for (const found of isJson ? [] : all) {
    const format = call.value('format') ?? (found.Worker ? workerFormat : statusFormat);
    call.process.print(renderFormat(call, format, found));
    if (found.Kubeconfig === 'Misconfigured')
      call.process.print(
        '\nWARNING: Your kubectl is pointing to stale minikube-vm.\nTo fix the kubectl context, run `minikube update-context`\n',
      );
  }
  const bits = [
    all.some(({ Host }) => Host !== 'Running'),
    all.some(({ Kubelet, APIServer }) => Kubelet !== 'Running' || APIServer === 'Stopped'),
    all.some(({ Kubeconfig }) => Kubeconfig === 'Stopped' || Kubeconfig === 'Misconfigured'),
  ];
  return bits.reduce((code, isSet, at) => code + (isSet ? 2 ** at : 0), 0);
}

/** The time that the machine gets to shut down before its power is cut. */
const shutdownSeconds = 10;

export function* stopMachine(call: MinikubeCall, node: MinikubeNode): Coroutine {
  call.say('stopping', `Stopping node "${node.name}"  ...`);
  if (!(yield* power(call, 'status', node))) return;
  call.say('stopped', `Powering off "${node.name}" via SSH ...`);
  let isOn = yield* power(call, 'soft', node);
  for (let second = 0; isOn && second < shutdownSeconds; second++) {
    yield* sleep(1_000);
    isOn = yield* power(call, 'status', node);
  }
  if (isOn) yield* power(call, 'off', node);
}

export function* stop(call: MinikubeCall): Coroutine<number> {
  requireProfile(call);
  const nodes = readNodes(call);
  for (const node of nodes.toReversed()) yield* stopMachine(call, node);
  if (!call.isSet('keep-context-active')) removeContext(call);
  call.say('stopped', `${nodes.length} node${nodes.length === 1 ? '' : 's'} stopped.`);
  return 0;
}

export function* deleteCluster(call: MinikubeCall): Coroutine<number> {
  const { files } = call.process;
  const hasProfile = readProfile(call) !== undefined;
  const nodes = readNodes(call);
  if (hasProfile) {
    call.say('fire', `Deleting "${profileName}" in docker ...`);
    for (const { name } of nodes) call.say('fire', `Deleting container "${name}" ...`);
  } else if (!call.isSet('all'))
    call.warn(`"${profileName}" profile does not exist, trying anyways.`, 'meh');
  yield* power(call, 'erase');
  for (const worker of hasProfile ? readWorkers(call) : possibleWorkers)
    yield* power(call, 'delete', worker);
  for (const folder of nodes.map((node) => machineFolder(call, node)))
    if (files.remove(folder) === undefined) call.say('fire', `Removing ${folder} ...`);
  files.remove(profileFolder(call));
  removeContext(call);
  if (hasProfile || !call.isSet('all'))
    call.say('deleted', `Removed all traces of the "${profileName}" cluster.`);
  if (call.isSet('all')) call.say('fire', 'Successfully deleted all profiles');
  if (call.isSet('purge')) {
    files.remove(minikubeHome(call));
    call.say(
      'deleted',
      `Successfully purged minikube directory located at - [${minikubeHome(call)}]`,
    );
  }
  return 0;
}

export function* printIp(call: MinikubeCall): Coroutine<number> {
  const { nodeIps } = yield* runningCluster(call);
  const name = call.value('node');
  call.process.print(`${name === undefined ? nodeIps[0] : findNode(call, name).ip}\n`);
  return 0;
}

export function* printProfile(call: MinikubeCall): Coroutine<number> {
  const [name = profileName] = call.operands;
  if (name !== profileName) throw call.notSimulated('a second profile');
  call.process.print(`${profileName}\n`);
  return 0;
}

export function* listProfiles(call: MinikubeCall): Coroutine<number> {
  if (readProfile(call) === undefined)
    throw call.exit(
      'MK_USAGE_NO_PROFILE',
      'No minikube profile was found.',
      "You can create one using 'minikube start'.",
    );
  const { APIServer } = yield* readStatus(call);
  const columns = {
    Profile: profileName,
    'VM Driver': 'docker',
    Runtime: 'containerd',
    IP: nodeIp,
    Port: String(apiPort),
    Version: clusterRelease(call),
    Status: APIServer === 'Running' ? 'OK' : 'Stopped',
    Nodes: String(readNodes(call).length),
    'Active Profile': '*',
    'Active Kubecontext': readKubeconfig(call).currentContext === profileName ? '*' : '',
  };
  call.process.print(formatTable(Object.keys(columns), [Object.values(columns)]));
  return 0;
}
