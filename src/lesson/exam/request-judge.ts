/** Sends the requests of a task's `request` goals after the hand-in, and scores their outcomes. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import {
  goalRequestOf,
  type RequestOutcome,
  type RequestTarget,
  requestTimeoutMs,
} from '../../trace/goal-request.ts';
import { requestInput } from '../../trace/goal-route.ts';
import { clusterNamesOf } from '../../world/definition.ts';
import type { World } from '../../world/index.ts';
import { explainOutcome, targetIn } from '../goals/request-goal.ts';
import { RequestRound } from '../goals/request-round.ts';
import type { RequestTest } from '../lesson.ts';
import type { GoalScore } from './score.ts';

const pollMs: Ms = 100;

export class RequestJudge {
  private readonly state: ClusterState;
  private round: RequestRound | undefined;

  /** @param state the current cluster state, which the caller keeps up to date. */
  constructor(state: ClusterState) {
    this.state = state;
  }

  handleEntry(entry: TraceEntry): void {
    const record = goalRequestOf(entry);
    if (record === undefined) return;
    if (record.outcome === undefined) this.round = new RequestRound(record.sentAt);
    this.round?.add(record, this.state);
  }

  score(id: string, test: RequestTest, world: World, handedInAt: Ms): GoalScore {
    const target = targetIn(test, clusterNamesOf(world.definition)[0]);
    const outcome = this.send(target, world) ?? this.send(target, world);
    const why = explainOutcome(test, outcome ?? { problem: 'no-sender' });
    if (why === undefined) return { id, points: 0, isMet: true };
    return { id, points: 0, isMet: false, why, moment: { is: 'end', at: handedInAt } };
  }

  /** Sends one request. Returns undefined if its route changed, or its sender stopped. */
  private send(target: RequestTarget, world: World): RequestOutcome | undefined {
    const at = world.now + 1;
    world.enter({ at, input: requestInput(target, this.state) });
    while (world.now <= at + requestTimeoutMs) {
      world.runUntil(world.now + pollMs);
      const outcome = this.round?.outcomeOf(target);
      if (outcome !== undefined) return outcome;
    }
    return undefined;
  }
}
