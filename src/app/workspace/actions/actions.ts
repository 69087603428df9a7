/**
 * The actions available for an object. If Kubernetes has a command for one, that command is typed
 * in the console so that the learner sees it. Faults have no command and are injected directly.
 */
import type {
  Fault,
  HollowNodeView,
  MachineView,
  OwnerView,
  PodView,
} from '../../../worker/protocol.ts';
import type { SceneModel } from '../../../scene/model.ts';
import type { RunOptions } from '../console/terminal.svelte.ts';
import type { EditorRequest } from '../editor/request.ts';
import type { PageMessages } from '../../locales/en/page.ts';
import { holdActionsFor } from './hold-actions.ts';
import { clusterOf, withContext } from './subject.ts';

export interface Action {
  readonly id: string;
  readonly text: string;
  readonly command?: string;
  /** Whether the command is only typed, for the learner to finish. */
  readonly isDraft?: boolean;
  /** The number of the terminal that runs the command. */
  readonly terminal?: number;
  readonly runsIn?: RunOptions['runsIn'];
  readonly fault?: Fault;
  /** An address to open in the laptop's browser. */
  readonly visit?: string;
  /** Opens a file in the large editor, or closes the editor. */
  readonly editor?: EditorRequest | 'close';
  /** Keys that the cluster view zooms to. An empty list shows everything. */
  readonly look?: readonly string[];
  readonly isBreaking?: boolean;
  /** Whether it enters presentation mode. */
  readonly startsPresenting?: boolean;
}

export function actionsFor(
  key: string,
  model: SceneModel,
  words: PageMessages,
  mayHold = false,
): Action[] {
  const cluster = clusterOf(key, model);
  const holds = mayHold ? holdActionsFor(key, model, words) : [];
  return [...actionsOf(key, model, words), ...holds].map((action) =>
    action.command ? { ...action, command: withContext(action.command, cluster) } : action,
  );
}

function actionsOf(key: string, model: SceneModel, words: PageMessages): Action[] {
  const pod = model.pods.get(key);
  if (pod !== undefined) {
    // A hollow node has no process to kill.
    const isHollow = model.hollowNodes.has(pod.node ?? '');
    return podActions(pod, words).filter(({ fault }) => !isHollow || fault === undefined);
  }
  const owner = model.owners.get(key);
  if (owner !== undefined) return ownerActions(owner, words);
  const service = model.services.get(key);
  if (service !== undefined) return genericActions('Service', service, words);
  const card = model.cards.get(key);
  if (card !== undefined) return genericActions(card.kind, card, words);
  const [type, name, component] = key.split('/');
  const hollow = model.hollowNodes.get(name ?? '');
  if (hollow !== undefined) return hollowNodeActions(hollow, words);
  const machine = model.machines.get(name ?? '');
  // The provider's machine can only be watched.
  if (machine === undefined || machine.provider) return [];
  if (type === 'machine') return machineActions(machine, words);
  return type === 'component' ? componentActions(machine, component ?? '', words) : [];
}

const namespaceFlag = (namespace: string): string =>
  /^(default)?$/.test(namespace) ? '' : ` -n ${namespace}`;

function podActions(pod: PodView, words: PageMessages): Action[] {
  const { namespace, name } = pod;
  const n = namespaceFlag(namespace);
  const target = { namespace, pod: name, ...(pod.cluster && { cluster: pod.cluster }) };
  const running = pod.containers.filter((each) => !each.isInit);
  const [key, value] = Object.entries(pod.labels)[0] ?? ['app', 'web'];
  return [
    {
      id: 'delete',
      text: words.deletePod,
      command: `kubectl delete pod ${name}${n}`,
      isBreaking: true,
    },
    ...running.map((container) => ({
      id: `kill/${container.name}`,
      text: words.killContainer(container.name),
      fault: { do: 'kill-container' as const, ...target, container: container.name },
      isBreaking: true,
    })),
    ...(pod.pausePid === undefined
      ? []
      : [
          {
            id: 'kill-pause',
            text: words.killPause,
            fault: { do: 'kill-pause' as const, ...target },
            isBreaking: true,
          },
        ]),
    {
      id: 'relabel',
      text: words.relabel,
      command: `kubectl label pod ${name}${n} ${key}=${value}-2 --overwrite`,
      isDraft: true,
    },
    { id: 'logs', text: words.seeLogs, command: `kubectl logs ${name}${n}` },
    { id: 'describe', text: words.describe, command: `kubectl describe pod ${name}${n}` },
  ];
}

