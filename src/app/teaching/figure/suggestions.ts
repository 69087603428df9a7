/** Proposes buttons that can be pressed again and again, from the cluster's objects and the recent commands. */
import type { SceneModel } from '../../../scene/model.ts';
import { isAddOn, isSystem } from '../../../scene/text.ts';
import type { MachineView, OwnerView, SessionFile } from '../../../worker/protocol.ts';
import type { FigureMessages } from '../../locales/en/figure.ts';
import { withContext } from '../../workspace/actions/subject.ts';
import type { FigureButton } from './link.ts';
import { referenceTo, withLookups, workloadOf } from './lookups.ts';

type Labels = FigureMessages['suggestions'];

const MAX_OBJECTS = 8;
const MAX_COMMANDS = 8;
/** The commands that change or request something, and that succeed a second time. */
const REPEATABLE =
  /^(curl |(kubectl|k) (-n \S+ )?(apply|scale|set|patch|cordon|uncordon|drain|exec|rollout (restart|undo)|(label|annotate|taint) .*--overwrite|delete (po|pods?)\b.*(\{pod|-l|--all))\b)/;
/** A here-document, a continued line, or a command that reads the keyboard. */
const NEEDS_INPUT = /<<|\n|\\$| -(it|ti|i)\b| -f -( |$)/;

export function workloadButtons(model: SceneModel, labels: Labels): FigureButton[] {
  return [...model.owners.values()]
    .filter(
      ({ owner, kind, isTerminating }) =>
        owner === undefined && !kind.endsWith('Job') && !isTerminating,
    )
    .filter(({ namespace }) => !isSystem(namespace) && !isAddOn(namespace))
    .slice(0, MAX_OBJECTS)
    .flatMap((workload) => buttonsForWorkload(workload, model, labels));
}

function buttonsForWorkload(
  workload: OwnerView,
  model: SceneModel,
  labels: Labels,
): FigureButton[] {
  const { kind, namespace, name, cluster } = workload;
  const reference = referenceTo(workload);
  const object = `${kind.toLowerCase()}/${name}`;
  const kubectl = (text: string): string =>
    withContext(`kubectl ${text}${namespace === 'default' ? '' : ` -n ${namespace}`}`, cluster);
  const pod = [...model.pods.values()].find((each) => workloadOf(each, model) === workload);
  const container = pod?.containers.find(({ isInit }) => !isInit);
  const buttons: FigureButton[] = [];
  const add = (label: keyof Labels, action: string) =>
    buttons.push({ label: labels[label](reference), action });
  // Waiting would block a terminal for the Pod's grace period.
  add('deletePod', kubectl(`delete pod {pod:${reference}} --wait=false`));
  if (container && model.hollowNodes.size === 0)
    add('killContainer', `kill-container {pod:${reference}} ${container.name}`);
  if (kind !== 'DaemonSet') {
    add('scaleUp', kubectl(`scale ${object} --replicas={replicas+1:${reference}}`));
    add('scaleDown', kubectl(`scale ${object} --replicas={replicas-1:${reference}}`));
  }
  if (!kind.startsWith('Replica')) add('restart', kubectl(`rollout restart ${object}`));
  return buttons;
}

export function nodeButtons(model: SceneModel, labels: Labels): FigureButton[] {
  const isWorker = ({ role }: MachineView): number => Number(role === 'worker');
  return [...model.machines.values()]
    .filter(({ nodeStatus }) => nodeStatus !== undefined)
    .slice(0, MAX_OBJECTS)
    .sort((a, b) => isWorker(b) - isWorker(a))
    .flatMap(({ name, nodeName = name, cluster }) => [
      { label: labels.powerOff(name), action: `power-off ${name}` },
      { label: labels.powerOn(name), action: `power-on ${name}` },
      {
        label: labels.drain(name),
        action: withContext(
          `kubectl drain ${nodeName} --ignore-daemonsets --delete-emptydir-data`,
          cluster,
        ),
      },
      {
        label: labels.uncordon(name),
        action: withContext(`kubectl uncordon ${nodeName}`, cluster),
      },
    ]);
}

/** Returns the newest first. They include commands after the shown time, which an author may have tried out. */
export function recentButtons(
  { inputs, record: savedState }: SessionFile,
  model: SceneModel,
): FigureButton[] {
  const commands = inputs
    .flatMap(({ at, input }) =>
      input.type === 'line' && !savedState?.failed.includes(at) ? input.text.trim() : [],
    )
    .filter((line) => !NEEDS_INPUT.test(line))
    .map((line) => withLookups(line, model))
    .filter((line) => REPEATABLE.test(line));
  return [...new Set(commands.reverse())].slice(0, MAX_COMMANDS).map((action) => ({
    label: action.replace(/^(kubectl|k) /, '').replaceAll(/\{pod:(.*?)\}/g, '$1-…'),
    action,
  }));
}
