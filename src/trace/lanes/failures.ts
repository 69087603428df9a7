/** Says why each visitor's request failed, from its calls and from the records of the Pod that it was sent to. */
import type { Ms } from '../../kernel/index.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import type { VisitorCall, VisitorRequest } from '../../lib/traffic/visitors.ts';
import { isRunningAt, type PodLife } from './pod-life.ts';
import type { Source } from './sketch.ts';
import type { RequestSample } from './tracks.ts';

export type FailureCause =
  | 'noEndpoints'
  | 'nodeDown'
  | 'cutOff'
  | 'sentToStopped'
  | 'portClosed'
  | 'errorStatus'
  | 'noAnswer';

export interface Failure {
  /** For a request that got no answer, when it was sent. */
  readonly at: Ms;
  readonly count: number;
  readonly cause: FailureCause;
  readonly status: number | undefined;
  readonly life: PodLife | undefined;
  /** The exit that it ran into. */
  readonly exitAt: Ms | undefined;
}

export function concerns({ passed }: RequestSample, { services, pods }: Source): boolean {
  const targets = services.length > 0 ? services : pods;
  return targets.some(({ object }) => passed.includes(object.metadata.uid));
}

function causeOf(
  { sentAt, endedAt }: VisitorRequest,
  { drop, hasArrived, problem, status }: VisitorCall,
  life: PodLife | undefined,
): Pick<Failure, 'cause' | 'exitAt'> {
  const only = (cause: FailureCause) => ({ cause, exitAt: undefined });
  if (status !== undefined) return only('errorStatus');
  if (drop?.comment?.endsWith('has no endpoints')) return only('noEndpoints');
  if (drop?.reason === 'powered off' || drop?.reason === 'link down') return only('nodeDown');
  const run = life?.runs.findLast(({ isInit, startedAt }) => !isInit && startedAt <= endedAt);
  const exitAt = run && !isRunningAt(run, endedAt) ? run.exit?.at : undefined;
  if (hasArrived)
    return exitAt !== undefined && exitAt >= sentAt
      ? { cause: 'cutOff', exitAt }
      : only('noAnswer');
  const stoppedAt = exitAt ?? run?.signalledAt;
  if (stoppedAt !== undefined && stoppedAt <= endedAt)
    return { cause: 'sentToStopped', exitAt: stoppedAt };
  return only(problem === 'refused' && life ? 'portClosed' : 'noAnswer');
}

export function failuresOf(lives: readonly PodLife[], source: Source): Failure[] {
  const byUid = new Map(lives.map((life) => [life.track.object.metadata.uid, life]));
  return source.tracks.failed.flatMap((sample) => {
    const { failure: request, count, sentAt, endedAt } = sample;
    if (!request || endedAt > source.now || !concerns(sample, source)) return [];
    const call =
      request.calls.findLast(({ problem, status = 0 }) => problem !== undefined || status >= 400) ??
      request.calls[0];
    if (call === undefined) return [];
    const life = byUid.get(call.pod?.uid ?? '');
    const at = request.problem === 'timeout' ? sentAt : endedAt;
    return { at, count, life, status: request.status, ...causeOf(request, call, life) };
  });
}

/** Returns the number of failed requests, and their most common cause with its own number. */
export function describeFailures(failures: readonly Failure[], hidesCauses: boolean): Phrase {
  const sum = (list: readonly Failure[]): number =>
    list.reduce((total, { count }) => total + count, 0);
  const keyOf = ({ cause, status }: Failure): string =>
    cause === 'errorStatus' ? `${status}` : cause;
  const [main = []] = [...new Set(failures.map(keyOf))]
    .map((key) => failures.filter((each) => keyOf(each) === key))
    .sort((a, b) => sum(b) - sum(a));
  const [first] = main;
  const [count, total] = [sum(main), sum(failures)];
  if (hidesCauses || first === undefined) return say('failed', total);
  if (failures.every(({ exitAt }) => exitAt !== undefined) && count < total)
    return say('lostAtStop', total);
  if (first.cause === 'errorStatus') return say('errorStatus', count, total, first.status ?? 0);
  return count * 3 >= total * 2 ? say(first.cause, count, total) : say('failed', total);
}
