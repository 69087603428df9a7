/** The workers side by side, below what the control plane believes about them, and above a Service. */
import {
  box,
  briefText,
  changedValue,
  column,
  foldable,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { isNodeUnknown } from '../../../observer/machine-view.ts';
import { serviceCard } from '../../cards.ts';
import { partOf, shorten } from '../../object-items.ts';
import { budgetItem } from './budget.ts';
import type { Facts, ServiceFacts } from './facts.ts';
import { nodeList, podList, podsOn, workersOf } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';
import { during, faultText, markItems, nodeId, nodeItem, statusItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';
import { podItem, unplacedItem } from './pod-items.ts';
import { versionItems } from './version-items.ts';

/** The same for a node and its entry in the control plane, so that one is above the other. */
const minWidth = 300;

export function arrangeWorkers(facts: Facts): Group {
  const { context, service } = facts;
  const nodes = workersOf(facts);
  const hasReports = context.path === 'reports';
  const hasScheduler = context.fields.has('scheduler') && !hasReports;
  const replacement = hasScheduler ? undefined : replacementLink(nodes, facts);
  const draw = (node: NodeFacts): Group => ({
    ...worker(node, facts, replacement !== undefined),
    links: [
      hasReports && node.node && reportLink(node, facts),
      hasScheduler && schedulerLink(node, facts),
      service && serviceLink(node, service, facts),
    ].filter((link) => typeof link === 'object'),
  });
  const listWith = (gap: Group['gap']): Group =>
    nodeList(nodes, facts, draw, {
      gap,
      links: replacement && [replacement],
      // An arrow from above or below would cross a second row.
      wraps: hasReports || hasScheduler || service || replacement ? undefined : 'rows',
    });
  const layers = [
    hasReports && controlPlane(nodes, facts),
    hasScheduler &&
      box('card', [text('title', say('scheduler'))], { id: 'scheduler', names: ['scheduler'] }),
    replacement ? foldable('spacing', listWith(100), listWith('links')) : listWith('wide'),
    service && serviceItem(service, facts),
  ];
  return column([
    context.fields.has('budget') && budgetItem(context),
    column(layers, { gap: 'links' }),
    unplacedItem(facts),
  ]);
}

const isReplaced = ({ deletedAt, owner }: PlacedPod): boolean =>
  deletedAt !== undefined && owner !== undefined;
const isReplacing = ({ isReplacement, deletedAt }: PlacedPod): boolean =>
  isReplacement && deletedAt === undefined;

/** Returns the arrow from one node's old Pods to their replacements, if all of these are on its neighbour. */
function replacementLink(nodes: readonly NodeFacts[], { pods }: Facts): Link | undefined {
  const [from = -1, to = -1] = [isReplaced, isReplacing].map((test) => {
    const machines = new Set(pods.filter(test).map(({ machine }) => machine));
    return machines.size === 1 ? nodes.findIndex(({ name }) => machines.has(name)) : -1;
  });
  if (from < 0 || to < 0 || Math.abs(from - to) !== 1 || nodes.length > 3) return undefined;
  return {
    from: `changed/${nodes[from]?.name}`,
    to: `changed/${nodes[to]?.name}`,
    axis: 'x',
    style: 'dashed',
    tone: 'accent',
    addedIn: 'replaced',
    label: text('caption', say('replacedBy'), { tone: 'accent', priority: 'spacing' }),
  };
}

function worker(node: NodeFacts, facts: Facts, hasReplacement: boolean): Group {
  const { path, fields } = facts.context;
  const pods = podsOn(node.name, facts);
  const fault = faultText(node);
  const hasStatus = path !== 'reports' && fields.has('status');
  const isChanged = (pod: PlacedPod): boolean =>
    hasReplacement && (isReplaced(pod) || isReplacing(pod));
  const [changed, others] = [pods.filter(isChanged), pods.filter((pod) => !isChanged(pod))];
  const draw = (each: PlacedPod): Group => podItem(each, node, facts);
  const empty =
    changed.length === 0 &&
    pods.every(({ isGone }) => isGone) &&
    text('title', say(facts.usedMachines.has(node.name) ? 'otherPods' : 'noPods'), {
      tone: 'quiet',
      addedIn: pods.length > 0 ? 'removed' : undefined,
    });
  const rows = [
    fault && hasStatus && !(node.fault && node.isReady) && statusItem(node),
    ...versionItems(node, facts.context),
    ...(path === 'reports' ? [] : markItems(node, facts)),
    column([podList(others, facts, draw, { columns: 2 }), empty], { grows: true }),
    podList(changed, facts, (each) => ({ ...draw(each), grows: true }), {
      id: `changed/${node.name}`,
      columns: 2,
      keepsSize: false,
    }),
  ];
  const beside = [fault ?? (hasStatus && statusItem(node))];
  return nodeItem(node, rows, {
    beside,
    minWidth: minWidth - (hasReplacement ? 50 : 0),
    grows: true,
  });
}

function controlPlane(nodes: readonly NodeFacts[], facts: Facts): Group {
  const machines = facts.nodes.filter(({ isControlPlane }) => isControlPlane);
  const [first] = machines;
  const isDown = machines.length > 0 && machines.every(({ fault }) => fault);
  function entry(node: NodeFacts): Group {
    const priority = node.readinessChangedAt ? 'medium' : undefined;
    const title = row([text('value', shorten(node.name, 18), { priority }), statusItem(node)]);
    return box('card', [title, !isDown && waitItem(node, facts), ...markItems(node, facts)], {
      id: `entry/${node.name}`,
      key: node.node?.metadata.uid,
      names: [node.name],
      grows: true,
      padding: 'slim',
      minWidth,
    });
  }
  const title = row([
    text('title', say('controlPlaneSees')),
    first && (isDown || machines.length === 1) && faultText(first),
  ]);
  return box('area', [title, nodeList(nodes, facts, entry, { wraps: undefined })], {
    id: 'control-plane',
    key: first && nodeId(first),
    names: ['control-plane'],
    tone: isDown ? 'failed' : undefined,
    padding: 'slim',
  });
}

/** The time for which the control plane waits for a report. */
function waitItem(node: NodeFacts, { context, graceMs }: Facts): Item | false {
  const { reportedAt, silentAt, isReady, readinessChangedAt } = node;
  if (reportedAt === undefined || silentAt === undefined) return false;
  if (!isReady)
    return (
      readinessChangedAt !== undefined &&
      isNodeUnknown(node.node) &&
      text('caption', say('waited', graceMs / 1000), { tone: 'accent', addedIn: 'not-ready' })
    );
  const share = (context.world.now - reportedAt) / graceMs;
  return row([
    text('caption', say('waits', graceMs / 1000), { tone: 'warning' }),
    { type: 'meter', share, width: 90, tone: 'warning', priority: 'high' },
  ]);
}

function reportLink(node: NodeFacts, { context }: Facts): Link {
  const { fault, silentAt, reportedAt = 0, back } = node;
  const ends = { from: nodeId(node), to: 'control-plane', axis: 'y' } as const;
  if (!fault && silentAt === undefined) {
    const label = briefText(
      'caption',
      say('reportsEvery', node.reportIntervalMs / 1000),
      say('reports'),
    );
    return { ...ends, style: 'path', tone: 'ready', label, addedIn: back && 'back' };
  }
  const seconds = Math.floor((context.world.now - reportedAt) / 1000);
  return {
    ...ends,
    ...during('silent', silentAt !== undefined && silentAt >= context.changes.start),
    style: 'dashed',
    tone: 'failed',
    isBroken: true,
    label: briefText('caption', say('noReportFor', seconds), say('noReports'), { tone: 'failed' }),
  };
}

function schedulerLink(node: NodeFacts, facts: Facts): Link | false {
  const placed = podsOn(node.name, facts).filter(
    ({ scheduledAt, isGone }) => scheduledAt && !isGone,
  );
  const ends = { from: 'scheduler', to: nodeId(node), axis: 'y' } as const;
  if (placed.length === 0)
    return node.isReady && !node.node?.spec?.unschedulable && { ...ends, style: 'possible' };
  const word = placed.every(({ isReplacement }) => isReplacement) ? 'replacements' : 'newPods';
  const label = text('caption', say(word, placed.length), { tone: 'accent' });
  return { ...ends, ...during('scheduled', true), style: 'path', label };
}

function serviceItem({ object, nodes, countBefore }: ServiceFacts, { context }: Facts): Group {
  const count = changedValue(text('name', String(nodes.length)), String(countBefore), 'endpoints');
  const badge = countBefore === nodes.length ? 'endpoints' : undefined;
  const endpoints = row([count, text('caption', say('endpoints'), { badge })], {
    names: ['endpoint', 'Endpoints'],
  });
  return serviceCard(object, context, [endpoints], {
    columns: 2,
    gap: 'wide',
    tone: 'network',
    padding: 'slim',
  });
}

function serviceLink(
  node: NodeFacts,
  { object, nodes, droppedAt }: ServiceFacts,
  { context }: Facts,
): Link | false {
  const name = node.node?.metadata.name ?? '';
  const ends = { from: partOf(object, context).id, to: nodeId(node), axis: 'y' } as const;
  const count = nodes.filter((each) => each === name).length;
  if (count > 0) {
    const tone = node.fault ? 'failed' : 'network';
    const word = node.fault ? 'requestsFail' : count === nodes.length ? 'allRequests' : 'requests';
    const label = text('caption', say(word), { tone });
    return { ...ends, style: 'path', tone, isBroken: node.fault !== undefined, label };
  }
  // The time for which the Service still used the failed node.
  const seconds = Math.round(((droppedAt.get(name) ?? 0) - (node.failedAt ?? Infinity)) / 1000);
  const tone = 'failed';
  const label = briefText('caption', say('requestsFailedFor', seconds), say('failedFor', seconds), {
    tone,
  });
  return (
    seconds > 0 && { ...ends, style: 'dashed', tone, isBroken: true, addedIn: 'failed', label }
  );
}
