/** Draws the scheduler's latest decision about a Pod: each node's verdict, requests and scores. */
import { amountOf, podRequests } from '../../api/kinds/pod/queries.ts';
import type { Pod } from '../../api/types.gen.ts';
import { column, row, text } from '../../lib/picture/items.ts';
import { list, moreText, sampleOf } from '../../lib/picture/list.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import type { Group, Item } from '../../lib/picture/picture.ts';
import { type PlainWord, say } from '../../lib/picture/words/diagrams.ts';
import type { DecisionFacts, Observer } from '../observer/observer.ts';
import { nodeCard, podCard } from '../pictures/cards.ts';
import { measureContainers } from '../usage/usage.ts';
import { type DiagramContext, type DiagramForm, type DiagramSubject, podsOf } from './builder.ts';
import { ageText, cut, line, verdict } from './items.ts';

const resources = ['cpu', 'memory'] as const;
type Resource = (typeof resources)[number];

/** With more nodes, it draws some of each verdict, and counts the verdicts. */
const maxNodes = 6;

const reasonWords: readonly (readonly [RegExp, PlainWord])[] = [
  [/^Insufficient cpu/, 'lacksCpu'],
  [/^Insufficient memory/, 'lacksMemory'],
  [/^Too many pods/, 'tooManyPods'],
  [/untolerated taint/, 'taint'],
  [/were unschedulable/, 'cordoned'],
  [/node affinity\/selector/, 'labels'],
  [/free ports/, 'hostPort'],
  [/anti-affinity/, 'antiAffinity'],
  [/pod affinity/, 'affinity'],
  [/topology spread/, 'spread'],
  [/unbound immediate/, 'unboundClaim'],
  [/PersistentVolume's node affinity/, 'volumeElsewhere'],
  [/volumes to bind/, 'nothingToBind'],
];

export const scheduling: DiagramForm = {
  appliesTo: (subject, { observer }) =>
    subject.kind === 'Pod'
      ? decidedPods(subject, observer).length > 0
      : decidedPods(subject, observer).some(isUnscheduled),

  isFirstFor: (subject, { observer }) => decidedPods(subject, observer).some(isUnscheduled),

  async draw(context) {
    const { subject, observer, world } = context;
    const decisionOf = (pod: Pod) => observer.decisionOf(pod) as DecisionFacts;
    const pods = decidedPods(subject, observer);
    const latest = pods.toSorted((a, b) => decisionOf(a).at - decisionOf(b).at).at(-1);
    const pod = (subject && pods.find(isUnscheduled)) ?? latest;
    if (pod === undefined) return undefined;
    const decision = decisionOf(pod);
    const { names, totals, reasons } = decision.table.evaluated;
    const rejections = [...new Set(reasons.flat())];
    const reasonsOf = (index: number) => reasons[index - decision.table.feasible] ?? [];
    const sortOf = (index: number): number =>
      names[index] === decision.node ? 0 : 2 + rejections.indexOf(reasonsOf(index)[0] ?? '');
    const byScore = [...names.keys()].sort((a, b) => (totals[b] ?? 0) - (totals[a] ?? 0));
    const shown = sampleOf(byScore, maxNodes, sortOf);
    const cards = await Promise.all(
      shown.map((index) => verdictCard(pod, decision, index, reasonsOf(index), context)),
    );
    const counts = [undefined, ...rejections].map((reason) => {
      const count = reason
        ? reasons.filter((each) => each.includes(reason)).length
        : decision.table.feasible;
      return row([
        reason ? rejection(reason) : verdict(true, say('passed')),
        text('name', `×${count}`),
      ]);
    });
    const { cpu = 0, memory = 0 } = podRequests(pod);
    const requests =
      cpu + memory === 0
        ? say('noRequests')
        : say('requests', format('cpu', cpu), format('memory', memory));
    const beside = [text('caption', requests), ageText(world.now - decision.at)];
    return {
      root: column([
        podCard(pod, context, [], { beside, state: false, keepsSize: true, padding: 'slim' }),
        shown.length < names.length && row(counts, { wraps: 'rows', gap: 'wide' }),
        list(cards, (card) => card, { fewest: 2, after: [moreText(names.length - shown.length)] }),
        text('caption', say('sums'), { priority: 'low' }),
      ]),
      notes: [outcomeOf(pod, decision)],
    };
  },
};

/** @param index the node's place in the decision's table. */
async function verdictCard(
  pod: Pod,
  { node: chosen, table }: DecisionFacts,
  index: number,
  reasons: readonly string[],
  { observer, world }: DiagramContext,
): Promise<Group> {
  const { names, totals, requested } = table.evaluated;
  const name = names[index] ?? '';
  const machine =
    [...observer.machines.keys()].find((each) => observer.nodeOn(each)?.metadata.name === name) ??
    name;
  const sums = resources.map((resource, offset) => {
    const [before, own] = [requested[2 * index + offset] ?? 0, podRequests(pod)[resource] ?? 0];
    const limit = amountOf(
      resource,
      observer.nodeOn(machine)?.status?.allocatable?.[resource] ?? '0',
    );
    const isShort = reasons.includes(`Insufficient ${resource}`);
    const sum = `${format(resource, before)} + ${format(resource, own)} ${before + own > limit ? '>' : '≤'} ${format(resource, limit)}`;
    const tone = isShort ? 'failed' : undefined;
    const share = Math.min(1, (before + own) / Math.max(1, limit));
    const meter: Item = { type: 'meter', share, width: 150, tone, priority: 'low' };
    return column([line([text('caption', say(resource)), text('value', sum, { tone })]), meter], {
      priority: isShort ? undefined : own > 0 ? 'high' : 'medium',
    });
  });
  const usage = await measureContainers(world, machine);
  const used = (resource: Resource): string =>
    format(resource, usage?.reduce((sum, each) => sum + each[resource], 0) ?? 0);
  // Only the plugins whose scores differ decide.
  const scores = Object.entries(table.nodes.find(({ node }) => node === name)?.scores ?? {})
    .filter(([plugin, score]) => table.nodes.some((other) => other.scores[plugin] !== score))
    .map(([plugin, score]) =>
      text('caption', `${plugin.replace('NodeResourcesBalanced', 'Balanced')} ${score}`, {
        priority: 'medium',
      }),
    );
  const total = totals[index];
  return nodeCard(
    machine,
    [
      ...reasons.map(rejection),
      reasons.length === 0 &&
        row([
          verdict(true, say(name === chosen ? 'chosen' : 'passed')),
          total !== undefined && text('title', say('score', total)),
        ]),
      ...(total === undefined ? [] : scores),
      ...sums,
      usage && text('caption', say('used', used('cpu'), used('memory')), { priority: 'medium' }),
    ],
    { tone: name === chosen ? 'accent' : undefined, verticalAlign: 'start' },
  );
}

function rejection(reason: string): Group {
  const word = reasonWords.find(([pattern]) => pattern.test(reason))?.[1];
  const key = /taint \{(?:[^:]*\/)?([^:]*)/.exec(reason)?.[1];
  return column([
    verdict(false, word ? say(word) : reason),
    key !== undefined && cut('value', key, 24),
  ]);
}

/** Returns what the scores do not show: that there were none, or that the choice was random. */
function outcomeOf({ status }: Pod, { node, table }: DecisionFacts): Phrase {
  const [best, next] = [...table.evaluated.totals].sort((a, b) => b - a);
  if (node === '')
    return status?.nominatedNodeName ? say('nominated', status.nominatedNodeName) : say('noNode');
  if (best === undefined) return say('onlyNode', node);
  return best === next ? say('tie') : '';
}

/** Formats an amount as a manifest would: `500m`, `64Mi`, `3.7Gi`. */
function format(resource: Resource, amount: number): string {
  if (amount === 0) return '0';
  if (resource === 'cpu') return `${Math.round(amount)}m`;
  const mebibytes = amount / 2 ** 20;
  return mebibytes < 1024
    ? `${Math.round(mebibytes)}Mi`
    : `${Math.round(mebibytes / 102.4) / 10}Gi`;
}

const isUnscheduled = ({ spec }: Pod): boolean => !spec.nodeName;

/** Returns the Pods of a subject, or else the user's Pods, about which the scheduler has decided. */
function decidedPods(subject: DiagramSubject | undefined, observer: Observer): Pod[] {
  const pods =
    subject === undefined
      ? [...observer.cluster.of<Pod>('Pod').values()].filter(
          ({ metadata }) => !/^(kube-|local-path|ingress-nginx)/.test(metadata.namespace ?? ''),
        )
      : podsOf(subject.object, observer);
  return pods.filter((pod) => observer.decisionOf(pod) !== undefined);
}
