/** Draws a Pod's rules, and how one node meets each of them. */
import type { Deployment, Node, Pod, PodAffinityTerm, Taint } from '../../../../api/types.gen.ts';
import {
  hardEffects,
  matchesRequiredAffinity,
  untoleratedTaint,
} from '../../../../k8s/client/index.ts';
import { changedValue, column, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { labelPair, shorten, shortLabel } from '../../object-items.ts';
import {
  antiAffinityOf,
  type FitFacts,
  formatAmount,
  hasRival,
  labelsOn,
  requestOf,
  requiredKeysOf,
  type Resource,
  roomOn,
} from './fit-facts.ts';
import { type Density, isNamed } from './folding.ts';
import type { NodeFacts } from './node-facts.ts';
import type { PlacedPod } from './pod-facts.ts';

export interface Check {
  readonly item: Item;
  /** Undefined if it is only a fact about the node. */
  readonly passes?: boolean | undefined;
}

const resourceFields = { cpu: 'requests', memory: 'memory' } as const;

export const resourcesOf = ({ context }: FitFacts): Resource[] =>
  (['cpu', 'memory'] as const).filter((resource) => context.fields.has(resourceFields[resource]));

const taintText = ({ key = '*', value, effect }: Partial<Taint>, { detail }: Density): string =>
  shorten(key.replace(/^.*\//, ''), 16) +
  (value ? `=${shorten(value, 12)}` : '') +
  (effect && detail !== 'least' ? `:${effect}` : '');

const termText = ({ labelSelector }: PodAffinityTerm): string =>
  shortLabel(
    [
      ...Object.entries(labelSelector?.matchLabels ?? {}).map((pair) => pair.join('=')),
      ...(labelSelector?.matchExpressions ?? []).map(({ key }) => key),
    ].join(','),
    24,
  );

/** Returns one line for each kind of rule that the Pod has. */
export function ruleItems(pod: Pod, facts: FitFacts, density: Density): Group[] {
  const { fields } = facts.context;
  const { nodeSelector = {}, affinity, tolerations = [], priority = 0 } = pod.spec;
  const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const line = (field: string, caption: Phrase, values: readonly Text[]): Group[] =>
    fields.has(field) && values.length > 0
      ? [row([text('caption', caption), ...values.slice(0, 2)], { keepsSize: true })]
      : [];
  return [
    ...line(
      'labels',
      'nodeSelector',
      Object.entries(nodeSelector).map(([key, value]) => labelPair(key, value)),
    ),
    ...line(
      'labels',
      'nodeAffinity',
      (terms?.nodeSelectorTerms ?? [])
        .flatMap(({ matchExpressions = [] }) => matchExpressions)
        .map(({ key, operator, values = [] }) =>
          text('value', shortLabel(`${key} ${operator} ${values.join(',')}`, 28)),
        ),
    ),
    ...line(
      'tolerations',
      say('toleration'),
      // Every Pod gets those for a failed node.
      tolerations
        .filter(({ key }) => !key?.startsWith('node.kubernetes.io/'))
        .map((each) => text('value', taintText(each, density), { tone: 'warning' })),
    ),
    ...line(
      'anti-affinity',
      say('notBeside'),
      antiAffinityOf(pod).map((term) => text('pair', termText(term))),
    ),
    ...resourcesOf(facts).flatMap((resource) =>
      line(resourceFields[resource], say('podRequests', resource), [
        text('name', formatAmount(requestOf(pod, resource), resource)),
      ]),
    ),
    ...line('priority', say('priority'), [text('name', String(priority))]),
  ];
}

/** Returns the `maxUnavailable` of the Pod's Deployment, which decides whether an old Pod may make room. */
export function strategyItems({ owner }: PlacedPod, { context }: FitFacts): Group[] {
  const object = context.observer.objects.get(owner?.uid ?? '');
  if (!context.fields.has('strategy') || object?.kind !== 'Deployment') return [];
  const [now, before] = [object, context.changes.before(object)].map((version) =>
    (version as Deployment | undefined)?.spec?.strategy?.rollingUpdate?.maxUnavailable?.toString(),
  );
  if (now === undefined) return [];
  const value = changedValue(text('name', now), before, 'strategy');
  return [row([text('caption', 'maxUnavailable'), value], { keepsSize: true })];
}

/** Returns a node's lines. A line about room or other Pods has no verdict on the Pod's own node. */
export function checksOn(node: NodeFacts, facts: FitFacts, density: Density): Check[] {
  const { context, focus } = facts;
  if (node.node === undefined) return [];
  const showsVerdicts = context.fields.has('verdicts') && !context.hidesCauses;
  const drawing = new NodeChecks(
    node,
    node.node,
    showsVerdicts ? focus?.pod : undefined,
    facts,
    density,
  );
  const has = (field: string): boolean => context.fields.has(field);
  const checks = [
    ...drawing.cordon(),
    ...(has('labels') ? drawing.labels() : []),
    ...(has('taints') ? drawing.taints() : []),
    ...(has('anti-affinity') ? drawing.rivals() : []),
    ...resourcesOf(facts).flatMap((resource) => drawing.room(resource)),
    ...(has('usage') ? drawing.usage() : []),
  ];
  return checks.some(({ passes }) => passes === false) ? checks : [...checks, ...drawing.refusal()];
}

function check(items: Items, passes?: boolean): Check {
  const sign =
    passes !== undefined &&
    text('focus', passes ? '✓' : '✗', { tone: passes ? 'ready' : 'failed' });
  return { item: row([...items, sign], { gap: 6, keepsSize: true }), passes };
}

class NodeChecks {
  private readonly facts: NodeFacts;
  private readonly node: Node;
  /** The Pod to check, if verdicts are drawn. */
  private readonly pod: Pod | undefined;
  private readonly waiting: Pod | undefined;
  private readonly fit: FitFacts;
  private readonly density: Density;

  constructor(facts: NodeFacts, node: Node, pod: Pod | undefined, fit: FitFacts, density: Density) {
    this.facts = facts;
    this.node = node;
    this.pod = pod;
    this.waiting = pod?.spec.nodeName ? undefined : pod;
    this.fit = fit;
    this.density = density;
  }

  cordon(): Check[] {
    if (this.node.spec?.unschedulable !== true) return [];
    const moment = this.facts.cordonedAt ? 'cordoned' : undefined;
    const part = { tone: 'warning', badge: moment, addedIn: moment } as const;
    return [check([text('title', say('cordoned'), part)], this.waiting && false)];
  }

  labels(): Check[] {
    const { focus, context } = this.fit;
    const keys = focus ? requiredKeysOf(focus.pod) : [];
    const labels = labelsOn(this.facts, keys, context)
      .toSorted((a, b) => Number(keys.includes(b.key)) - Number(keys.includes(a.key)))
      .slice(0, 2);
    const passes =
      this.pod && keys.length > 0 ? matchesRequiredAffinity(this.pod.spec, this.node) : undefined;
    const absent = keys.find((key) => labels.every((label) => label.key !== key));
    const items = labels.flatMap(({ pair, addedAt, removedAt }): Items => {
      const moment = addedAt ? 'labelled' : undefined;
      return [
        text('pair', shortLabel(pair, 22), {
          names: [pair],
          addedIn: moment,
          badge: moment,
          removedIn: removedAt ? 'unlabelled' : undefined,
        }),
        removedAt !== undefined &&
          text('caption', say('removed'), {
            tone: 'accent',
            addedIn: 'unlabelled',
            badge: 'unlabelled',
          }),
      ];
    });
    if (absent !== undefined)
      return [
        ...(items.length > 0 ? [check(items)] : []),
        check([text('caption', say('noLabel', shortLabel(absent, 18)))], passes),
      ];
    return items.length > 0 ? [check(items, passes)] : [];
  }

  taints(): Check[] {
    const { pod, density, facts, fit } = this;
    const hasOtherTaints = fit.nodes.some(
      (each) => each.taints.length > 0 && (!each.isControlPlane || isNamed(each, fit)),
    );
    if (facts.taints.length === 0)
      return hasOtherTaints ? [check([text('caption', say('noTaint'))], pod && true)] : [];
    const refusing = untoleratedTaint(facts.taints, pod?.spec.tolerations, hardEffects);
    const taint = refusing ?? (facts.taints[0] as Taint);
    const moment = facts.taintedAt ? 'tainted' : undefined;
    const part = { tone: 'warning', addedIn: moment } as const;
    const name = row(
      [
        text('title', say('taint'), part),
        text('value', taintText(taint, density), { ...part, badge: moment }),
      ],
      { names: ['taint', 'Taints', taint.key, taint.effect], keepsSize: true },
    );
    if (pod === undefined) return [{ item: name }];
    const verdict = check(
      [text('caption', say(refusing ? 'notTolerated' : 'tolerated'))],
      !refusing,
    );
    return [{ ...verdict, item: column([name, verdict.item], { gap: 0 }) }];
  }

  rivals(): Check[] {
    const { waiting, node, fit } = this;
    if (waiting === undefined) return [];
    return antiAffinityOf(waiting).map((term) => {
      const isTaken = hasRival(waiting, term, node, fit.context);
      const caption = text('caption', say(isTaken ? 'hasPodWith' : 'hasNoPodWith'));
      const pair = text('pair', termText(term));
      return check(this.density.detail === 'least' && isTaken ? [pair] : [caption, pair], !isTaken);
    });
  }

  room(resource: Resource): Check[] {
    const { requested, allocatable } = roomOn(this.node, resource, this.fit.context);
    const { pod, waiting, node, fit } = this;
    // A workload's next Pod may never come, but a single Pod shows why it is not on this node.
    const isElsewhere = !fit.focus?.owner && pod?.spec.nodeName !== node.metadata.name;
    const candidate = isElsewhere ? pod : waiting;
    const [free, wanted] = [allocatable - requested, candidate && requestOf(candidate, resource)];
    const [taken, all, left, needed] = [requested, allocatable, free, wanted ?? 0].map((amount) =>
      formatAmount(amount, resource),
    );
    const line = this.bar(say('requested'), `${taken}/${all}`, requested / allocatable, 'node');
    if (!wanted) return [line];
    const sum = `${left} ${wanted > free ? '<' : '≥'} ${needed}`;
    return [line, check([text('caption', say('free')), text('name', sum)], wanted <= free)];
  }

  usage(): Check[] {
    const used = this.fit.usage.get(this.facts.name);
    if (used === undefined) return [];
    const { allocatable } = roomOn(this.node, 'cpu', this.fit.context);
    return [this.bar(say('inUse'), formatAmount(used, 'cpu'), used / allocatable, 'ready')];
  }

  /** The scheduler's own reason, where no other line has it. */
  refusal(): Check[] {
    const { waiting, node, fit } = this;
    const table = waiting && fit.context.observer.decisionOf(waiting)?.table;
    const rejected = table?.rejected.find((each) => each.node === node.metadata.name);
    if (rejected === undefined) return [];
    const isVolume = rejected.reasons.some((reason) =>
      reason.includes("PersistentVolume's node affinity"),
    );
    const reason = isVolume ? say('volumeElsewhere') : rejected.plugin;
    return [check([text('caption', reason)], false)];
  }

  private bar(caption: Phrase, value: string, share: number, tone: 'node' | 'ready'): Check {
    const width = { full: 240, tight: 200, least: 150 }[this.density.detail];
    const label = row([text('caption', caption), text('value', value)], { gap: 5 });
    return {
      item: column([label, { type: 'meter', share: Math.min(1, share || 0), width, tone }], {
        gap: 0,
      }),
    };
  }
}
