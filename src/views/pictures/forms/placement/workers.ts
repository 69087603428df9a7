/** The workers side by side, below what the control plane believes about them, and above a Service. */
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { isNodeUnknown } from '../../../observer/machine-view.ts';
import { heading, partOf, shorten } from '../../object-items.ts';
import { budgetItem } from './budget.ts';
import type { Facts, ServiceFacts } from './facts.ts';
import {
  type Density,
  isNamed,
  moreText,
  paddingOf,
  podsOn,
  shownNodes,
  shownPods,
} from './folding.ts';
import type { NodeFacts } from './node-facts.ts';
import { faultText, markItems, nodeBox, nodeId, nodeName, statusItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';
import { podItem, unplacedItem } from './pod-items.ts';
import { sharedToleration } from './toleration.ts';
import { versionItems } from './version-items.ts';

const densities: readonly Density[] = [
  { maxNodes: 4, maxPods: 6, podColumns: 2, detail: 'full' },
  { maxNodes: 4, maxPods: 6, podColumns: 3, detail: 'full' },
  { maxNodes: 4, maxPods: 4, podColumns: 4, detail: 'tight' },
  { maxNodes: 3, maxPods: 6, podColumns: 2, detail: 'tight' },
  { maxNodes: 3, maxPods: 6, podColumns: 1, detail: 'tight' },
  { maxNodes: 3, maxPods: 6, podColumns: 1, detail: 'least' },
  { maxNodes: 2, maxPods: 2, podColumns: 1, detail: 'least' },
  { maxNodes: 2, maxPods: 1, podColumns: 1, detail: 'least' },
  { maxNodes: 1, maxPods: 2, podColumns: 1, detail: 'least' },
];

/** The same for a node and its entry in the control plane, so that one is above the other. */
const widths = { full: 340, tight: 250, least: 180 } as const;

export const arrangeWorkers = (facts: Facts): Arrangement[] =>
  densities.map((density) => arrange(facts, density));

function arrange(facts: Facts, density: Density): Arrangement {
  const { context, service } = facts;
  const hasWorkers = facts.nodes.some(({ isControlPlane }) => !isControlPlane);
  const hasReports = context.path === 'reports';
  const all = facts.nodes.filter(
    (node) =>
      !node.isControlPlane ||
      !hasWorkers ||
      isNamed(node, facts) ||
      podsOn(node.name, facts).length > 0,
  );
  const nodes = shownNodes(all, facts, density);
  const hasScheduler = context.fields.has('scheduler') && !hasReports;
  const replacement =
    density.detail === 'least' || hasScheduler ? undefined : replacementLink(nodes, facts, density);
  const gap = density.detail === 'full' ? (replacement ? 100 : 20) : replacement ? 24 : 8;
  const layers = column(
    [
      hasReports && controlPlane(nodes, facts, density),
      hasScheduler &&
        box('card', [text('title', say('scheduler'))], { id: 'scheduler', names: ['scheduler'] }),
      row(
        nodes.map((node) => worker(node, facts, density, replacement)),
        { gap },
      ),
      service && serviceBox(service, facts),
    ],
    { gap: { full: service ? 36 : 52, tight: 32, least: 27 }[density.detail] },
  );
  const rest = [
    unplacedItem(facts, density),
    all.length > nodes.length && text('caption', say('moreNodes', all.length - nodes.length)),
  ];
  return {
    root: column(
      [
        context.fields.has('budget') && budgetItem(context, density),
        layers,
        rest.some(Boolean) && row(rest, { gap: 20 }),
      ],
      { gap: 6 },
    ),
    links: [
      ...nodes.flatMap((node) => [
        ...(hasReports && node.node ? [reportLink(node, facts, density)] : []),
        ...(hasScheduler ? schedulerLinks(node, facts) : []),
        ...(service ? serviceLinks(node, service, facts, density) : []),
      ]),
      ...(replacement ? [replacement] : []),
    ],
  };
}

const isReplaced = ({ deletedAt, owner }: PlacedPod): boolean =>
  deletedAt !== undefined && owner !== undefined;
const isReplacing = ({ isReplacement, deletedAt }: PlacedPod): boolean =>
  isReplacement && deletedAt === undefined;

/** Returns the arrow from one node's old Pods to their replacements, if all of these are on its neighbour. */
function replacementLink(
  nodes: readonly NodeFacts[],
  { pods }: Facts,
  { detail }: Density,
): Link | undefined {
  const [from = -1, to = -1] = [isReplaced, isReplacing].map((test) => {
    const machines = new Set(pods.filter(test).map(({ machine }) => machine));
    return machines.size === 1 ? nodes.findIndex(({ name }) => machines.has(name)) : -1;
  });
  if (from < 0 || to < 0 || Math.abs(from - to) !== 1) return undefined;
  return {
    from: `changed/${nodes[from]?.name}`,
    to: `changed/${nodes[to]?.name}`,
    axis: 'x',
    style: 'dashed',
    tone: 'accent',
    addedIn: 'replaced',
    label: detail === 'full' ? text('caption', say('replacedBy'), { tone: 'accent' }) : undefined,
  };
}

function worker(
  node: NodeFacts,
  facts: Facts,
  density: Density,
  replacement: Link | undefined,
): Group {
  const { path, fields } = facts.context;
  const pods = podsOn(node.name, facts);
  const shown = shownPods(pods, facts, density.maxPods);
  const isLeast = density.detail === 'least';
  const fault = faultText(node);
  const hasStatus = path !== 'reports' && fields.has('status');
  const changed = replacement ? shown.filter((each) => isReplaced(each) || isReplacing(each)) : [];
  const others = shown.filter((each) => !changed.includes(each));
  const notes = [
    moreText(pods.length - shown.length),
    changed.length === 0 &&
      pods.every(({ isGone }) => isGone) &&
      text('title', say(facts.usedMachines.has(node.name) ? 'otherPods' : 'noPods'), {
        tone: 'quiet',
        addedIn: pods.length > 0 ? 'removed' : undefined,
      }),
  ];
  return nodeBox(
    node,
    [
      row(
        [
          isLeast && fault ? text('name', shorten(node.name, 18)) : nodeName(node),
          fault ?? (hasStatus && statusItem(node)),
        ],
        { gap: 10, minHeight: 22 },
      ),
      fault && hasStatus && !(node.fault && node.isReady) && statusItem(node),
      ...versionItems(node, facts.context),
      ...(path === 'reports' ? [] : markItems(node, facts, density)),
      column(
        [
          others.length > 0 &&
            grid(
              density.podColumns,
              others.map((each) => podItem(each, node, facts, density)),
              { gap: isLeast ? [10, 4] : 9, keepsSize: true },
            ),
          ...notes,
        ],
        { grows: true },
      ),
      changed.length > 0 &&
        grid(
          density.podColumns,
          changed.map((each) => ({ ...podItem(each, node, facts, density), grows: true })),
          { id: `changed/${node.name}`, gap: 9 },
        ),
      sharedToleration(node, facts, density),
    ],
    density,
    { minWidth: widths[density.detail] - (replacement ? 50 : 0), grows: true },
  );
}

function controlPlane(nodes: readonly NodeFacts[], facts: Facts, density: Density): Group {
  const machines = facts.nodes.filter(({ isControlPlane }) => isControlPlane);
  const [first] = machines;
  const isDown = machines.length > 0 && machines.every(({ fault }) => fault);
  const isLeast = density.detail === 'least';
  const entries = nodes.map((node) =>
    box(
      'card',
      [
        row(
          [
            !(isLeast && node.readinessChangedAt) && text('value', shorten(node.name, 18)),
            statusItem(node),
          ],
          { gap: 10, minHeight: 22 },
        ),
        !isDown && waitItem(node, facts, density),
        ...markItems(node, facts, density),
      ],
      {
        id: `entry/${node.name}`,
        key: node.node?.metadata.uid,
        names: [node.name],
        grows: true,
        gap: 1,
        padding: [8, isLeast ? 2 : 5],
        minWidth: widths[density.detail] - 10,
      },
    ),
  );
  return box(
    'area',
    [
      row([
        text('title', say('controlPlaneSees')),
        first && (isDown || machines.length === 1) && faultText(first),
      ]),
      row(entries, { gap: 8 }),
    ],
    {
      id: 'control-plane',
      key: first && nodeId(first),
      names: ['control-plane'],
      tone: isDown ? 'failed' : undefined,
      gap: isLeast ? 2 : 5,
      padding: paddingOf(density) ?? [10, 7],
    },
  );
}

/** The time for which the control plane waits for a report. */
function waitItem(node: NodeFacts, { context, graceMs }: Facts, { detail }: Density): Item | false {
  const { reportedAt, silentAt, isReady, readinessChangedAt } = node;
  if (reportedAt === undefined || silentAt === undefined) return false;
  if (!isReady)
    return (
      readinessChangedAt !== undefined &&
      isNodeUnknown(node.node) &&
      text('caption', say('waited', graceMs / 1000), { tone: 'accent', addedIn: 'not-ready' })
    );
  return row([
    text('caption', say('waits', graceMs / 1000), { tone: 'warning' }),
    {
      type: 'meter',
      share: (context.world.now - reportedAt) / graceMs,
      width: detail === 'least' ? 60 : 120,
      tone: 'warning',
    },
  ]);
}

function reportLink(node: NodeFacts, { context }: Facts, { detail }: Density): Link {
  const { fault, silentAt, reportedAt = 0, back } = node;
  const ends = { from: nodeId(node), to: 'control-plane', axis: 'y' } as const;
  if (!fault && silentAt === undefined) {
    const label =
      detail === 'least' ? say('reports') : say('reportsEvery', node.reportIntervalMs / 1000);
    return {
      ...ends,
      style: 'path',
      tone: 'ready',
      label: text('caption', label),
      addedIn: back && 'back',
    };
  }
  const seconds = Math.floor((context.world.now - reportedAt) / 1000);
  const moment = silentAt !== undefined && silentAt >= context.changes.start ? 'silent' : undefined;
  const label = detail === 'least' ? say('noReports') : say('noReportFor', seconds);
  return {
    ...ends,
    style: 'dashed',
    tone: 'failed',
    isBroken: true,
    badge: moment,
    addedIn: moment,
    label: text('caption', label, { tone: 'failed' }),
  };
}

function schedulerLinks(node: NodeFacts, facts: Facts): Link[] {
  const placed = podsOn(node.name, facts).filter(
    ({ scheduledAt, isGone }) => scheduledAt && !isGone,
  );
  const word = placed.every(({ isReplacement }) => isReplacement) ? 'replacements' : 'newPods';
  const ends = { from: 'scheduler', to: nodeId(node), axis: 'y' } as const;
  if (placed.length > 0)
    return [
      {
        ...ends,
        style: 'path',
        badge: 'scheduled',
        addedIn: 'scheduled',
        label: text('caption', say(word, placed.length), { tone: 'accent' }),
      },
    ];
  return node.isReady && !node.node?.spec?.unschedulable ? [{ ...ends, style: 'possible' }] : [];
}

function serviceBox({ object, nodes, countBefore }: ServiceFacts, { context }: Facts): Group {
  const count =
    countBefore === nodes.length
      ? text('name', String(countBefore))
      : row([
          text('name', String(countBefore), { removedIn: 'endpoints' }),
          text('name', `→ ${nodes.length}`, { tone: 'accent', addedIn: 'endpoints' }),
        ]);
  return row(
    [
      heading(object),
      row([count, text('caption', say('endpoints'), { badge: 'endpoints' })], {
        names: ['endpoint', 'Endpoints'],
      }),
    ],
    { ...partOf(object, context), frame: 'virtual', tone: 'network', gap: 24, padding: [16, 4] },
  );
}

function serviceLinks(
  node: NodeFacts,
  { object, nodes, droppedAt }: ServiceFacts,
  { context }: Facts,
  { detail }: Density,
): Link[] {
  const name = node.node?.metadata.name ?? '';
  const ends = { from: partOf(object, context).id, to: nodeId(node), axis: 'y' } as const;
  const count = nodes.filter((each) => each === name).length;
  if (count > 0) {
    const tone = node.fault ? 'failed' : 'network';
    const word = node.fault ? 'requestsFail' : count === nodes.length ? 'allRequests' : 'requests';
    const label = text('caption', say(word), { tone });
    return [{ ...ends, style: 'path', tone, isBroken: node.fault !== undefined, label }];
  }
  // The time for which the Service still used the failed node.
  const seconds = Math.round(((droppedAt.get(name) ?? 0) - (node.failedAt ?? Infinity)) / 1000);
  if (seconds <= 0) return [];
  const phrase = say(detail === 'least' ? 'failedFor' : 'requestsFailedFor', seconds);
  const label = text('caption', phrase, { tone: 'failed' });
  return [{ ...ends, style: 'dashed', tone: 'failed', isBroken: true, addedIn: 'failed', label }];
}
