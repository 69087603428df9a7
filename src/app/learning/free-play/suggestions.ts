/**
 * Suggests what to try next in free play, based on what was done so far. The suggestions first show
 * what a cluster does by itself, and then what its user does with it.
 */
import type { SceneModel } from '../../../scene/model.ts';
import { isAddOn, isSystem, matchesSelector } from '../../../scene/text.ts';
import {
  type Fault,
  isForCluster,
  isInfrastructureNamespace,
  nodeMonitorGracePeriodMs,
  type OwnerView,
  type PodView,
} from '../../../worker/protocol.ts';
import type { PageMessages as PageWords } from '../../locales/en/page.ts';
import type { LessonMessages } from '../../locales/en/lesson.ts';
import { suggestionForCloud } from './cloud-suggestions.ts';
import { suggestionForClusters } from './clusters-suggestions.ts';
import { hasStartingPods } from './starting-pods.ts';

type SuggestionMessages = PageWords & LessonMessages;

export interface Suggestion {
  readonly text: string;
  readonly command?: string;
  readonly fault?: Fault;
  readonly faultText?: string;
  /** A time to replay from. */
  readonly again?: number;
}

const MANIFEST = 'nginx-deployment.yaml';

interface SuggestionContext {
  readonly model: SceneModel;
  readonly words: SuggestionMessages;
  /** Whether any command or fault so far contains this text. */
  readonly did: (part: string) => boolean;
  readonly hasLookedBack: boolean;
  readonly deployment: OwnerView;
  /** One of its Ready pods. Until there is one, the user should just watch. */
  readonly pod: PodView | undefined;
}

/**
 * Returns a suggestion, `done` to go on to the next step, or undefined while the user should watch.
 */
type Step = (scene: SuggestionContext) => Suggestion | 'done' | undefined;

const steps: readonly Step[] = [
  removeTaint,
  ({ did, pod, words }) =>
    did('delete pod')
      ? 'done'
      : pod && { text: words.tryDelete, command: `kubectl delete pod ${pod.name}` },
  ({ did, model, deployment: { name, selector }, words }) =>
    did('expose ') ||
    [...model.services.values()].some((each) => matchesSelector(each.selector, selector))
      ? 'done'
      : { text: words.tryExpose, command: `kubectl expose deployment ${name} --port=80` },
  relabel,
  killPause,
  powerOff,
  powerOn,
  ({ hasLookedBack, model, words }) =>
    hasLookedBack
      ? 'done'
      : { text: words.tryRewind, again: model.ticks.find(({ kind }) => kind === 'input')?.at ?? 0 },
  ({ did, deployment: { name }, words }) =>
    did('scale ')
      ? 'done'
      : { text: words.tryScale, command: `kubectl scale deployment/${name} --replicas=5` },
  rollOut('1.16.1', 'tryImage'),
  rollOut('1.161', 'tryTypo'),
  ({ did, deployment: { name }, words }) =>
    did('rollout undo') || !did('nginx:1.161')
      ? 'done'
      : { text: words.tryUndo, command: `kubectl rollout undo deployment/${name}` },
];

/**
 * Suggests the next step in building a cluster, or returns undefined if it is built. It checks the
 * cluster for joined machines; one whose Node was deleted needs a different way to rejoin.
 */
function buildCluster(model: SceneModel, words: SuggestionMessages): Suggestion | undefined {
  const typed = model.ticks.filter(({ kind }) => kind === 'input').map(({ what }) => what);
  const did = (part: string): boolean => typed.some((what) => what.includes(part));
  const machines = [...model.machines.values()].filter(isForCluster);
  const [first] = machines;
  const nodes = machines.filter(({ nodeStatus }) => nodeStatus !== undefined);
  if (first === undefined) return undefined;
  if (nodes.length === 0) {
    const isInstalled = first.components.some(({ name }) => name === 'kubelet');
    if (!isInstalled) return { text: words.tryInstall, command: `ssh ${first.name}` };
    const balancer = [...model.machines.values()].find(({ role }) => role === 'load-balancer');
    const endpoint = balancer ? ` --control-plane-endpoint=${balancer.ip}:6443` : '';
    const command = `ssh ${first.name} kubeadm init --pod-network-cidr=10.244.0.0/16${endpoint}`;
    return { text: words.tryInit, command };
  }
  if (!did('kubeadm init')) return undefined;
  // kube-proxy is the last thing that `init` creates. Until then the command is still running.
  const isDone = [...model.owners.values()].some(({ name }) => name === 'kube-proxy');
  if (!isDone) return { text: words.tryWatch };
  if (!did('admin.conf')) {
    const copy = `scp ${first.name}:/etc/kubernetes/admin.conf ~/.kube/config`;
    return { text: words.tryConfig, command: `mkdir -p ~/.kube && ${copy}` };
  }
  if (!did('flannel') && !did('calico')) {
    const release = 'https://github.com/flannel-io/flannel/releases/latest/download';
    return { text: words.tryNetwork, command: `kubectl apply -f ${release}/kube-flannel.yml` };
  }
  const other = machines.find(({ nodeStatus }) => nodeStatus === undefined);
  if (other === undefined) return undefined;
  const join = `$(ssh ${first.name} kubeadm token create --print-join-command)`;
  const key = `$(ssh ${first.name} kubeadm init phase upload-certs --upload-certs | tail -n 1)`;
  const more = other.role === 'worker' ? '' : ` --control-plane --certificate-key ${key}`;
  return { text: words.tryJoin(other.name), command: `ssh ${other.name} ${join}${more}` };
}

