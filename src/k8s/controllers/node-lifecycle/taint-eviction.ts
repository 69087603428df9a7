/**
 * Evicts Pods from nodes with NoExecute taints, at once or when their toleration expires. It only
 * deletes the API object: on a dead node the Pod stays Terminating until the node is back.
 * The rules are those of pkg/controller/tainteviction/taint_eviction.go.
 */
import { keyOf } from '../../../api/object.ts';
import type { Node, Pod, Taint } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { TimerHandle } from '../../../kernel/index.ts';
import {
  type ApiRequest,
  EventRecorder,
  type Reason,
  conditionPatch,
  reportVerdicts,
  tolerates,
  writeToRequest,
} from '../../client/index.ts';
import type { StartController } from '../options.ts';
import { isTerminating } from '../owner.ts';
import { registerTimer } from '../timer.ts';
import { nodeEvents } from './events.ts';

const retryMs = 1_000;

/** A planned eviction. The Pod's toleration counts from `since`. */
interface Countdown {
  readonly since: number;
  readonly timer: TimerHandle;
}

export const taintEviction: StartController = ({ client, informers }) => {
  const { site } = client.process;
  const recorder = new EventRecorder(client, { component: 'taint-eviction-controller' });
  const setTimer = registerTimer(client.process, evict);
  const countdowns = new Map<string, Countdown>();

  const assessPodsOn = ({ metadata }: Node): void =>
    informers.of('Pod').store.byIndex('onNode', metadata.name).forEach(assess);
  informers.of('Node').on({
    added: assessPodsOn,
    updated: (node, old) => node.spec !== old.spec && assessPodsOn(node),
  });
  informers.of('Pod').on({
    added: assess,
    updated: (pod, old) => affectsEviction(pod, old) && assess(pod),
    deleted: (pod) => limitStay(keyOf(pod), Infinity),
  });

  function assess(pod: Pod): void {
    if (!pod.spec.nodeName) return;
    const key = keyOf(pod);
    if (isTerminating(pod)) return limitStay(key, Infinity);
    const taints = informers.of('Node').store.get(pod.spec.nodeName)?.spec.taints ?? [];
    const evicting = taints.filter(({ effect }) => effect === 'NoExecute');
    const before = countdowns.get(key);
    limitStay(key, toleratedSeconds(pod, evicting) * 1000);
    const after = countdowns.get(key);
    if (after !== before) reportVerdicts(site, pod.metadata.uid, { evictsAt: after?.timer.at });
    if (before && !after) recorder.record(pod, nodeEvents.cancelled(key));
  }

  /** Starts or shortens a countdown, but never extends it. Infinity cancels it. */
  function limitStay(key: string, allowedMs: number): void {
    const running = countdowns.get(key);
    const since = running?.since ?? site.now;
    const delayMs = Math.max(0, since + allowedMs - site.now);
    const isLimited = allowedMs < Infinity;
    if (running !== undefined) {
      if (isLimited && running.timer.at <= site.now + delayMs) return;
      site.cancel(running.timer);
      countdowns.delete(key);
    }
    if (isLimited) countdowns.set(key, { since, timer: setTimer(delayMs, { key }) });
  }

  function evict({ key }: { readonly key: string }): void {
    countdowns.delete(key);
    const pod = informers.of('Pod').store.get(key);
    if (pod === undefined || isTerminating(pod)) return;
    recorder.record(pod, nodeEvents.marked(key));
    const [mark, remove] = planEviction(pod, site.clock);
    client.request(mark, () =>
      client.request(remove, ({ status }) => {
        if (status === 200 || status === 404) return;
        countdowns.set(key, { since: site.now, timer: setTimer(retryMs, { key }) });
      }),
    );
  }
};

const affectsEviction = ({ spec, metadata }: Pod, old: Pod): boolean =>
  spec.nodeName !== old.spec.nodeName ||
  spec.tolerations !== old.spec.tolerations ||
  (metadata.deletionTimestamp === undefined) !== (old.metadata.deletionTimestamp === undefined);

function planEviction(pod: Pod, nowMs: number): [mark: ApiRequest, remove: ApiRequest] {
  const nodeName = pod.spec.nodeName as string;
  const because: Reason = ['{} tolerates the taints of {} no longer', pod.metadata.name, nodeName];
  const target = { kind: 'Pod', key: keyOf(pod), because } as const;
  const status = conditionPatch(pod, {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastTransitionTime: formatTime(nowMs),
  });
  return [
    writeToRequest({ ...target, verb: 'patch', subresource: 'status', body: { status } }),
    writeToRequest({ ...target, verb: 'delete' }),
  ];
}

/** Returns how long the Pod may stay: 0 if it does not tolerate a taint, Infinity for no limit. */
export function toleratedSeconds({ spec }: Pod, taints: readonly Taint[]): number {
  let least = Infinity;
  for (const taint of taints) {
    const matching = (spec.tolerations ?? []).filter((toleration) => tolerates(toleration, taint));
    if (matching.length === 0) return 0;
    for (const { tolerationSeconds } of matching) {
      if (tolerationSeconds !== undefined) least = Math.min(least, Math.max(0, tolerationSeconds));
    }
  }
  return least;
}
