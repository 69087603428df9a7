/** `minikube status`, `stop`, `delete`, `ip` and `profile`. */
import { sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { TemplateError, TemplateRunner, parseTemplate } from '../../lib/go-template/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { MinikubeCall } from './call.ts';
import { Cluster, runningCluster } from './cluster.ts';
import { apiPort, nodeIp, profileName } from './constants.ts';
import { power, runOnNode } from './driver.ts';
import {
  machineFolder,
  minikubeHome,
  profileFolder,
  readKubeconfig,
  readProfile,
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

function* readStatus(call: MinikubeCall) {
  const state = (isRunning: boolean) => (isRunning ? 'Running' : 'Stopped');
  const isOn = yield* power(call, 'status');
  const hasKubelet = isOn && (yield* runOnNode(call, 'systemctl is-active kubelet')).code === 0;
  const hasApiServer = isOn && (yield* new Cluster(call).isHealthy());
  const isConfigured = readKubeconfig(call).clusters.some(
    ({ name, value }) => name === profileName && value['server'] === serverUrl,
  );
  return {
    Name: profileName,
    Host: state(isOn),
    Kubelet: state(hasKubelet),
    APIServer: state(hasApiServer),
    Kubeconfig: isOn ? (isConfigured ? 'Configured' : 'Misconfigured') : 'Stopped',
    Worker: false,
  };
}

const statusFormat =
  '{{.Name}}\ntype: Control Plane\nhost: {{.Host}}\nkubelet: {{.Kubelet}}\napiserver: {{.APIServer}}\nkubeconfig: {{.Kubeconfig}}\n\n';

/** The exit code is the sum of 1 for the host, 2 for the cluster and 4 for the kubeconfig. */
export function* status(call: MinikubeCall): Coroutine<number> {
  const isJson = call.value('output') === 'json';
  if (isJson && call.flags.has('format'))
    throw call.exit('MK_USAGE', 'Cannot use both --output and --format options');
  requireProfile(call);
  const found = yield* readStatus(call);
  const format = call.value('format') ?? statusFormat;
  call.process.print(isJson ? `${JSON.stringify(found)}\n` : renderFormat(call, format, found));
  if (found.Kubeconfig === 'Misconfigured' && !isJson)
    call.process.print(
      '\nWARNING: Your kubectl is pointing to stale minikube-vm.\nTo fix the kubectl context, run `minikube update-context`\n',
    );
  return (
    (found.Host === 'Running' ? 0 : 1) +
    (found.Kubelet === 'Running' && found.APIServer === 'Running' ? 0 : 2) +
    (found.Kubeconfig === 'Configured' ? 0 : 4)
  );
}

/** The time that the machine gets to shut down before its power is cut. */
const shutdownSeconds = 10;

export function* stop(call: MinikubeCall): Coroutine<number> {
  requireProfile(call);
  call.say('stopping', `Stopping node "${profileName}"  ...`);
  if (yield* power(call, 'status')) {
    call.say('stopped', `Powering off "${profileName}" via SSH ...`);
    let isOn = yield* power(call, 'soft');
    for (let second = 0; isOn && second < shutdownSeconds; second++) {
      yield* sleep(1_000);
      isOn = yield* power(call, 'status');
    }
    if (isOn) yield* power(call, 'off');
  }
  if (!call.isSet('keep-context-active')) removeContext(call);
  call.say('stopped', '1 node stopped.');
  return 0;
}

export function* deleteCluster(call: MinikubeCall): Coroutine<number> {
  const { files } = call.process;
  const hasProfile = readProfile(call) !== undefined;
  if (hasProfile) {
    call.say('fire', `Deleting "${profileName}" in docker ...`);
    call.say('fire', `Deleting container "${profileName}" ...`);
  } else if (!call.isSet('all'))
    call.warn(`"${profileName}" profile does not exist, trying anyways.`, 'meh');
  yield* power(call, 'erase');
  if (files.remove(machineFolder(call)) === undefined)
    call.say('fire', `Removing ${machineFolder(call)} ...`);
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
  call.process.print(`${nodeIps[0]}\n`);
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
    Nodes: '1',
    'Active Profile': '*',
    'Active Kubecontext': readKubeconfig(call).currentContext === profileName ? '*' : '',
  };
  call.process.print(formatTable(Object.keys(columns), [Object.values(columns)]));
  return 0;
}
