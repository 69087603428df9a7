/** Places the kubelet, the API server's record, the events and the log around a Pod. */
import { box, column, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { FormContext } from '../../form.ts';
import { podCard } from '../../cards.ts';
import { heading, isDeleted, partOf, shorten } from '../../object-items.ts';
import { subjectPods } from '../../pod-history.ts';
import type { PodFacts } from './facts.ts';
import { Inside, type InsideOptions } from './inside.ts';
import { type Source, sourceCard } from './sources.ts';

/** Places several Pods side by side, without the kubelet, below those that they replaced. */
export function arrangeSeveral(
  pods: readonly PodFacts[],
  hidden: number,
  context: FormContext,
  options: InsideOptions,
): Arrangement {
  const insides = pods.map(
    (facts) => new Inside(facts, context, { ...options, hasKubelet: false, hasOldBoxes: false }),
  );
  const replaced = subjectPods(context)
    .filter((pod) => pod.metadata.deletionTimestamp ?? isDeleted(pod, context))
    .slice(-pods.length)
    .map((pod) => podCard(pod, context, [], { removedIn: 'deleted', padding: [8, 4] }));
  const boxes = row(
    insides.map((inside) => ({ ...inside.box, grows: true })),
    { gap: options.isTight ? 6 : 14 },
  );
  return {
    root: column(
      [
        replaced.length > 0 && !options.isBare && row(replaced),
        boxes,
        hidden > 0 && text('caption', common('more', hidden)),
      ],
      { gap: 12 },
    ),
    links: insides.flatMap(({ links }) => links),
  };
}

export function arrange(
  facts: PodFacts,
  sources: readonly Source[],
  context: FormContext,
  options: InsideOptions,
): Arrangement {
  const { isTight, lineLength } = options;
  const hasSavedState = context.fields.has('record');
  const hasNeighbours = hasSavedState || sources.length > 0;
  const hasKubelet =
    context.fields.has('kubelet') &&
    facts.view.node !== undefined &&
    (options.hasKubelet || hasNeighbours);
  const inside = new Inside(facts, context, {
    ...options,
    hasKubelet,
    hasOldBoxes: options.hasOldBoxes && !hasNeighbours && !context.fields.has('node'),
  });
  const podId = partOf(facts.pod, context).id;
  const [only, second] = inside.containers;
  const target = only && !second && !hasSavedState ? only.id : podId;
  const kubelet = hasKubelet && kubeletCard(facts, context);
  const links = [...inside.links, ...(kubelet ? kubeletLinks(facts, target, context) : [])];
  const isLost =
    facts.isGone && !context.fields.has('volumes') && !facts.pod.metadata.ownerReferences?.length;
  const pod = column(
    [
      { ...inside.box, grows: true },
      isLost && text('title', say('notReplaced'), { tone: 'accent', addedIn: 'stopped' }),
    ],
    { gap: 6 },
  );
  if (!hasNeighbours) return { root: row([kubelet, pod], { gap: 100 }), links };

  const isApiDown = isApiServerDown(context) && !context.hidesCauses;
  if (hasSavedState) {
    const to = kubelet ? 'kubelet' : podId;
    links.push({ from: 'api-server', to, style: 'dashed', isBroken: isApiDown });
  }
  const actors = grid(
    isTight ? 1 : 2,
    [
      hasSavedState && recordCard(facts, isApiDown),
      kubelet && { ...kubelet, grows: true, minHeight: 90 },
    ],
    {
      gap: [56, 28],
    },
  );
  const top = row([actors.items.length > 0 && actors, pod], { gap: isTight ? 74 : 110 });
  for (const { type, exists } of sources) {
    if (!exists || (type === 'events' && !kubelet)) continue;
    const [from, word] =
      type === 'log' ? ([target, 'prints'] as const) : (['kubelet', 'records'] as const);
    links.push({
      from: from === target && inside.links.length > 0 ? podId : from,
      to: type,
      style: 'dashed',
      axis: 'y',
      label: text('caption', say(word)),
    });
  }
  const below =
    sources.length > 0 &&
    row(
      sources.map((source) => sourceCard(source, lineLength)),
      { gap: 12 },
    );
  return { root: column([top, below], { gap: isTight ? 28 : 40 }), links };
}

function kubeletCard(
  { view, containers, isKubeletDown }: PodFacts,
  { world: { now }, fields, hidesCauses }: FormContext,
): Group {
  const wait = containers.find((each) => each.look === 'backoff' && each.wait)?.wait;
  const left = wait ? Math.max(0, wait.until - now) : 0;
  return box(
    'card',
    [
      text('title', 'kubelet'),
      text('caption', say('onNode', shorten(view.node ?? '', 16)), { names: [view.node ?? ''] }),
      isKubeletDown && !hidesCauses && text('caption', say('notRunning'), { tone: 'failed' }),
      wait &&
        !isKubeletDown &&
        left > 0 &&
        column([
          space({ height: 4 }),
          text('caption', say('backOff', Math.ceil(left / 1000)), { tone: 'warning' }),
          { type: 'meter', share: left / (wait.until - wait.since), width: 90, tone: 'warning' },
        ]),
    ],
    {
      id: 'kubelet',
      names: ['kubelet'],
      minWidth: fields.has('events') ? 116 : 110,
      padding: [8, 8],
    },
  );
}

function kubeletLinks(facts: PodFacts, target: string, { fields }: FormContext): Link[] {
  const action = (to: string, label: Phrase, moment: string): Link => ({
    from: 'kubelet',
    to,
    axis: 'x',
    style: 'path',
    label: text('caption', label, { tone: 'accent' }),
    badge: moment,
    addedIn: moment,
  });
  if (facts.stoppedAt !== undefined) return [action(target, say('stops'), 'stopped')];
  if (facts.isGone || facts.isNodeOff || facts.isKubeletDown) return [];
  const has = (pattern: RegExp): boolean =>
    facts.containers.some(({ status }) => pattern.test(status));
  const word = has(/Pull/) ? 'pulls' : has(/CrashLoop/) ? 'restarts' : 'watches';
  const hasNewPause =
    facts.newPauseAt !== undefined && (fields.has('pause') || fields.has('address'));
  return [
    facts.containers.some(({ restart }) => restart)
      ? action(target, say('restarts'), 'restarted')
      : {
          from: 'kubelet',
          to: target,
          axis: 'x',
          style: 'dashed',
          label: text('caption', say(word)),
          isBroken: has(/ImagePull/),
        },
    ...(hasNewPause ? [action('network', say('replaces'), 'new-address')] : []),
  ];
}

/** Returns whether each control plane machine is off, or its API server has stopped. */
function isApiServerDown({ observer }: FormContext): boolean {
  const hosts = [...observer.machines.values()].filter(
    ({ description }) => description.role === 'control-plane',
  );
  return (
    hosts.length > 0 &&
    hosts.every(
      ({ isOn, components }) => !isOn || components.get('kube-apiserver')?.isRunning === false,
    )
  );
}

function recordCard({ pod, isGone, deletedAt }: PodFacts, isApiDown: boolean): Group {
  const record = box(
    'card',
    [
      text('caption', say('record')),
      heading(pod),
      (isGone || deletedAt !== undefined) &&
        text('title', isGone ? common('deleted') : 'Terminating', { addedIn: 'deleted' }),
    ],
    {
      id: 'record',
      names: [pod.metadata.name],
      badge: 'deleted',
      removedIn: isGone ? 'deleted' : undefined,
    },
  );
  const state = isApiDown && text('caption', say('notRunning'), { tone: 'failed' });
  return box('card', [text('title', say('apiServer')), state, record], {
    id: 'api-server',
    names: ['api-server'],
  });
}
