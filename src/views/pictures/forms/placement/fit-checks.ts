/** Draws a Pod's rules, and how one node meets each of them. */
import type { Deployment, Node, Pod, PodAffinityTerm, Taint } from '../../../../api/types.gen.ts';
import { hardEffects, untoleratedTaint } from '../../../../k8s/client/index.ts';
import type { NodeReport } from '../../../../k8s/scheduler/node-report.ts';
import {
  noAffinity,
  noAntiAffinity,
} from '../../../../k8s/scheduler/plugins/inter-pod-affinity.ts';
import {
  briefText,
  changedValue,
  column,
  type Items,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Item, Part, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { labelPair, shorten, shortLabel } from '../../object-items.ts';
import {
  antiAffinityOf,
  type FitFacts,
  formatAmount,
  labelsOn,
  requestOf,
  requiredKeysOf,
  type Resource,
  roomOn,
} from './fit-facts.ts';
import { isNamed } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';
import { during } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';

export interface Check {
  readonly item: Item;
  /** Undefined if it is only a fact about the node. */
  readonly passes?: boolean | undefined;
}

const resourceFields = { cpu: 'requests', memory: 'memory' } as const;

export const resourcesOf = ({ context }: FitFacts): Resource[] =>
  (['cpu', 'memory'] as const).filter((resource) => context.fields.has(resourceFields[resource]));

function taintText({ key = '*', value, effect }: Partial<Taint>, part?: Part): Text {
  const name = shorten(key.replace(/^.*\//, ''), 16) + (value ? `=${shorten(value, 12)}` : '');
  return briefText('value', effect ? `${name}:${effect}` : name, name, {
    tone: 'warning',
    priority: 'medium',
    ...part,
  });
}

const termText = ({ labelSelector }: PodAffinityTerm): string =>
  shortLabel(
    [
      ...Object.entries(labelSelector?.matchLabels ?? {}).map((pair) => pair.join('=')),
      ...(labelSelector?.matchExpressions ?? []).map(({ key }) => key),
    ].join(','),
    24,
  );

/** Returns one line for each kind of rule that the Pod has. */
export function ruleItems(pod: Pod, facts: FitFacts): Group[] {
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
        .map((each) => taintText(each)),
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
export function checksOn(node: NodeFacts, facts: FitFacts): Check[] {
  const { context } = facts;
  if (node.node === undefined) return [];
  const drawing = new NodeChecks(node, node.node, facts);
  const has = (field: string): boolean => context.fields.has(field);
  const checks = [
    ...drawing.cordon(),
    ...(has('labels') ? drawing.labels() : []),
    ...(has('taints') ? drawing.taints() : []),
    ...(has('anti-affinity') ? drawing.rivals() : []),
    ...resourcesOf(facts).flatMap((resource) => drawing.room(resource)),
    ...(has('usage') ? drawing.usage() : []),
  ];
  return [...checks, ...drawing.otherFailures(), ...(has('scores') ? drawing.score() : [])];
}

function check(items: Items, passes?: boolean): Check {
  const sign =
    passes !== undefined &&
    text('focus', passes ? '✓' : '✗', { tone: passes ? 'ready' : 'failed' });
  return { item: row([...items, sign], { gap: 6, keepsSize: true }), passes };
}

const isAboutVolume = (reason: string): boolean =>
  reason.includes("PersistentVolume's node affinity");

function shortReason(plugin: string, reason: string): Phrase {
  if (isAboutVolume(reason)) return say('volumeElsewhere');
  return plugin === 'NodeResourcesFit' ? shorten(reason, 24) : plugin;
}

class NodeChecks {
  private readonly facts: NodeFacts;
  private readonly node: Node;
  private readonly report: NodeReport | undefined;
  /** The Pod to check, if verdicts are drawn. */
  private readonly pod: Pod | undefined;
  private readonly waiting: Pod | undefined;
  private readonly fit: FitFacts;
  /** The scheduler's reasons that a line has shown. */
  private readonly shown = new Set<string>();

  constructor(facts: NodeFacts, node: Node, fit: FitFacts) {
    this.facts = facts;
    this.node = node;
    this.report = fit.reportOn?.(node.metadata.name);
    this.pod = this.report && fit.focus?.pod;
    this.waiting = this.pod?.spec.nodeName ? undefined : this.pod;
    this.fit = fit;
  }

  private reasonsOf(plugin: string): readonly string[] {
    return this.report?.failures.find((each) => each.plugin === plugin)?.reasons ?? [];
  }

  /** Whether a filter gave no reason that contains this text. Any such reason counts as shown. */
  private passes(plugin: string, part = ''): boolean {
    const reasons = this.reasonsOf(plugin).filter((reason) => reason.includes(part));
    for (const reason of reasons) this.shown.add(reason);
    return reasons.length === 0;
  }

  cordon(): Check[] {
    if (this.node.spec?.unschedulable !== true) {
      if (this.fit.context.changes.before(this.node)?.spec?.unschedulable !== true) return [];
      const old = text('caption', say('cordoned'), { removedIn: 'uncordoned' });
      return [check([old, text('caption', say('uncordoned'), { tone: 'accent' })])];
    }
    const verdicts = [
      this.passes('NodeUnschedulable'),
      this.passes('TaintToleration', 'node.kubernetes.io/unschedulable'),
    ];
    const passes = this.waiting && verdicts.every(Boolean);
    const part = { tone: 'warning', ...during('cordoned', this.facts.cordonedAt) } as const;
    const tolerated = passes && text('caption', say('tolerated'));
    return [check([text('title', say('cordoned'), part), tolerated], passes)];
  }

  labels(): Check[] {
    const { focus, context } = this.fit;
    const keys = focus ? requiredKeysOf(focus.pod) : [];
    const labels = labelsOn(this.facts, keys, context)
      .toSorted((a, b) => Number(keys.includes(b.key)) - Number(keys.includes(a.key)))
      .slice(0, 2);
    const passes = this.pod && keys.length > 0 ? this.passes('NodeAffinity') : undefined;
    const absent = keys.find((key) => labels.every((label) => label.key !== key));
    const items = labels.flatMap(({ pair, addedAt, removedAt }): Items => {
      return [
        text('pair', shortLabel(pair, 22), {
          names: [pair],
          ...during('labelled', addedAt),
          removedIn: removedAt ? 'unlabelled' : undefined,
        }),
        removedAt !== undefined &&
          text('caption', say('removed'), {
            tone: 'accent',
            ...during('unlabelled', true),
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
    const { pod, facts, fit } = this;
    const hasOtherTaints = fit.nodes.some(
      (each) => each.taints.length > 0 && (!each.isControlPlane || isNamed(each, fit)),
    );
    if (facts.taints.length === 0)
      return hasOtherTaints ? [check([text('caption', say('noTaint'))], pod && true)] : [];
    // The filter names only the first taint that it does not tolerate, which may be the cordon's.
    const untolerated = untoleratedTaint(facts.taints, pod?.spec.tolerations, hardEffects);
    const taint = untolerated ?? (facts.taints[0] as Taint);
    const moment = facts.taintedAt ? 'tainted' : undefined;
    const part = { tone: 'warning', addedIn: moment } as const;
    const name = row(
      [text('title', say('taint'), part), taintText(taint, { ...part, badge: moment })],
      { names: ['taint', 'Taints', taint.key, taint.effect], keepsSize: true },
    );
    if (pod === undefined) return [{ item: name }];
    const refusing = untolerated !== undefined && !this.passes('TaintToleration');
    const verdict = check(
      [text('caption', say(refusing ? 'notTolerated' : 'tolerated'))],
      !refusing,
    );
    return [{ ...verdict, item: column([name, verdict.item], { gap: 0 }) }];
  }

  rivals(): Check[] {
    const terms = this.waiting ? antiAffinityOf(this.waiting) : [];
    // The filter stops at the Pod's affinity.
    const isUnchecked = this.reasonsOf('InterPodAffinity')[0] === noAffinity.reasons[0];
    if (terms.length === 0 || isUnchecked) return [];
    const passes = this.passes('InterPodAffinity', noAntiAffinity.reasons[0]);
    const caption = text('caption', say(passes ? 'hasNoPodWith' : 'hasPodWith'), {
      priority: passes ? undefined : 'high',
    });
    const pair = text('pair', terms.map(termText).join(' | '));
    return [check([caption, pair], passes)];
  }

  room(resource: Resource): Check[] {
    const { requested, allocatable } = roomOn(this.node, resource, this.fit);
    const { pod, waiting, node, fit } = this;
    // A workload's next Pod may never come, but a single Pod shows why it is not on this node.
    const isElsewhere = !fit.focus?.owner && pod?.spec.nodeName !== node.metadata.name;
    const candidate = isElsewhere ? pod : waiting;
    const [free, wanted] = [
      this.report?.free[resource] ?? 0,
      candidate && requestOf(candidate, resource),
    ];
    const [taken, all, left, needed] = [requested, allocatable, free, wanted ?? 0].map((amount) =>
      formatAmount(amount, resource),
    );
    const line = this.bar(say('requested'), `${taken}/${all}`, requested / allocatable, 'node');
    if (!wanted) return [line];
    const passes = this.passes('NodeResourcesFit', `Insufficient ${resource}`);
    const sum = `${left} ${wanted > free ? '<' : '≥'} ${needed}`;
    return [line, check([text('caption', say('free')), text('name', sum)], passes)];
  }

  usage(): Check[] {
    const used = this.fit.usage.get(this.facts.name);
    if (used === undefined) return [];
    const { allocatable } = roomOn(this.node, 'cpu', this.fit);
    return [this.bar(say('inUse'), formatAmount(used, 'cpu'), used / allocatable, 'ready')];
  }

  /** The scheduler's reasons that no other line has. Call it last. */
  otherFailures(): Check[] {
    // A Pod that has a node takes room and ports itself, but its volume stays where it is.
    const failures = (this.report?.failures ?? []).filter(
      ({ reasons }) => this.waiting !== undefined || reasons.some(isAboutVolume),
    );
    return failures.flatMap(({ plugin, reasons }) =>
      reasons
        .filter((reason) => !this.shown.has(reason))
        .map((reason) => check([text('caption', shortReason(plugin, reason))], false)),
    );
  }

  /** The total that the scheduler gave this node, if it had a choice. */
  score(): Check[] {
    const { focus, context } = this.fit;
    const decision = focus && !context.hidesCauses && context.observer.decisionOf(focus.pod);
    if (!decision || decision.table.feasible < 2) return [];
    const { nodes } = decision.table;
    const own = nodes.find(({ node }) => node === this.node.metadata.name);
    if (own === undefined) return [];
    const isBest = nodes.every((other) => other === own || other.total < own.total);
    return [
      check([
        text('caption', say('score')),
        text('name', String(own.total), { tone: isBest ? 'accent' : undefined }),
        isBest && text('caption', say('highest'), { tone: 'accent' }),
      ]),
    ];
  }

  private bar(caption: Phrase, value: string, share: number, tone: 'node' | 'ready'): Check {
    const label = row([text('caption', caption), text('value', value)], { gap: 5 });
    return {
      item: column([label, { type: 'meter', share: Math.min(1, share || 0), width: 150, tone }], {
        gap: 0,
      }),
    };
  }
}
