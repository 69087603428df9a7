/** Arranges a selector and the Pods that it is compared with. */
import { matches } from '../../../../api/selectors.ts';
import {
  box,
  column,
  foldable,
  type Items,
  row,
  shrinking,
  text,
} from '../../../../lib/picture/items.ts';
import { moreText, sampleOf } from '../../../../lib/picture/list.ts';
import type { Arrangement, Group, Item, Link, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/labels.ts';
import { objectCard, outlineCard, podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { heading, isDeleted, partOf, podState, shorten } from '../../object-items.ts';
import { type ComparedPod, type Comparison, type SelectorFacts, workloadOf } from './facts.ts';
import { isLabelChanged, labelItem } from './label-items.ts';
import { conditionPair, formatCondition, isGeneratedKey } from './selectors.ts';

type Shape = 'card' | 'line';

const places = 6;
const maxLabels = 4;

/** The selector has an arrow to each Pod. Where room is short, the Pods are a list without arrows. */
export function arrange(comparison: Comparison, context: FormContext): Arrangement {
  const { selector, pods } = comparison;
  const card = selectorCard(comparison, context, 'card');
  if (pods.length === 0) return { root: column([card, text('caption', say('noPods'))]), links: [] };
  const sortOf = (pod: ComparedPod): number => sortOfPod(pod, selector, context);
  const shown = sampleOf(pods, places, sortOf);
  const links = shown.flatMap((pod): Link | [] => {
    if (!card?.id || !selector.conditions || (!pod.isSelected && context.hidesCauses)) return [];
    return {
      from: card.id,
      to: partOf(pod.object, context).id,
      axis: 'y',
      addedIn: resultMoment(pod, selector),
      ...(pod.isSelected ? { style: 'path', tone: 'ready' } : { style: 'dashed', isBroken: true }),
    };
  });
  const cards = shown.map((pod) => podItem(pod, selector, context, 'card'));
  const lines = shrinking([places, places, 4, 2], (count) => {
    const kept = sampleOf(pods, count, sortOf);
    const items = kept.map((pod) => podItem(pod, selector, context, 'line'));
    return column([...items, moreText(pods.length - kept.length)]);
  });
  const root = foldable(
    'low',
    column([card, row([...cards, moreText(pods.length - shown.length)])], { gap: 'links', links }),
    column([selectorCard(comparison, context, 'line'), lines], { gap: 'wide' }),
  );
  return { root, links: [] };
}

const resultMoment = (pod: ComparedPod, { at }: SelectorFacts): string | undefined =>
  at !== undefined || pod.isSelected !== pod.wasSelected ? 'matched' : undefined;

function sortOfPod(
  pod: ComparedPod,
  { conditions }: SelectorFacts,
  { objects }: FormContext,
): number {
  const { uid, labels = {} } = pod.object.metadata;
  if (objects.length === 1 && objects[0]?.metadata.uid === uid) return 0;
  if (pod.relabelledAt !== undefined) return 1;
  if (pod.deletedAt !== undefined) return 2;
  if (pod.isSelected) return 3;
  if (pod.wasSelected || conditions?.some((each) => matches([each], labels))) return 4;
  return conditions?.some(({ key }) => key in labels) ? 5 : 6;
}

function conditionItems({ conditions, earlier }: SelectorFacts): Item[] {
  const [now = [], before = now] = [conditions, earlier].map((each) => each?.map(formatCondition));
  const removed = (earlier ?? []).filter((each) => !now.includes(formatCondition(each)));
  return [
    ...removed.map((each) => conditionPair(each, { removedIn: 'selector', field: undefined })),
    ...(now.length === 0 ? [text('title', say(conditions ? 'everyPod' : 'none'))] : []),
    ...(conditions ?? []).map((each, index) => {
      const isNew = !before.includes(formatCondition(each));
      return row(
        [
          index > 0 && text('caption', say('and')),
          conditionPair(each),
          isNew && removed.length === 0 && text('caption', say('added'), { tone: 'accent' }),
        ],
        { addedIn: isNew ? 'selector' : undefined },
      );
    }),
  ];
}

function selectorCard(
  { selector, pods, selected }: Comparison,
  context: FormContext,
  shape: Shape,
): Group | undefined {
  const { holder, outline, command, conditions } = selector;
  if (outline) return outlineCard(outline);
  if (!holder && !conditions) return undefined;
  const frame = holder?.kind === 'Service' ? 'virtual' : 'card';
  if (holder && isDeleted(holder, context))
    return objectCard(holder, context, [text('caption', common('deleted'))], {
      frame,
      tone: 'quiet',
    });
  const terms = row(
    [text('caption', say('selector'), { names: ['selector'] }), ...conditionItems(selector)],
    { wraps: 'lines', padding: [12, 0] },
  );
  const result = text('title', say('selectedOf', selected, pods.length), {
    tone: selected === 0 && !context.hidesCauses ? 'failed' : 'plain',
    badge: 'matched',
    addedIn: 'matched',
  });
  const tone = frame === 'virtual' ? 'network' : undefined;
  const [beside, below] = shape === 'card' ? [terms, result] : [result, terms];
  if (holder)
    return objectCard(holder, context, [below], {
      frame,
      tone,
      badge: 'selector',
      beside: [beside],
    });
  const title = row([command !== undefined && text('name', `${command} -l`), beside]);
  return box('card', [title, below], { id: 'selector', badge: 'selector' });
}

/** Returns a Pod's labels in the order of the selector's conditions, each with its result. */
function labelItems(
  pod: ComparedPod,
  selector: SelectorFacts,
  { fields, hidesCauses }: FormContext,
): Items {
  const { conditions = [] } = selector;
  const { labels } = pod.object.metadata;
  const own = Object.keys({ ...pod.first?.metadata.labels, ...labels }).sort();
  const asked = conditions.map(({ key }) => key).filter((key) => !hidesCauses || own.includes(key));
  const needed = new Set([...asked, ...own.filter((key) => isLabelChanged(pod, key))]);
  // Other labels often show why one is absent: its key is misspelled.
  const showsOthers = fields.has('other-labels') || !asked.some((key) => own.includes(key));
  const others = own.filter((key) => showsOthers && !needed.has(key) && !isGeneratedKey(key));
  const keys = [...needed, ...others].slice(0, Math.max(maxLabels, needed.size));
  const markOf = (key: string): Text | undefined => {
    if (hidesCauses || !asked.includes(key)) return undefined;
    const holds = matches(
      conditions.filter((each) => each.key === key),
      labels,
    );
    return text('focus', holds ? '✓' : '✗', {
      tone: holds ? 'ready' : 'failed',
      addedIn: resultMoment(pod, selector),
    });
  };
  const rest = needed.size + others.length - keys.length;
  if (keys.length === 0) return [text('caption', say('noLabels'))];
  return [
    ...keys.map((key, index) => ({
      ...labelItem(pod, key, markOf(key)),
      priority: index === 0 || needed.has(key) ? undefined : ('high' as const),
    })),
    moreText(rest),
  ];
}

type Verdict = 'selected' | 'newSelected' | 'notSelected' | 'stillRuns';

/** Also tells a relabelled Pod, which keeps running, from the one that its owner then creates. */
function verdictOf({ isSelected, wasSelected, relabelledAt, first }: ComparedPod): Verdict {
  if (isSelected) return first ? 'selected' : 'newSelected';
  return wasSelected && relabelledAt !== undefined ? 'stillRuns' : 'notSelected';
}

function podItem(
  pod: ComparedPod,
  selector: SelectorFacts,
  context: FormContext,
  shape: Shape,
): Group {
  const { object, isSelected } = pod;
  const { tone, word } = podState(object, context);
  const isGone = pod.deletedAt !== undefined;
  const state: Text = isGone
    ? { ...word, tone: 'accent', badge: 'deleted', addedIn: 'deleted' }
    : word;
  const verdict =
    selector.conditions &&
    text('caption', say(verdictOf(pod)), {
      tone: isSelected ? 'ready' : 'quiet',
      addedIn: resultMoment(pod, selector),
      // The marks beside the labels say the same.
      priority: context.hidesCauses || verdictOf(pod) === 'stillRuns' ? undefined : 'low',
    });
  const workload = workloadOf(object, context);
  const owner =
    context.fields.has('owner') &&
    text('caption', workload ? say('owner', shorten(workload.metadata.name)) : say('noOwner'), {
      names: ['owner'],
    });
  const labels = labelItems(pod, selector, context);
  const notes = [owner, tone === 'ready' ? verdict : state];
  return podCard(
    object,
    context,
    shape === 'card' ? [column(labels, { grows: true, verticalAlign: 'start' }), ...notes] : [],
    {
      ...(shape === 'line' && {
        beside: [row([...labels, ...notes], { wraps: 'lines' })],
        padding: 'slim',
        align: 'start',
      }),
      state: false,
      tone: selector.conditions && !isSelected ? 'quiet' : tone,
      // Its labels keep their colours, since they are why it was deleted.
      ...(isGone && { frame: 'outline', title: { ...heading(object), removedIn: 'deleted' } }),
      badge: pod.relabelledAt === undefined ? undefined : 'relabelled',
    },
  );
}
