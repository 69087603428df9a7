/**
 * The simulation kernel: time, random numbers, events, statecharts, coroutines, the trace and
 * shards. It does not depend on Kubernetes.
 */
export { assert } from './assert.ts';
export { type Ms, timeResolution, minute, second, roundTime } from './time.ts';
export { SeededRandom } from './random.ts';
export { type RecordedChoices, Choices } from './choices.ts';
export { wordOf } from './hash.ts';
export type { ScheduledEvent } from './queue.ts';
export { type EventReceiver, Site, type TimerHandle } from './site.ts';
export { type ShardMessage, Shard, type ShardPlan } from './shard.ts';
export {
  type CoroutineRequestHandler,
  blocked,
  type CoroutineRequest,
  type Coroutine,
  CoroutineRunner,
} from './coroutine.ts';
export { Chart, type ChartEvent, type ChartPort, type ChartState } from './chart.ts';
export { ChartGroup, type ChartInstance } from './chart-group.ts';
export { ChartLog, type ChartTransition } from './chart-log.ts';
export { Actor } from './actor.ts';
export type { TraceEntry, TraceRecord, TraceSink } from './trace.ts';
export { historyHash, shardRunLimits, runLockstep } from './lockstep.ts';
export {
  type HoldableQueue,
  type HoldReport,
  type Holds,
  maxNamedItems,
  type QueueContents,
} from './holds.ts';
