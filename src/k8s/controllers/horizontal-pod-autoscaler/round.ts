/**
 * One round of an autoscaler: it reads the target's scale, reads the usage, writes the scale and
 * writes its status. Any answer may skip ahead. The rules are those of
 * pkg/controller/podautoscaler/horizontal.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import { matches, parseSelector } from '../../../api/selectors.ts';
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerStatus,
  Pod,
  Scale,
} from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Json } from '../../../lib/json.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import {
  type ApiClient,
  type ApiResponse,
  type EventRecorder,
  type Informer,
  type Reason,
  type Resource,
  groupVersionOf,
  isOk,
  objectPath,
  releaseOf,
  resources,
  toWriteFailure,
} from '../../client/index.ts';
import type { Condition } from '../condition.ts';
import { type ConditionReason, conditionsByReason } from './conditions.ts';
import { fetchUsage, type UsageByPod } from './metrics-client.ts';
import { type Reading, readMetric } from './readings.ts';
import type { ScalingHistory } from './scaling-history.ts';

interface RoundContext {
  readonly client: ApiClient;
  readonly recorder: EventRecorder;
  readonly pods: Informer<Pod>;
  readonly served: readonly Resource[];
}

/** The scale subresource of the autoscaler's target. */
interface Target {
  readonly path: string;
  readonly scale: Scale;
  readonly current: number;
}

const errorOf = ({ status, body }: ApiResponse): string => toWriteFailure(status, body).message;

export class Round {
  private readonly context: RoundContext;
  private readonly autoscaler: HorizontalPodAutoscaler;
  private readonly namespace: string;
  private readonly history: ScalingHistory;
  private readonly conditions: Map<string, Condition>;
  private status: HorizontalPodAutoscalerStatus;

  constructor(context: RoundContext, autoscaler: HorizontalPodAutoscaler, history: ScalingHistory) {
    const { metadata, status } = autoscaler;
    this.context = context;
    this.autoscaler = autoscaler;
    this.namespace = metadata.namespace ?? '';
    this.history = history;
    this.conditions = new Map(status?.conditions?.map((one) => [one.type, one]));
    this.status = { ...status, desiredReplicas: status?.desiredReplicas ?? 0 };
  }

  start(): void {
    const { client, served } = this.context;
    const { kind, apiVersion = '', name } = this.autoscaler.spec.scaleTargetRef;
    const fail = (error: string): void => {
      this.warn('FailedGetScale', error);
      this.report('FailedGetScale', error).finish();
    };
    const resource = served.find((one) => one.kind === kind && groupVersionOf(one) === apiVersion);
    if (resource === undefined)
      return fail(`no matches for kind "${kind}" in version "${apiVersion}"`);
    const path = objectPath(resource, `${this.namespace}/${name}`, 'scale');
    client.request({ method: 'GET', path }, (response) => {
      if (!isOk(response)) return fail(errorOf(response));
      const scale = response.body as unknown as Scale;
      this.receiveScale({ path, scale, current: scale.spec?.replicas ?? 0 });
    });
  }

  private receiveScale(target: Target): void {
    const { scale, current } = target;
    const { minReplicas: min = 1, maxReplicas: max } = this.autoscaler.spec;
    this.report('SucceededGetScale');
    this.status = { ...this.status, currentReplicas: scale.status?.replicas ?? current };
    if (current === 0) return this.report('ScalingDisabled').finish({ desiredReplicas: 0 });
    if (current > max || current < min) {
      const [bound, side] = current > max ? [max, 'above Spec.Max'] : [min, 'below Spec.Min'];
      return this.resize(target, bound, `Current number of replicas ${side}Replicas`);
    }
    const selector = scale.status?.selector;
    if (!selector) {
      this.warn('SelectorRequired', 'selector is required');
      return this.report('InvalidSelector').finish();
    }
    fetchUsage(this.context.client, this.namespace, selector, (usage) =>
      this.followReadings(target, this.readMetrics(current, selector, usage)),
    );
  }

