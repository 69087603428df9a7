/** Starts, changes and stops visitors from the page. */
import { totalRate, visitorStreamId } from '../../../lib/traffic/visitor-input.ts';
import {
  defaultVisitorRate,
  type VisitorStream,
  type VisitorTarget,
} from '../../../lib/traffic/visitors.ts';
import { can } from '../../route/capabilities.ts';
import { world } from '../../state/world.svelte.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { offersAids, guide } from '../guide.ts';
import { trafficMessages } from './messages.ts';
import { rateProblem } from './rates.ts';

/** Whether this page offers controls for visitors. */
export const canSendVisitors = (): boolean => offersAids.current && can.sendVisitors;

/** Returns the target for an object's uid, if it is a Service or an Ingress. */
export function targetOf(uid: string): VisitorTarget | undefined {
  const card = world.model.cards.get(uid);
  const view = card?.kind === 'Ingress' ? card : world.model.services.get(uid);
  if (view === undefined) return undefined;
  const { namespace, name, cluster } = view;
  const kind = view === card ? 'Ingress' : 'Service';
  return { kind, namespace, name, ...(cluster && { cluster }) };
}

function firstCluster(): string | undefined {
  for (const { cluster } of world.model.machines.values()) if (cluster) return cluster;
  return undefined;
}

const idOf = (target: VisitorTarget): string =>
  visitorStreamId(target, target.cluster && firstCluster());

/** Returns a target's visitors, also if they have stopped. */
export const streamOf = (target: VisitorTarget): VisitorStream | undefined =>
  world.traffic.streams.find(({ id }) => id === idOf(target));

/** Whether the lesson sends visitors. The learner can then only stop those of other targets. */
export const hasTaskVisitors = (): boolean => guide.current.visitors.length > 0;

export const isTaskTarget = (target: VisitorTarget): boolean =>
  guide.current.visitors.some((own) => idOf(own) === idOf(target));

/** Sets a target's rate; 0 stops its visitors. Returns the reason if that is refused. */
export function setVisitorRate(target: VisitorTarget, rate: number): string | undefined {
  const words = trafficMessages.current;
  const stream = streamOf(target);
  const current = stream?.rate ?? 0;
  if (isTaskTarget(target)) return words.lessonVisitors(current);
  if (rate !== 0 || current === 0) {
    if (hasTaskVisitors()) return words.onlyLessonVisitors;
    const others = totalRate(world.traffic.streams.filter((each) => each !== stream));
    const problem = rateProblem(rate, others, words);
    if (problem !== undefined) return problem;
  }
  if (rate !== current) void world.act({ type: 'visitors', to: stream?.to ?? target, rate });
  return undefined;
}

/** Starts a target's visitors at the default rate, or stops them. A refusal becomes a notice. */
export function toggleVisitors(target: VisitorTarget): void {
  if (!canSendVisitors()) return;
  const problem = setVisitorRate(target, streamOf(target)?.rate ? 0 : defaultVisitorRate);
  if (problem !== undefined) notify(problem, 'bad');
}
