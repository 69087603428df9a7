/** Draws a node of the pool: its state, its Pods, and what the autoscaler thinks of it. */
import { parseTime } from '../../../../kernel/calendar.ts';
import { box, column, grid, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text, Tone } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { shorten } from '../../object-items.ts';
import { backAt, notReadyAt } from './moments.ts';
import type { PoolNode } from './node-facts.ts';
import { podsOnNode } from './pod-boxes.ts';
import { isBrief, secondsBetween, type Sheet } from './sheet.ts';

export const nodeId = (name: string): string => `machine/${name}`;

/** Returns the words for all that is unusual about a node, in the order in which it can happen. */
export function stateTexts(node: PoolNode, sheet: Sheet): Text[] {
  const { moments, context } = sheet;
  const { phase, state, requestedAt, readyAt, offSince } = node;
  const hasTimes = context.fields.has('times') && !isBrief(sheet);
  const line = (phrase: Text['text'], tone: Tone, id: string, at: number | undefined): Text =>
    text('caption', phrase, { tone, ...moments.signs(id, at, node) });
  // Of several new or deleted nodes, only the one with the number tells its whole story.
  const tells = (id: string): boolean => moments.badge(id, node) !== undefined;
  const isGone = phase === 'Gone';
  const fault = phase === 'Creating' ? undefined : state?.fault;
  return [
    phase === 'Creating' && text('caption', say('creating'), { tone: 'waiting' }),
    readyAt !== undefined &&
      (tells('node-ready')
        ? line(
            hasTimes ? say('readyAfter', secondsBetween(requestedAt ?? 0, readyAt)) : 'Ready',
            'ready',
            'node-ready',
            readyAt,
          )
        : !isGone && !isBrief(sheet) && line(say('requested'), 'accent', 'node-ready', readyAt)),
    fault &&
      line(
        hasTimes && offSince
          ? say('offFor', secondsBetween(offSince, context.world.now))
          : placement(fault),
        'failed',
        'failed',
        state?.failedAt,
      ),
    state?.back &&
      backAt(node) !== undefined &&
      line(placement(state.back.how), 'ready', 'back', state.back.at),
    state?.isReady === false &&
      phase !== 'Creating' &&
      (state.node
        ? line('NotReady', 'failed', 'not-ready', notReadyAt(node))
        : phase !== 'Deleting' && text('caption', placement('notRegistered'), { tone: 'warning' })),
    context.fields.has('verdicts') &&
      tells('unneeded') &&
      (phase !== 'Running' || node.report === undefined) &&
      line(say('nodeVerdict', 'Unneeded'), 'accent', 'unneeded', node.unneededAt),
    node.isOutOfService &&
      (!isGone || tells('tainted')) &&
      line('out-of-service', 'warning', 'tainted', node.taintedAt),
    node.isCordoned &&
      (!isGone || tells('cordoned')) &&
      line(placement('cordoned'), 'warning', 'cordoned', node.cordonedAt),
    phase === 'Draining' && text('caption', say('draining'), { tone: 'warning' }),
    phase === 'Deleting' && text('caption', say('deleting'), { tone: 'warning' }),
    isGone && line(common('deleted'), 'quiet', 'node-removed', node.removedAt),
  ].filter((each) => typeof each === 'object');
}

function revisionText({ revision }: PoolNode, sheet: Sheet): Text | false {
  if (!sheet.context.fields.has('revisions') || revision === undefined) return false;
  const isNew = revision > 1 && revision === sheet.pool?.spec.revision;
  return text('caption', isBrief(sheet) ? `r${revision}` : say('revision', revision), {
    tone: isNew ? 'accent' : undefined,
    names: ['revision'],
  });
}

/** The CPU requests of all its Pods, against its allocatable. */
function requestsItem({ name, phase }: PoolNode, sheet: Sheet): Item | false {
  const { fields, observer } = sheet.context;
  const cpu = fields.has('requests') && phase !== 'Creating' && observer.machineViewOf(name)?.cpu;
  if (!cpu || cpu.allocatable === 0) return false;
  const cpus = (millicores: number): string => String(Math.round(millicores / 100) / 10);
  const share = cpu.requested / cpu.allocatable;
  const { detail } = sheet.density;
  const tone = share > 0.75 ? 'warning' : 'node';
  const phrase =
    detail === 'full'
      ? say('cpuRequested', cpus(cpu.requested), cpus(cpu.allocatable))
      : say('shareRequested', Math.round(share * 100));
  return row(
    [
      !isBrief(sheet) && { type: 'meter', share, width: detail === 'full' ? 56 : 36, tone },
      text('caption', phrase),
    ],
    { names: ['requests', 'allocatable', 'Allocatable'] },
  );
}

