/** Draws static Pods, and the objects that the API server has. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Node, Pod } from '../../../../api/types.gen.ts';
import { briefText, type Items, text } from '../../../../lib/picture/items.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import { objectCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { heading, isDeleted, partOf, podState, shorten } from '../../object-items.ts';
import { runtimeUidOf } from '../../pod-history.ts';
import { type FileReading, filesIn } from '../../read-files.ts';
import { shortPath } from './lines.ts';
import { card, fitted, line, type Sheet, value } from './sheet.ts';
import { errorLines, type Machine, stateTones } from './system-items.ts';
import type { StaticPodReading } from './system-reader.ts';

export interface StaticPod extends StaticPodReading {
  readonly isRemoved?: true;
}

const defaultFolder = '/etc/kubernetes/manifests/';

/** Returns the static Pods of a machine, with those whose manifest was just removed. */
export function staticPodsOf({ system, files }: Machine): StaticPod[] {
  const removed = (file: FileReading): StaticPod[] => {
    const { path, now, before, modifiedAt } = file;
    const [, name] = /^metadata:[^]*?\bname: *([\w.-]+)/m.exec(before?.text ?? '') ?? [];
    if (now || name === undefined || !path.startsWith(defaultFolder)) return [];
    const fullName = `${name}-${system.nodeName}`;
    const state = system.runningPods.includes(fullName) ? 'running' : 'stopped';
    const pod = { file: path, name: fullName, startedAt: modifiedAt, error: undefined };
    return [{ ...pod, state, paths: [], isRemoved: true }];
  };
  return [
    ...system.staticPods,
    ...files.flatMap(({ reading }) => filesIn(reading)).flatMap(removed),
  ].toSorted((a, b) => (a.file < b.file ? -1 : 1));
}

export const staticPodId = ({ id }: Machine, { file }: StaticPod): string => `${id}/static${file}`;

/** Whether the Pod's mirror showed a failed container when the marks began. */
function wasCrashing({ name }: StaticPod, { changes }: FormContext): boolean {
  return changes.deleted.some((object) => {
    const isMirror = object.kind === 'Pod' && object.metadata.name === name;
    const before = isMirror ? changes.before(object as Pod) : undefined;
    return before?.status?.containerStatuses?.some(
      ({ state }) => state?.waiting?.reason === 'CrashLoopBackOff' || state?.terminated?.exitCode,
    );
  });
}

export function staticPodBox(sheet: Sheet, machine: Machine, pod: StaticPod): Group {
  const { state, startedAt = -1, isRemoved, error } = pod;
  const name = pod.name.replace(`-${machine.system.nodeName}`, '');
  const isRecent = startedAt >= sheet.context.changes.start;
  const moment = isRemoved ? state === 'stopped' && 'stopped' : state === 'running' && 'started';
  const sign =
    isRecent && moment ? sheet.sign(moment, startedAt + 1, say(`${moment}Pod`, name)) : {};
  const part = { ...sign, tone: stateTones[state], priority: 'medium' } as const;
  return card(
    [
      line([
        text('caption', say('staticPod'), { priority: 'low' }),
        fitted((length) =>
          text('name', shorten(name, length - 2), { removedIn: isRemoved && sign.addedIn }),
        ),
        isRecent &&
          state === 'running' &&
          wasCrashing(pod, sheet.context) &&
          text('caption', say('crashing'), { removedIn: sign.addedIn, priority: 'medium' }),
        briefText('caption', say(state), state === 'running' ? '✓' : say(state), part),
      ]),
      errorLines(sheet, error),
    ],
    {
      id: staticPodId(machine, pod),
      names: [name, 'static-pod'],
      frame: 'pod',
      tone: state === 'stopped' ? 'quiet' : stateTones[state],
    },
  );
}

export const mirrorOf = (pod: StaticPod, { observer }: FormContext): Pod | undefined =>
  [...observer.cluster.of<Pod>('Pod').values()].find(
    (each) => each.metadata.name === pod.name && runtimeUidOf(each) !== each.metadata.uid,
  );

const nodeOf = ({ system }: Machine, { observer }: FormContext): Node | undefined =>
  [...observer.cluster.of<Node>('Node').values()].find(
    ({ metadata }) => system.hasCluster && metadata.name === system.nodeName,
  );