  private readMetrics(current: number, selector: string, usage: UsageByPod | string): Reading[] {
    const { metrics = [], behavior } = this.autoscaler.spec;
    const requirements = parseSelector(selector);
    const pods = this.context.pods.store
      .inNamespace(this.namespace)
      .filter(({ metadata }) => matches(requirements, metadata.labels));
    const release = releaseOf(this.context.client.process);
    const workload = { current, pods, usage, behavior, release, nowMs: this.clock };
    return metrics.map((metric) => readMetric(metric, workload));
  }

  private followReadings(target: Target, readings: readonly Reading[]): void {
    const { current } = target;
    // A failed metric has an entry too, because readers match them by position.
    const currentMetrics = readings.map((one) => ('status' in one ? one.status : { type: '' }));
    this.status = { ...this.status, currentMetrics };
    const failures = readings.filter((one) => 'problem' in one);
    const proposals = readings.filter((one) => 'replicas' in one);
    const [highest] = proposals.sort((a, b) => b.replicas - a.replicas);
    for (const { reason, problem } of failures) this.warn(reason, problem);

    // A failed metric might need the replicas that the others would remove.
    if (highest === undefined || (failures.length > 0 && highest.replicas < current)) {
      const { reason = '', problem = '', error = '' } = failures[0] ?? {};
      const share = `${failures.length} invalid out of ${readings.length}`;
      this.warn(
        'FailedComputeMetricsReplicas',
        `invalid metrics (${share}), first error is: ${error}`,
      );
      return this.report('FailedGetMetric', problem, reason).finish();
    }
    const { spec } = this.autoscaler;
    const { replicas, reasons } = this.history.propose(spec, current, highest.replicas, this.clock);
    this.report('ValidMetricFound', highest.label);
    for (const reason of reasons) this.report(reason);
    if (replicas === current) return this.finish({ desiredReplicas: current });
    const why = replicas > current ? `${highest.label} above target` : 'All metrics below target';
    this.resize(target, replicas, why);
  }

  private resize({ path, scale, current }: Target, replicas: number, why: string): void {
    const { client, recorder } = this.context;
    const body = { ...scale, spec: { ...scale.spec, replicas } } as unknown as Json;
    const because: Reason = ['{}: {}', this.autoscaler.metadata.name, why];
    const message = `New size: ${replicas}; reason: ${why}`;
    client.request({ method: 'PUT', path, body, because }, (response) => {
      if (!isOk(response)) {
        this.warn('FailedRescale', `${message}; error: ${errorOf(response)}`);
        return this.report('FailedUpdateScale', errorOf(response)).finish();
      }
      this.history.recordChange(replicas - current, this.clock);
      recorder.record(this.autoscaler, { type: 'Normal', reason: 'SuccessfulRescale', message });
      this.report('SucceededRescale', String(replicas));
      if (releaseHas(releaseOf(client.process), 'autoscalerScalesToZero'))
        this.report('NotScaledToZero');
      this.finish({ desiredReplicas: replicas, lastScaleTime: formatTime(this.clock) });
    });
  }

  /** Writes the status, if it has changed. */
  private finish(outcome?: HorizontalPodAutoscalerStatus): void {
    const { autoscaler } = this;
    const status = { ...this.status, ...outcome, conditions: [...this.conditions.values()] };
    if (isDeepEqual(status, autoscaler.status)) return;
    const path = objectPath(resources.HorizontalPodAutoscaler, keyOf(autoscaler), 'status');
    const body = { ...autoscaler, status } as unknown as Json;
    const because: Reason = ['what {} found', autoscaler.metadata.name];
    this.context.client.request({ method: 'PUT', path, body, because }, () => undefined);
  }

  /** Sets a condition. It keeps its transition time unless its status changes. */
  private report(key: ConditionReason, detail = '', reason: string = key): this {
    const { type, status, message } = conditionsByReason[key];
    const old = this.conditions.get(type);
    const since = old?.status === status ? old.lastTransitionTime : undefined;
    const lastTransitionTime = since ?? formatTime(this.clock);
    this.conditions.set(type, {
      type,
      status,
      lastTransitionTime,
      reason,
      message: message + detail,
    });
    return this;
  }

  private warn(reason: string, message: string): void {
    this.context.recorder.record(this.autoscaler, { type: 'Warning', reason, message });
  }

  private get clock(): number {
    return this.context.client.process.site.clock;
  }
}
