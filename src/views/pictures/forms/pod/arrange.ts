/** Places the kubelet, the API server's record, the events and the log around a Pod. */
import { box, column, foldable, row, space, text } from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { FormContext } from '../../form.ts';
import { podCard } from '../../cards.ts';
import { heading, isDeleted, partOf, shorten } from '../../object-items.ts';
import { subjectPods } from '../../pod-history.ts';
import type { PodFacts } from './facts.ts';
import { Inside } from './inside.ts';
import { type Source, sourceCard } from './sources.ts';

/** Places several Pods side by side, without the kubelet, below those that they replaced. */
export function sideBySide(pods: readonly PodFacts[], count: number, context: FormContext): Group {
  const shown = pods.slice(0, count);
  const cards = shown.map(
    (facts) => new Inside(facts, context, { hasKubelet: false, hasOldBoxes: false }).card,
  );
  const replaced = subjectPods(context)
    .filter((pod) => pod.metadata.deletionTimestamp ?? isDeleted(pod, context))
    .slice(-shown.length)
    .map((pod) => podCard(pod, context, [], { removedIn: 'deleted', padding: 'slim' }));
  return column(
    [
      replaced.length > 0 && row(replaced, { priority: 'medium' }),
      row(cards, { wraps: 'whole', wrapsFrom: 'high' }),
      moreText(pods.length - shown.length),
    ],
    { gap: 'wide' },
  );
}

export function surrounded(
  facts: PodFacts,
  sources: readonly Source[],
  context: FormContext,
): Group {
  const { fields, hidesCauses } = context;
  const hasSavedState = fields.has('record');
  const hasNeighbours = hasSavedState || sources.length > 0;
  const hasKubelet = fields.has('kubelet') && facts.view.node !== undefined;
  const hasOldBoxes = !hasNeighbours && !fields.has('node');
  const inside = new Inside(facts, context, { hasKubelet, hasOldBoxes });
  const podId = partOf(facts.pod, context).id;
  const [only, second] = inside.containers;
  const target = only && !second && !hasSavedState ? only.id : podId;
  const kubelet = hasKubelet && kubeletCard(facts, context);
  const links = kubelet ? kubeletLinks(facts, target, context) : [];
  const arrows = column([undefined, ...links].map((link) => space({ axis: 'x', link })));
  const isLost =
    facts.isGone && !fields.has('volumes') && !facts.pod.metadata.ownerReferences?.length;
  const lost = isLost && text('title', say('notReplaced'), { tone: 'accent', addedIn: 'stopped' });
  const pod = column([inside.card, lost]);
  if (!hasNeighbours) {
    if (!kubelet) return pod;
    const alone = new Inside(facts, context, { hasKubelet: false, hasOldBoxes }).card;
    return foldable('low', row([kubelet, arrows, pod], { links }), column([alone, lost]));
  }

  const isApiDown = isApiServerDown(context) && !hidesCauses;
  if (hasSavedState) {
    const to = kubelet ? 'kubelet' : podId;
    links.push({ from: 'api-server', to, style: 'dashed', isBroken: isApiDown });
  }
  const actors = row([hasSavedState && recordCard(facts, isApiDown), kubelet], {
    gap: 'links',
    wraps: 'whole',
  });
  const top = row(actors.items.length > 0 ? [actors, arrows, pod] : [pod]);
  for (const { type, exists } of sources) {
    if (!exists || (type === 'events' && !kubelet)) continue;
    const [from, word] =
      type === 'log' ? ([target, 'prints'] as const) : (['kubelet', 'records'] as const);
    links.push({
      from: from === target && inside.hasLinks ? podId : from,
      to: type,
      style: 'dashed',
      axis: 'y',
      label: text('caption', say(word)),
    });
  }
  return column([top, sources.length > 0 && row(sources.map(sourceCard))], { gap: 'links', links });
}

function kubeletCard(
  { view, containers, isKubeletDown }: PodFacts,
  { world: { now }, hidesCauses }: FormContext,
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
          text('caption', say('backOff', Math.ceil(left / 1000)), { tone: 'warning' }),
          { type: 'meter', share: left / (wait.until - wait.since), width: 90, tone: 'warning' },
        ]),
    ],
    {
      id: 'kubelet',
      names: ['kubelet'],
      grows: true,
      minHeight: 90,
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
