/** Draws the Pods that served a step's visitors, with their settings and their results. */
import { isPodActive, isPodReady } from '../../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { row, text } from '../../../../lib/picture/items.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/network.ts';
import { podCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { lastActionAt } from '../../last-action.ts';
import { isDeleted, podState, shortImage, shortName } from '../../object-items.ts';
import { sumOf, type Tally } from '../service/tallies.ts';
import { restartsOf, stepStartOf, verdictText } from './shared.ts';

function stateText(pod: Pod, context: FormContext): Text | false {
  const { tone, word } = podState(pod, context);
  if (!isDeleted(pod, context) && !pod.metadata.deletionTimestamp) return tone !== 'ready' && word;
  const isEvicted = pod.status?.conditions?.some(({ reason }) => reason?.startsWith('EvictionBy'));
  if (isEvicted) return text('caption', say('evicted'));
  return isDeleted(pod, context) ? text('caption', say('old')) : word;
}

/** Returns how long after the last action a Pod's readiness last changed. */
function timeText(pod: Pod, context: FormContext): Text | false {
  const start = lastActionAt(context.world, stepStartOf(context), false);
  const change = context.changes
    .writesOf(pod)
    .findLast(
      ({ record, previous }) =>
        previous && isPodReady(previous as Pod) !== isPodReady(record.object as Pod),
    );
  if (!change || change.at < start || pod.metadata.deletionTimestamp) return false;
  const seconds = Math.round((change.at - start) / 1000);
  return text('caption', say(isPodReady(pod) ? 'readyAfter' : 'unreadyAfter', seconds), {
    tone: 'accent',
  });
}

/** Returns all that a Pod's box says, apart from its name and its counts. */
function linesOf(pod: Pod, context: FormContext): Text[] {
  const { containers, terminationGracePeriodSeconds: grace = 30 } = pod.spec;
  const { image = '', readinessProbe, livenessProbe, lifecycle, resources } = containers[0] ?? {};
  const [limit, restarts] = [resources?.limits?.['cpu'], restartsOf(pod)];
  const setting = (isSet: boolean, phrase: Text['text']): Text =>
    text('caption', phrase, { tone: isSet ? 'ready' : 'warning' });
  const lines = {
    image: text('value', shortImage(image)),
    readiness: setting(!!readinessProbe, say(readinessProbe ? 'readiness' : 'noReadiness')),
    liveness:
      !!livenessProbe?.httpGet &&
      text('caption', say('liveness', livenessProbe.httpGet.path ?? '/')),
    'pre-stop': setting(!!lifecycle?.preStop, say(lifecycle?.preStop ? 'preStop' : 'noPreStop')),
    grace: text('caption', say('grace', grace)),
    cpu: limit !== undefined && text('caption', say('cpuLimit', String(limit))),
    restarts: text('caption', say('restarts', restarts), {
      tone: restarts > 0 ? 'failed' : undefined,
    }),
    times: context.fields.has('times') && timeText(pod, context),
  };
  return [
    ...Object.entries(lines).map(([field, line]) => context.fields.has(field) && line),
    stateText(pod, context),
  ].filter((line) => line !== false);
}

/** Pods that are drawn as one box. */
export type PodGroup = readonly [Pod, ...Pod[]];

/** Puts the Pods together that have the same owner, node and lines. */
export function groupAlike(pods: readonly Pod[], context: FormContext): PodGroup[] {
  const groups = new Map<string, PodGroup>();
  for (const pod of pods) {
    const key = JSON.stringify([
      pod.metadata.generateName,
      context.fields.has('node') && pod.spec.nodeName,
      linesOf(pod, context),
    ]);
    const known = groups.get(key);
    groups.set(key, known ? [...known, pod] : [pod]);
  }
  return [...groups.values()];
}

/** @param from the id of the Service, if it selects these Pods. */
export function groupCard(
  pods: PodGroup,
  tallies: ReadonlyMap<string, Tally>,
  from: string | undefined,
  context: FormContext,
): Group {
  const [pod] = pods;
  const { answered, failed } = sumOf(
    pods.flatMap(({ metadata }) => tallies.get(metadata.uid) ?? []),
  );
  const rows = [
    context.fields.has('times') &&
      context.changes.hasCreated(pod.metadata.uid) &&
      text('caption', common('added')),
    ...linesOf(pod, context),
    row([
      (answered > 0 || failed === 0) && verdictText(true, `✓ ${answered}`),
      failed > 0 && text('name', `✕ ${failed}`, { tone: 'failed' }),
    ]),
  ];
  const owner = shortName(pod).replace(/-?….*/, '');
  const title = row([text('name', owner), text('caption', say('pods', pods.length))], {
    wraps: 'whole',
  });
  const card = podCard(pod, context, rows, {
    state: false,
    gap: 1,
    title: pods.length > 1 ? title : undefined,
  });
  const isServing = isPodActive(pod) && isPodReady(pod) && !isDeleted(pod, context);
  return {
    ...card,
    links: from && isServing ? [{ from, to: card.id ?? '', style: 'possible', axis: 'y' }] : [],
  };
}
