/** Draws a node of the pool: its state, its Pods, and what the autoscaler thinks of it. */
import { parseTime } from '../../../../kernel/calendar.ts';
import {
  briefText,
  column,
  foldable,
  type Items,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Item, Text, Tone } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { type NodeCardOptions, nodeCard } from '../../cards.ts';
import { shorten } from '../../object-items.ts';
import { backAt, notReadyAt } from './moments.ts';
import type { PoolNode } from './node-facts.ts';
import { podsOnNode } from './pod-boxes.ts';
import { secondsBetween, type Sheet } from './sheet.ts';

export const nodeId = (name: string): string => `machine/${name}`;

/** Returns the words for all that is unusual about a node, in the order in which it can happen. */
export function stateTexts(node: PoolNode, sheet: Sheet): Text[] {
  const { moments, context } = sheet;
  const { phase, state, requestedAt, readyAt, offSince } = node;
  const timed = (plain: Text, withTime: Text['text'] | false): Text =>
    withTime && context.fields.has('times')
      ? foldable('medium', { ...plain, text: withTime }, plain)
      : plain;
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
        ? timed(
            line('Ready', 'ready', 'node-ready', readyAt),
            say('readyAfter', secondsBetween(requestedAt ?? 0, readyAt)),
          )
        : !isGone && foldable('medium', line(say('requested'), 'accent', 'node-ready', readyAt))),
    fault &&
      timed(
        line(placement(fault), 'failed', 'failed', state?.failedAt),
        !!offSince && say('offFor', secondsBetween(offSince, context.world.now)),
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
      (tells('unneeded') || (isGone && node.unneededAt !== undefined)) &&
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
  return briefText('caption', say('revision', revision), `r${revision}`, {
    priority: 'medium',
    tone: isNew ? 'accent' : undefined,
    names: ['revision'],
  });
}

const meter = (share: number): Item =>
  foldable('medium', { type: 'meter', share, width: 48, tone: share > 0.75 ? 'warning' : 'node' });

/** The CPU requests of all its Pods, against its allocatable. */
function requestsItem({ name, phase }: PoolNode, sheet: Sheet): Item | false {
  const { fields, observer } = sheet.context;
  const cpu = fields.has('requests') && phase !== 'Creating' && observer.machineViewOf(name)?.cpu;
  if (!cpu || cpu.allocatable === 0) return false;
  const cpus = (millicores: number): string => String(Math.round(millicores / 100) / 10);
  const share = cpu.requested / cpu.allocatable;
  const requested = say('cpuRequested', cpus(cpu.requested), cpus(cpu.allocatable));
  const phrase = briefText('caption', requested, say('shareRequested', Math.round(share * 100)));
  return row([meter(share), phrase], { names: ['requests', 'allocatable', 'Allocatable'] });
}

/** The CPU that its containers use, against its allocatable. */
function usageItem({ name }: PoolNode, sheet: Sheet): Item | false {
  const used = sheet.usage.get(name);
  const allocatable = sheet.context.observer.machineViewOf(name)?.cpu?.allocatable;
  if (used === undefined || !allocatable) return false;
  const share = Math.min(1, used / allocatable);
  return row([meter(share), text('caption', say('shareUsed', Math.round(share * 100)))]);
}

function verdictItem(node: PoolNode, sheet: Sheet): Item | false {
  const { context, moments } = sheet;
  const { report, unneededAt, phase } = node;
  if (!context.fields.has('verdicts')) return false;
  const signs = { tone: 'accent', ...moments.signs('unneeded', unneededAt, node) } as const;
  if (report === undefined || phase !== 'Running') return false;
  const { verdict, until, pod = '' } = report;
  if (verdict === 'Unneeded' || verdict === 'Removing') {
    const due = verdict === 'Unneeded' ? parseTime(until ?? '') : undefined;
    const { now, epoch } = context.world;
    const phrase = say('nodeVerdict', verdict);
    const countdown = due ? say('removedIn', secondsBetween(now, due - epoch)) : phrase;
    return briefText('caption', countdown, phrase, { ...signs, priority: 'medium' });
  }
  const isUsual = verdict === 'HighUtilization' || verdict === 'AtMinimum';
  // The pool's card says what holds for all nodes.
  if (verdict === 'AutoscalingOff' || verdict === 'Replacing') return false;
  if (!isUsual && context.hidesCauses) return false;
  const phrase = say('nodeVerdict', verdict);
  if (isUsual) return text('caption', phrase, { priority: 'medium' });
  const owner = pod
    .replace(/^.*\//, '')
    .replace(/(-[b-df-hj-np-tv-z2-9]{8,10})?-[b-df-hj-np-tv-z2-9]{5}$/, '');
  const lines = [
    text('caption', phrase, { tone: 'warning' }),
    owner !== '' && text('value', shorten(owner), { tone: 'warning', priority: 'medium' }),
  ];
  return column(lines, { gap: 0 });
}

export function nodeFrame(
  node: PoolNode,
  rows: Items,
  { moments }: Sheet,
  options?: NodeCardOptions,
): Group {
  const { name, phase, state, requestedAt, removedAt } = node;
  const tone = { Creating: 'waiting', Draining: 'warning', Deleting: 'warning' } as const;
  return nodeCard(name, rows, {
    role: false,
    key: state && nodeId(name),
    names: [name, 'node'],
    tone: phase === 'Running' || phase === 'Gone' ? state?.fault && 'failed' : tone[phase],
    ...moments.signs('node-requested', requestedAt, node),
    removedIn: moments.badge('node-removed', node) ?? moments.at(removedAt),
    padding: 'slim',
    verticalAlign: 'start',
    ...options,
  });
}

export function nodeBox(node: PoolNode, sheet: Sheet): Group {
  const states = stateTexts(node, sheet);
  // Above a disk, narrow nodes keep its arrows straight.
  const isNarrow = sheet.disks.some(({ zone }) => zone === node.zone);
  const isBeside = states.length <= (isNarrow ? 0 : 1);
  const load = [podsOnNode(node, sheet), requestsItem(node, sheet), usageItem(node, sheet)];
  const rows = [
    !isBeside && (isNarrow ? column : row)(states, { wraps: 'rows' }),
    load.some(Boolean) && column(load, { wraps: 'rows' }),
    verdictItem(node, sheet),
  ];
  const beside = [revisionText(node, sheet), ...(isBeside ? states : [])];
  return nodeFrame(node, rows, sheet, { beside });
}