export function suggestionFor(
  model: SceneModel,
  words: SuggestionMessages,
  hasLookedBack = false,
): Suggestion | undefined {
  const forWorld = suggestionForClusters(model, words) ?? suggestionForCloud(model, words);
  if (forWorld !== undefined) return forWorld;
  const minikube = model.machines.get('minikube');
  if (minikube?.isOn === false) return { text: words.tryMinikube, command: 'minikube start' };
  if (minikube && minikube.nodeStatus !== 'Ready') return { text: words.tryWatchMinikube };
  const deployment = [...model.owners.values()].find(
    ({ kind, namespace }) => kind === 'Deployment' && namespace === 'default',
  );
  if (deployment === undefined) {
    const building = buildCluster(model, words);
    if (building !== undefined) return building;
    const running = [...model.pods.values(), ...model.owners.values()];
    if (
      running.some(({ namespace }) => !isInfrastructureNamespace(namespace) && !isAddOn(namespace))
    )
      return { text: words.tryFree };
    return { text: words.tryApply, command: `kubectl apply -f ${MANIFEST}` };
  }
  const done = model.ticks
    .filter((tick) => tick.kind === 'input' || tick.kind === 'fault')
    .map((tick) => tick.what);
  const did = (part: string): boolean => done.some((what) => what.includes(part));
  const pod = [...model.pods.values()].find(
    ({ look, owner = '' }) => look === 'ready' && model.owners.get(owner)?.owner === deployment.uid,
  );
  // Let the last action take effect before suggesting the next.
  if (hasStartingPods(model)) return undefined;
  for (const step of steps) {
    const found = step({ model, words, did, hasLookedBack, deployment, pod });
    if (found !== 'done') return found;
  }
  return { text: words.tryFree };
}

/** Suggests removing the control plane taint, which kubeadm leaves on a single node. */
function removeTaint({ model, words }: SuggestionContext): Suggestion | 'done' {
  const nodes = [...model.machines.values()].filter(({ nodeStatus }) => nodeStatus !== undefined);
  const taint = 'node-role.kubernetes.io/control-plane';
  const isTainted = nodes.every(({ taints }) => taints.some((each) => each.startsWith(taint)));
  return isTainted
    ? { text: words.tryTaint, command: `kubectl taint nodes --all ${taint}-` }
    : 'done';
}

function relabel({
  did,
  pod,
  deployment,
  words,
}: SuggestionContext): Suggestion | 'done' | undefined {
  if (did('label pod')) return 'done';
  const [key] = Object.keys(deployment.selector);
  if (pod === undefined || key === undefined) return undefined;
  return {
    text: words.tryRelabel,
    command: `kubectl label pod ${pod.name} ${key}=other --overwrite`,
  };
}

function killPause({ did, pod, words }: SuggestionContext): Suggestion | 'done' | undefined {
  if (did('pause container')) return 'done';
  if (pod === undefined) return undefined;
  const { namespace, name } = pod;
  return {
    text: words.tryPause(name),
    fault: { do: 'kill-pause', namespace, pod: name },
    faultText: words.killPause,
  };
}

function powerOff({ did, pod, model, words }: SuggestionContext): Suggestion | 'done' | undefined {
  if (did('power off')) return 'done';
  const machine = model.machines.get(pod?.node ?? '');
  if (machine === undefined) return undefined;
  // Without its control plane, the cluster would never notice the failure.
  if (machine.role === 'control-plane') return 'done';
  return {
    text: words.tryPower,
    fault: { do: 'power-off', machine: machine.name },
    faultText: words.tryPowerAction(machine.name),
  };
}

/** Waits for the cluster to notice the failure and move the Pods, then suggests powering on. */
function powerOn({
  did,
  deployment,
  model,
  words,
}: SuggestionContext): Suggestion | 'done' | undefined {
  const off = [...model.machines.values()].find(({ isOn }) => !isOn);
  if (off === undefined || did('power on')) return 'done';
  const isNoticed = off.nodeStatus?.startsWith('NotReady') === true;
  if (!isNoticed) return { text: words.tryNotice(nodeMonitorGracePeriodMs / 1000) };
  // Right after the failure is noticed, the count of Ready Pods is still the old one.
  const hasPods = [...model.pods.values()].some(
    ({ node, look, namespace }) =>
      node === off.name && look !== 'terminating' && !isSystem(namespace),
  );
  if (hasPods || deployment.ready < deployment.wanted) return { text: words.tryEvict };
  return {
    text: words.tryPowerOn,
    fault: { do: 'power-on', machine: off.name },
    faultText: words.powerOn,
  };
}

/** Suggests a rollout from the Kubernetes documentation. It works only for nginx images. */
function rollOut(tag: string, text: 'tryImage' | 'tryTypo'): Step {
  return ({ did, deployment: { name }, pod, words }) => {
    const container = pod?.containers.find((each) => !each.isInit);
    if (did(`nginx:${tag}`)) return 'done';
    if (container === undefined) return undefined;
    if (!container.image.startsWith('nginx')) return 'done';
    const command = `kubectl set image deployment/${name} ${container.name}=nginx:${tag}`;
    return { text: words[text], command };
  };
}
