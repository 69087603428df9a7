/** Arranges a selector and the Pods that it is compared with. */
import { matches } from '../../../../api/selectors.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link, Text } from '../../../../lib/picture/picture.ts';
import { textSize } from '../../../../lib/picture/text-size.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/labels.ts';
import type { FormContext } from '../../form.ts';
import { outlineCard } from '../../cards.ts';
import { heading, isDeleted, partOf, podState, shorten, shortName } from '../../object-items.ts';
import { sampleOf } from '../../../../lib/picture/list.ts';
import { type ComparedPod, type Comparison, type SelectorFacts, workloadOf } from './facts.ts';
import { isLabelChanged, labelItem } from './label-items.ts';
import { conditionPair, formatCondition, isGeneratedKey } from './selectors.ts';

export interface Options {
  /** `cards` are below the selector, and `rows` beside it. A `list` has no arrows, and a `stack` is a list for long labels. */
  readonly shape: 'cards' | 'rows' | 'list' | 'stack';
  readonly places: number;
  /** The most labels of a Pod, unless the selector or a change needs more. */
  readonly labels: number;
}

export function arrange(
  comparison: Comparison,
  context: FormContext,
  options: Options,
): Arrangement {
  const { selector, pods } = comparison;
  const { shape, places } = options;
  const shown = sampleOf(pods, places, (pod) => sortOf(pod, selector, context));
  const nameWidth = Math.max(
    0,
    ...shown.map(({ object }) => textSize('name', shortName(object)).width),
  );
  const boxes = shown.map((pod) => podItem(pod, selector, context, options, nameWidth));
  const card = selectorCard(comparison, context, options);
  const rest = pods.length - shown.length;
  const items = [
    ...boxes,
    rest > 0 && text('caption', common('more', rest)),
    pods.length === 0 && text('caption', say('noPods')),
  ];
  if (shape === 'list' || shape === 'stack')
    return { root: column([card, column(items, { gap: 4 })], { gap: 8 }), links: [] };
  const links = shown.flatMap((pod): Link | [] => {
    if (!card?.id || !selector.conditions || (!pod.isSelected && context.hidesCauses)) return [];
    return {
      from: card.id,
      to: partOf(pod.object, context).id,
      axis: shape === 'cards' ? 'y' : 'x',
      addedIn: resultMoment(pod, selector),
      ...(pod.isSelected ? { style: 'path', tone: 'ready' } : { style: 'dashed', isBroken: true }),
    };
  });
  const root =
    shape === 'cards'
      ? column([card, row(items, { gap: 12 })], { gap: 44 })
      : row([card, column(items, { gap: 7 })], { gap: 42 });
  return { root, links };
}

const resultMoment = (pod: ComparedPod, { at }: SelectorFacts): string | undefined =>
  at !== undefined || pod.isSelected !== pod.wasSelected ? 'matched' : undefined;

function sortOf(pod: ComparedPod, { conditions }: SelectorFacts, { objects }: FormContext): number {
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
  { shape }: Options,
): Group | undefined {
  const { holder, outline, command, conditions } = selector;
  if (outline) return outlineCard(outline);
  if (!holder && !conditions) return undefined;
  const frame = holder?.kind === 'Service' ? 'virtual' : 'card';
  if (holder && isDeleted(holder, context))
    return box(frame, [heading(holder), text('caption', common('deleted'))], {
      ...partOf(holder, context),
      tone: 'quiet',
    });
  const title = holder ? heading(holder) : command !== undefined && text('name', `${command} -l`);
  const items = [
    text('caption', say('selector'), { names: ['selector'] }),
    ...conditionItems(selector),
  ];
  const terms = shape === 'rows' || shape === 'stack' ? column(items) : grid(4, items);
  const result = text('title', say('selectedOf', selected, pods.length), {
    tone: selected === 0 && !context.hidesCauses ? 'failed' : 'plain',
    badge: 'matched',
    addedIn: 'matched',
  });
  const isUpright = shape === 'rows';
  return box(
    frame,
    isUpright || shape === 'stack'
      ? [title, terms, result]
      : shape === 'cards' && items.length <= 3
        ? [row([title, terms], { gap: 24 }), result]
        : [row([title, result], { gap: 24 }), terms],
    {
      ...(holder ? partOf(holder, context) : { id: 'selector' }),
      tone: frame === 'virtual' ? 'network' : undefined,
      badge: 'selector',
      gap: isUpright ? 16 : 4,
      padding: [10, shape === 'cards' ? 10 : 5],
    },
  );
}