/** The CPU that its containers use, against its allocatable. */
function usageItem({ name }: PoolNode, sheet: Sheet): Item | false {
  const used = sheet.usage.get(name);
  const allocatable = sheet.context.observer.machineViewOf(name)?.cpu?.allocatable;
  if (used === undefined || !allocatable) return false;
  const share = Math.min(1, used / allocatable);
  const width = sheet.density.detail === 'full' ? 56 : 36;
  return row([
    !isBrief(sheet) && { type: 'meter', share, width, tone: share > 0.75 ? 'warning' : 'node' },
    text('caption', say('shareUsed', Math.round(share * 100))),
  ]);
}

function verdictItem(node: PoolNode, sheet: Sheet): Item | false {
  const { context, moments } = sheet;
  const { report, unneededAt, phase } = node;
  if (!context.fields.has('verdicts')) return false;
  const signs = { tone: 'accent', ...moments.signs('unneeded', unneededAt, node) } as const;
  if (report === undefined || phase !== 'Running') return false;
  const { verdict, until, pod = '' } = report;
  if (verdict === 'Unneeded' || verdict === 'Removing') {
    const due = verdict === 'Unneeded' && !isBrief(sheet) ? parseTime(until ?? '') : undefined;
    const { now, epoch } = context.world;
    const phrase = due
      ? say('removedIn', secondsBetween(now, due - epoch))
      : say('nodeVerdict', verdict);
    return text('caption', phrase, signs);
  }
  const isUsual = verdict === 'HighUtilization' || verdict === 'AtMinimum';
  // The pool's card says what holds for all nodes.
  if (verdict === 'AutoscalingOff' || verdict === 'Replacing') return false;
  if (isUsual ? isBrief(sheet) : context.hidesCauses) return false;
  const phrase = say('nodeVerdict', verdict);
  if (isUsual) return text('caption', phrase);
  const owner = pod
    .replace(/^.*\//, '')
    .replace(/(-[b-df-hj-np-tv-z2-9]{8,10})?-[b-df-hj-np-tv-z2-9]{5}$/, '');
  const lines = [
    text('caption', phrase, { tone: 'warning' }),
    owner !== '' && !isBrief(sheet) && text('value', shorten(owner), { tone: 'warning' }),
  ];
  return column(lines, { gap: 0 });
}

export function nodeFrame(node: PoolNode, items: Items, { moments }: Sheet): Group {
  const { name, phase, state, requestedAt, removedAt } = node;
  const tone = { Creating: 'waiting', Draining: 'warning', Deleting: 'warning' } as const;
  return box('machine', items, {
    id: nodeId(name),
    key: state && nodeId(name),
    names: [name, 'node'],
    tone: phase === 'Running' || phase === 'Gone' ? state?.fault && 'failed' : tone[phase],
    ...moments.signs('node-requested', requestedAt, node),
    removedIn: moments.badge('node-removed', node) ?? moments.at(removedAt),
    padding: [10, 4],
    verticalAlign: 'start',
    gap: 3,
  });
}

export function nodeBox(node: PoolNode, sheet: Sheet): Group {
  const { detail, podColumns, isAcross } = sheet.density;
  const name = [text('name', node.name), revisionText(node, sheet)];
  const states = stateTexts(node, sheet);
  const pods = podsOnNode(node, sheet).filter(Boolean);
  // A number on a Pod's corner must not cover the line above it.
  const padding = [0, pods.some((each) => each && each.badge) ? 4 : 1] as const;
  const podGrid =
    pods.length > 0 && grid(podColumns, pods, { gap: [10, 5], padding, keepsSize: true });
  const [requests, verdict] = [requestsItem(node, sheet), verdictItem(node, sheet)];
  const usage = usageItem(node, sheet);
  const stateColumns = detail === 'narrow' || isAcross ? 1 : 3;
  const isInHead = stateColumns > 1 && states.length + name.filter(Boolean).length <= 3;
  const head = row([...name, ...(isInHead ? states : [])], { gap: 8, minHeight: 22 });
  const below = !isInHead && states.length > 0 && grid(stateColumns, states, { gap: [8, 1] });
  if (detail === 'full' || detail === 'narrow')
    return nodeFrame(node, [head, below, podGrid, requests, usage, verdict], sheet);
  const isSharing = states.length === 0 || pods.length === 0;
  return nodeFrame(
    node,
    [
      isSharing ? row([head, requests], { gap: 10 }) : head,
      below,
      podGrid && row([podGrid, !isSharing && requests], { gap: 10 }),
      usage,
      verdict,
    ],
    sheet,
  );
}
