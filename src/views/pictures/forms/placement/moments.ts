/** Lists what happened to the nodes and their Pods. */
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { momentAt } from '../../shown-moments.ts';
import type { Facts } from './facts.ts';
import type { NodeFacts } from './node-facts.ts';
import type { PlacedPod } from './pod-facts.ts';
import { versionMoments } from './version-items.ts';

export function momentsOf({
  nodes,
  pods,
  command,
  page,
  service,
  refusals,
  context,
}: Facts): Moment[] {
  const server = page?.by.at(-1)?.pod?.name;
  return [
    ...momentAt('asked', command?.at, say('commandWasSent')),
    ...momentAt('answered', command?.list?.at, say('clusterAnswered')),
    ...momentAt('requested', page?.at, server ? say('podAnswered', server) : say('noPodAnswered')),
    ...nodes.flatMap(nodeMoments),
    ...nodes.flatMap((node) => versionMoments(node, context)),
    ...[...refusals].flatMap(([pod, at]) =>
      momentAt('refused', at, say('evictionWasRefused', pod)),
    ),
    ...pods.flatMap(podMoments).toSorted((a, b) => a.at - b.at),
    ...momentAt(
      'endpoints',
      service?.changedAt,
      say('endpointsChanged', service?.nodes.length ?? 0),
    ),
  ];
}

function nodeMoments(facts: NodeFacts): Moment[] {
  const { name, fault, failedAt, isReady, back } = facts;
  return [
    ...momentAt(
      'failed',
      failedAt,
      say(fault === 'cableCut' ? 'cableWasCut' : 'powerWasCut', name),
    ),
    ...momentAt('silent', facts.silentAt, say('reportsStopped', name)),
    ...momentAt('back', back?.at, say('nodeCameBack', name)),
    ...momentAt(
      isReady ? 'ready' : 'not-ready',
      facts.readinessChangedAt,
      say('statusChanged', name, isReady ? 'Ready' : 'NotReady'),
    ),
    ...momentAt('tainted', facts.taintedAt, say('nodeWasTainted', name)),
    ...momentAt('cordoned', facts.cordonedAt, say('nodeWasCordoned', name)),
    ...momentAt('labelled', facts.labelledAt, say('labelsChanged', name)),
  ];
}

function podMoments(facts: PlacedPod): Moment[] {
  const { pod, machine, createdAt, deletedAt, evictedBy } = facts;
  const { name } = pod.metadata;
  const end = [
    ...momentAt(
      'expired',
      evictedBy === 'taint' ? deletedAt : undefined,
      say('tolerationEnded', name),
    ),
    ...momentAt('deleted', deletedAt, say(evictedBy ? 'podWasEvicted' : 'podWasDeleted', name)),
    ...momentAt('removed', facts.removedAt, say('podWasRemoved', name)),
  ];
  if (facts.isGone) return end;
  return [
    ...momentAt('stored', createdAt, say('podWasStored', name)),
    ...momentAt(
      'replaced',
      facts.isReplacement ? createdAt : undefined,
      say('podWasReplaced', name),
    ),
    ...momentAt('scheduled', facts.scheduledAt, say('podWasScheduled', name, machine)),
    ...momentAt('pulled', facts.pulledAt, say('imageWasPulled', machine, facts.image)),
    ...momentAt('started', facts.startedAt, say('containerStarted', name)),
    ...momentAt('exited', facts.exit?.at, say('containerExited', name)),
    ...momentAt('restarted', facts.restart?.at, say('containerWasRestarted', name)),
    ...end,
  ];
}
