/** Draws static Pods, and the objects that the API server has. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Node, Pod } from '../../../../api/types.gen.ts';
import { box, text } from '../../../../lib/picture/items.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say as sayCommon } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/files.ts';
import type { FormContext } from '../../form.ts';
import { heading, isDeleted, partOf, podState, shorten } from '../../object-items.ts';
import { runtimeUidOf } from '../../pod-history.ts';
import { type FileReading, filesIn } from '../../read-files.ts';
import { card, line, type Sheet } from './sheet.ts';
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
    const fullName = `${name}-${system.settings.now.hostname}`;
    const state = system.runningPods.includes(fullName) ? 'running' : 'stopped';
    const pod = { file: path, name: fullName, uid: '', startedAt: modifiedAt, error: undefined };
    return [{ ...pod, state, paths: [], isRemoved: true }];
  };
  return [
    ...system.staticPods,
    ...files.flatMap(({ reading }) => filesIn(reading)).flatMap(removed),
  ].toSorted((a, b) => (a.file < b.file ? -1 : 1));
}

export const staticPodId = ({ id }: Machine, { file }: StaticPod): string => `${id}/static${file}`;

export function staticPodBox(sheet: Sheet, machine: Machine, pod: StaticPod): Group {
  const { state, startedAt = -1, isRemoved, error } = pod;
  const name = pod.name.replace(`-${machine.system.settings.now.hostname}`, '');
  const isRecent = startedAt >= sheet.context.changes.start;
  const moment = isRemoved ? state === 'stopped' && 'stopped' : state === 'running' && 'started';
  const mark =
    isRecent && moment ? sheet.mark(moment, startedAt + 1, say(`${moment}Pod`, name)) : {};
  const { isNarrow, isLeast } = sheet.density;
  return card(
    [
      line(
        [
          !isNarrow && text('caption', say('staticPod')),
          text('name', shorten(name, isLeast ? 14 : 24), { removedIn: isRemoved && mark.addedIn }),
          text('caption', isLeast && state === 'running' ? '✓' : say(state), {
            ...mark,
            tone: stateTones[state],
          }),
        ],
        { columns: isLeast && state !== 'running' ? 1 : 3, gap: [7, 0] },
      ),
      ...errorLines(sheet, error),
    ],
    {
      id: staticPodId(machine, pod),
      names: [name, 'static-pod'],
      frame: 'pod',
      padding: [12, 4],
      tone: state === 'stopped' ? 'quiet' : stateTones[state],
    },
  );
}

export const mirrorOf = (pod: StaticPod, { observer }: FormContext): Pod | undefined =>
  [...observer.cluster.of<Pod>('Pod').values()].find(
    (each) => each.metadata.name === pod.name && runtimeUidOf(each) !== each.metadata.uid,
  );

export const nodeOf = ({ system }: Machine, { observer }: FormContext): Node | undefined =>
  [...observer.cluster.of<Node>('Node').values()].find(
    ({ metadata }) => system.hasCluster && metadata.name === system.settings.now.hostname,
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
  const mark =
    before === now ? {} : sheet.mark('node', at ?? 0, say('nodeIs', node.metadata.name, now));
  return sheet.value(now, before === now ? undefined : before, {
    ...mark,
    names: [now],
    tone: now === 'Ready' ? 'ready' : 'failed',
  });
}

export function objectCard(sheet: Sheet, object: ApiObject, isMirror = false): Group {
  const { context, density } = sheet;
  const { kind, metadata } = object;
  const isGone = isDeleted(object, context);
  const isNew = context.changes.hasCreated(metadata.uid);
  const state = kind === 'Pod' ? podState(object as Pod, context) : undefined;
  const title = heading(object, Math.min(density.lineLength - 2, 38));
  const address = sheet.has('address') && state && !isGone && ((object as Pod).status?.podIP ?? '');
  const word = (): Item | false => {
    if (isGone) return text('caption', sayCommon('deleted'), { tone: 'accent' });
    if (kind === 'Node') return nodeStatus(sheet, object as Node);
    return isMirror
      ? false
      : (state?.word ?? (isNew && text('caption', sayCommon('added'), { tone: 'accent' })));
  };
  return card(
    [
      isMirror
        ? line([text('caption', say('mirrorPod')), ...title.items.slice(1)])
        : { ...title, align: 'start', removedIn: isGone ? 'removed' : undefined },
      word(),
      address !== false &&
        address !== undefined &&
        text('value', address || say('noAddress'), { tone: address ? 'network' : 'quiet' }),
    ],
    {
      ...partOf(object, context),
      columns: density.isNarrow && state && !isMirror ? 1 : 3,
      ...(state && { frame: isMirror ? 'virtual' : 'pod', padding: [12, 4] }),
      tone: isGone
        ? 'quiet'
        : isMirror
          ? undefined
          : (state?.tone ?? (isNew ? 'accent' : undefined)),
    },
  );
}

/** A machine's Node, or an outline if it has not joined. */
export function nodeCard(sheet: Sheet, machine: Machine): Group {
  const node = nodeOf(machine, sheet.context);
  const id = `${machine.id}/node`;
  return node
    ? { ...objectCard(sheet, node), id }
    : card([line([text('caption', 'Node'), text('caption', say('notRegistered'))])], {
        id,
        frame: 'outline',
      });
}

export const apiServerBox = (cards: readonly Group[]): Group =>
  box('area', [text('title', say('apiServer')), ...cards], {
    id: 'api-server',
    padding: [10, 6],
    gap: 4,
    keepsSize: true,
  });