function ownerActions(owner: OwnerView, words: PageMessages): Action[] {
  const n = namespaceFlag(owner.namespace);
  const what = `${owner.kind.toLowerCase()}/${owner.name}`;
  const isScalable = owner.kind === 'Deployment' || owner.kind === 'ReplicaSet';
  const scaled = (replicas: number): string => `kubectl scale ${what} --replicas=${replicas}${n}`;
  return [
    ...(isScalable ? [{ id: 'more', text: words.scaleUp, command: scaled(owner.wanted + 1) }] : []),
    ...(isScalable && owner.wanted > 0
      ? [{ id: 'fewer', text: words.scaleDown, command: scaled(owner.wanted - 1) }]
      : []),
    ...(owner.kind === 'Deployment'
      ? [
          {
            id: 'restart',
            text: words.restartRollout,
            command: `kubectl rollout restart ${what}${n}`,
          },
          { id: 'rollback', text: words.undoRollout, command: `kubectl rollout undo ${what}${n}` },
        ]
      : []),
    { id: 'describe', text: words.describe, command: `kubectl describe ${what}${n}` },
    {
      id: 'delete',
      text: words.deleteObject(owner.kind),
      command: `kubectl delete ${what}${n}`,
      isBreaking: true,
    },
  ];
}

/** Returns the actions for an object of any kind. */
function genericActions(
  kind: string,
  { namespace, name }: { readonly namespace: string; readonly name: string },
  words: PageMessages,
): Action[] {
  const what = `${kind.toLowerCase()} ${name}${namespaceFlag(namespace)}`;
  return [
    { id: 'describe', text: words.describe, command: `kubectl describe ${what}` },
    {
      id: 'delete',
      text: words.deleteObject(kind),
      command: `kubectl delete ${what}`,
      isBreaking: true,
    },
  ];
}

function machineActions(machine: MachineView, words: PageMessages): Action[] {
  const { name, nodeName = name } = machine;
  const faults: Action[] = [
    powerAction(machine, words),
    machine.isCableCut
      ? { id: 'mend', text: words.mendCable, fault: { do: 'mend-cable', machine: name } }
      : {
          id: 'cut',
          text: words.cutCable,
          fault: { do: 'cut-cable', machine: name },
          isBreaking: true,
        },
  ];
  if (machine.nodeStatus === undefined) return machine.role === 'workstation' ? [] : faults;
  const kubelet = machine.components.find((each) => each.name === 'kubelet');
  return [
    ...faults,
    ...(kubelet === undefined ? [] : [unitAction(name, 'kubelet', kubelet.isRunning, words)]),
    // A provider's add-ons have emptyDir volumes, which would stop every drain.
    ...nodeActions(nodeName, machine.nodeStatus, words, machine.pool && ' --delete-emptydir-data'),
  ];
}

function hollowNodeActions(node: HollowNodeView, words: PageMessages): Action[] {
  const { name, zone, isOn, nodeStatus = '' } = node;
  const forZone = powerAction({ name: zone, isOn }, words);
  return [
    powerAction(node, words),
    { ...forZone, id: `${forZone.id}/zone`, text: words.switchZone(zone, !isOn) },
    ...nodeActions(name, nodeStatus, words),
  ];
}

const powerAction = (
  { name, isOn }: Pick<MachineView, 'name' | 'isOn'>,
  words: PageMessages,
): Action =>
  isOn
    ? {
        id: 'off',
        text: words.powerOff,
        fault: { do: 'power-off', machine: name },
        isBreaking: true,
      }
    : { id: 'on', text: words.powerOn, fault: { do: 'power-on', machine: name } };

function nodeActions(
  nodeName: string,
  status: string,
  words: PageMessages,
  drainFlags = '',
): Action[] {
  return [
    status.includes('SchedulingDisabled')
      ? { id: 'uncordon', text: words.uncordon, command: `kubectl uncordon ${nodeName}` }
      : { id: 'cordon', text: words.cordon, command: `kubectl cordon ${nodeName}` },
    {
      id: 'drain',
      text: words.drain,
      command: `kubectl drain ${nodeName} --ignore-daemonsets${drainFlags}`,
    },
    { id: 'describe', text: words.describe, command: `kubectl describe node ${nodeName}` },
  ];
}

/** The components that systemd runs. The others are Pods. */
const UNITS = new Set(['kubelet', 'containerd', 'haproxy', 'borgmaster', 'borglet']);

function componentActions(machine: MachineView, name: string, words: PageMessages): Action[] {
  const component = machine.components.find((each) => each.name === name);
  if (component === undefined) return [];
  // A swarm's programs are parts of dockerd.
  if (name.startsWith('swarm-')) return [];
  if (machine.isStandalone) {
    const unit = name.replace('kube-apiserver', 'karmada-apiserver');
    return [unitAction(machine.name, unit, component.isRunning, words)];
  }
  if (UNITS.has(name)) return [unitAction(machine.name, name, component.isRunning, words)];
  if (component.pid === undefined) return [];
  return [
    {
      id: 'kill',
      text: words.killContainer(name),
      fault: { do: 'kill-process', machine: machine.name, pid: component.pid },
      isBreaking: true,
    },
  ];
}

function unitAction(
  machine: string,
  unit: string,
  isRunning: boolean,
  words: PageMessages,
): Action {
  const isKubelet = unit === 'kubelet';
  return isRunning
    ? {
        id: `stop/${unit}`,
        text: isKubelet ? words.stopKubelet : words.stopUnit(unit),
        fault: { do: 'stop-unit', machine, unit },
        isBreaking: true,
      }
    : {
        id: `start/${unit}`,
        text: isKubelet ? words.startKubelet : words.startUnit(unit),
        fault: { do: 'start-unit', machine, unit },
      };
}