/** Returns a Pod's labels in the order of the selector's conditions, each with its result. */
function labelItems(
  pod: ComparedPod,
  selector: SelectorFacts,
  { fields, hidesCauses }: FormContext,
  limit: number,
): Item[] {
  const { conditions = [] } = selector;
  const { labels } = pod.object.metadata;
  const own = Object.keys({ ...pod.first?.metadata.labels, ...labels }).sort();
  const asked = conditions.map(({ key }) => key).filter((key) => !hidesCauses || own.includes(key));
  const needed = new Set([...asked, ...own.filter((key) => isLabelChanged(pod, key))]);
  // Other labels often show why one is absent: its key is misspelled.
  const showsOthers = fields.has('other-labels') || !asked.some((key) => own.includes(key));
  const others = own.filter((key) => showsOthers && !needed.has(key) && !isGeneratedKey(key));
  const keys = [...needed, ...others].slice(0, Math.max(limit, needed.size));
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
    ...keys.map((key) => labelItem(pod, key, markOf(key))),
    ...(rest > 0 ? [text('caption', `+${rest}`)] : []),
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
  { shape, labels: limit }: Options,
  nameWidth: number,
): Group {
  const { object, isSelected } = pod;
  const { tone, word } = podState(object, context);
  const removedIn = pod.deletedAt === undefined ? undefined : 'deleted';
  const state =
    tone !== 'ready' &&
    (removedIn ? { ...word, tone: 'accent' as const, badge: removedIn, addedIn: removedIn } : word);
  const verdict =
    selector.conditions &&
    text('caption', say(verdictOf(pod)), {
      tone: isSelected ? 'ready' : 'quiet',
      addedIn: resultMoment(pod, selector),
    });
  const workload = workloadOf(object, context);
  const owner =
    context.fields.has('owner') &&
    text('caption', workload ? say('owner', shorten(workload.metadata.name)) : say('noOwner'), {
      names: ['owner'],
    });
  const name = text('name', shortName(object), { removedIn, field: { path: 'metadata.name' } });
  const title = row([text('caption', 'Pod'), name], { keepsSize: true });
  const labels = labelItems(pod, selector, context, limit);
  const frame = removedIn ? 'outline' : 'pod';
  const part = {
    ...partOf(object, context),
    tone: selector.conditions && !isSelected ? 'quiet' : tone,
    badge: pod.relabelledAt === undefined ? undefined : 'relabelled',
  } as const;
  if (shape === 'cards')
    return box(
      frame,
      [
        title,
        column(labels, { grows: true, verticalAlign: 'start', gap: 5 }),
        owner,
        state || verdict,
      ],
      { ...part, gap: 6, padding: [12, 10] },
    );
  if (shape === 'stack')
    return box(frame, [row([name, state || verdict]), ...labels], {
      ...part,
      padding: [12, 4],
      gap: 1,
    });
  const left =
    shape === 'rows'
      ? column([title, state || verdict, owner], {
          gap: 0,
          minWidth: nameWidth + 34,
          align: 'start',
        })
      : column([name, owner], { gap: 0, minWidth: nameWidth, align: 'start' });
  return row(
    [
      left,
      ...labels,
      shape === 'list' && (state || (context.hidesCauses && isSelected && verdict)),
    ],
    {
      ...part,
      frame,
      align: 'start',
      padding: [14, 4],
    },
  );
}