function nodeStatus(sheet: Sheet, node: Node): Item {
  const { changes } = sheet.context;
  const statusOf = ({ status }: Node): string =>
    status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True')
      ? 'Ready'
      : 'NotReady';
  const [now, old] = [statusOf(node), changes.before(node)];
  const before = old && statusOf(old);
  const at = changes
    .writesOf(node)
    .findLast(({ previous }) => !previous || statusOf(previous as Node) !== now)?.at;
  const sign =
    before === now ? {} : sheet.sign('node', at ?? 0, say('nodeIs', node.metadata.name, now));
  return value(now, before === now ? undefined : before, {
    ...sign,
    names: [now],
    tone: now === 'Ready' ? 'ready' : 'failed',
  });
}

export function storedCard(sheet: Sheet, object: ApiObject): Group {
  const { context } = sheet;
  const isGone = isDeleted(object, context);
  const isNew = context.changes.hasCreated(object.metadata.uid);
  const state = object.kind === 'Pod' ? podState(object as Pod, context) : undefined;
  const taints =
    object.kind === 'Node' && sheet.has('taints') ? taintLines(sheet, object as Node) : [];
  const cause =
    object.kind === 'Node' && !isGone && errorLines(sheet, notReadyCauseOf(object as Node));
  return objectCard(object, context, [...taints, cause], {
    beside: isGone
      ? [text('caption', sayCommon('deleted'), { tone: 'accent' })]
      : detailsOf(sheet, object),
    frame: state ? 'pod' : 'card',
    padding: 'slim',
    align: 'start',
    title: { ...heading(object, 38), removedIn: isGone ? 'removed' : undefined },
    tone: isGone ? 'quiet' : (state?.tone ?? (isNew ? 'accent' : undefined)),
  });
}

/** Returns why a Node is not ready, as its condition says. */
function notReadyCauseOf({ status }: Node): string | undefined {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'True' ? undefined : ready?.message?.replace(/^.*\bmessage:/, '');
}

function detailsOf(sheet: Sheet, object: ApiObject): Items {
  const { context } = sheet;
  if (object.kind === 'Node') return [nodeStatus(sheet, object as Node)];
  if (object.kind !== 'Pod')
    return [
      context.changes.hasCreated(object.metadata.uid) &&
        text('caption', sayCommon('added'), { tone: 'accent' }),
    ];
  const address = (object as Pod).status?.podIP;
  return [
    podState(object as Pod, context).word,
    sheet.has('address') &&
      text('value', address ?? say('noAddress'), {
        tone: address ? 'network' : 'quiet',
        priority: 'high',
      }),
    sheet.has('address') &&
      (object as Pod).spec.hostNetwork === true &&
      text('caption', 'hostNetwork', { priority: 'low' }),
  ];
}

function taintLines({ context }: Sheet, node: Node): Group[] {
  const [before, now] = [context.changes.before(node), node].map((version) =>
    (version?.spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`),
  );
  return [...new Set([...(before ?? []), ...(now ?? [])])].map((taint) =>
    line([
      text('caption', say('taint'), { tone: 'warning' }),
      fitted((length) =>
        text(
          'value',
          shortPath(taint, length),
          now?.includes(taint) ? { tone: 'warning' } : { removedIn: 'node' },
        ),
      ),
    ]),
  );
}

export const mirrorCard = ({ context }: Sheet, pod: Pod): Group =>
  card(
    [
      line(
        [
          text('caption', say('mirrorPod')),
          fitted((length) => text('name', shorten(pod.metadata.name, length - 2))),
        ],
        { wrapsFrom: 'low' },
      ),
    ],
    { ...partOf(pod, context), frame: 'virtual', priority: 'medium' },
  );

/** A machine's Node, or an outline if it has not joined. */
export function registrationCard(sheet: Sheet, machine: Machine): Group {
  const node = nodeOf(machine, sheet.context);
  const id = `${machine.id}/node`;
  return node
    ? { ...storedCard(sheet, node), id }
    : card([line([text('caption', 'Node'), text('caption', say('notRegistered'))])], {
        id,
        frame: 'outline',
      });
}
