/** Starts, changes and stops visitors from the page. */
import {
  defaultVisitorRate,
  type VisitorStream,
  type VisitorTarget,
} from '../../../lib/visitors.ts';
import { isAudience, isBoard } from '../../state/page-mode.ts';
import { world } from '../../state/world.svelte.ts';
import { trafficMessages } from './messages.ts';
import { isSameTarget, rateProblem, totalRate } from './rates.ts';

/** Whether this page offers controls for visitors. */
export const canSendVisitors = (): boolean =>
  world.onExamInput === undefined && !isAudience() && !isBoard();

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

/** Returns a target's visitors, also if they have stopped. */
export const streamOf = (target: VisitorTarget): VisitorStream | undefined =>
  world.traffic.streams.findLast(({ to }) => to && isSameTarget(to, target, firstCluster()));

/** Whether the lesson sends a target's visitors. Its goals count them, so they cannot be changed. */
export const isLessonTarget = (target: VisitorTarget): boolean =>
  world.lesson?.visitors?.some((own) => isSameTarget(own, target, firstCluster())) === true;

/** Sets a target's rate; 0 stops its visitors. Returns the reason if that is refused. */
export function setVisitorRate(target: VisitorTarget, rate: number): string | undefined {
  const stream = streamOf(target);
  const current = stream?.rate ?? 0;
  if (isLessonTarget(target)) return trafficMessages.current.lessonVisitors(current);
  const others = totalRate(world.traffic.streams) - current;
  const problem = rateProblem(rate, others, trafficMessages.current);
  if (problem === undefined && rate !== current)
    void world.act({ type: 'visitors', to: stream?.to ?? target, rate });
  return problem;
}

/** Starts a target's visitors at the default rate, or stops them. A refusal becomes a notice. */
export function toggleVisitors(target: VisitorTarget): void {
  if (!canSendVisitors()) return;
  const problem = setVisitorRate(target, streamOf(target)?.rate ? 0 : defaultVisitorRate);
  if (problem !== undefined) world.notify(problem, 'bad');
}
