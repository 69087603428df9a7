/**
 * The HorizontalPodAutoscaler controller: every 15 s it fetches the usage of a target's Pods and
 * sets the target's replicas. Without autoscalers it does no work. Upstream:
 * pkg/controller/podautoscaler/horizontal.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import { matches, parseSelector } from '../../../api/selectors.ts';
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
} from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import {
  type ApiResponse,
  type ControllerContext,
  type EventDraft,
  EventRecorder,
  toWriteFailure,
  isOk,
  objectPath,
  resources,
  type ServedResource,
  type Reason,
  releaseOf,
} from '../../client/index.ts';
import type { ControllerManagerOptions, StartController } from '../options.ts';
import { type ScalingHistory, normalizeDesiredReplicas } from './limits.ts';
import { computeReplicasForMetrics, type ReplicaProposal } from './metrics.ts';
import { fetchUsage } from './metrics-client.ts';

type Autoscaler = HorizontalPodAutoscaler;

interface Scale {
  readonly metadata: object;
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number; readonly selector?: string };
}

export const horizontalPodAutoscaler: StartController = (context, options) => {
  new HorizontalController(context, options).start();
};

class HorizontalController {
  private readonly context: ControllerContext;
  private readonly options: ControllerManagerOptions;
  private readonly recorder: EventRecorder;
  private readonly address: number;
  private readonly histories = new Map<string, ScalingHistory>();

  constructor(context: ControllerContext, options: ControllerManagerOptions) {
    this.context = context;
    this.options = options;
    this.recorder = new EventRecorder(context.client, { component: 'horizontal-pod-autoscaler' });
    const { process } = context.client;
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  start(): void {
    const { informers, client } = this.context;
    const syncsAtOnce = releaseHas(releaseOf(client.process), 'autoscalerSyncsAtOnce');
    informers.of('Pod');
    informers.of('HorizontalPodAutoscaler').on({
      added: (autoscaler) => {
        const key = keyOf(autoscaler);
        if (this.histories.has(key)) return;
        this.histories.set(key, {
          recommendations: [],
          changes: [],
          defaultWindowMs: this.options.downscaleStabilizationMs,
        });
        this.requeue(key);
        if (syncsAtOnce && informers.hasSynced) this.reconcile(autoscaler);
      },
      updated: (autoscaler, old) => {
        if (syncsAtOnce && informers.hasSynced && !isDeepEqual(autoscaler.spec, old.spec))
          this.reconcile(autoscaler);
      },
    });
  }

  /** Called by the kernel only: reconciles one autoscaler. */
  receive({ key }: { readonly key: string }): void {
    const autoscaler = this.context.informers.of('HorizontalPodAutoscaler').store.get(key);
    if (autoscaler === undefined) {
      this.histories.delete(key);
      return;
    }
    this.requeue(key);
    this.reconcile(autoscaler);
  }

  private reconcile(autoscaler: Autoscaler): void {
    new AutoscalerSync(
      this.context,
      this.options.served,
      this.recorder,
      autoscaler,
      this.histories.get(keyOf(autoscaler)) as ScalingHistory,
    ).run();
  }

  private requeue(key: string): void {
    this.context.client.process.site.after(this.options.autoscalerPeriodMs, this.address, { key });
  }
}

/** One reconciliation of one autoscaler, as a sequence of requests. */
class AutoscalerSync {
  private readonly context: ControllerContext;
  private readonly served: readonly ServedResource[];
  private readonly recorder: EventRecorder;
  private readonly autoscaler: Autoscaler;
  private readonly memory: ScalingHistory;
  private conditions: readonly HorizontalPodAutoscalerCondition[];

  constructor(
    context: ControllerContext,
    served: readonly ServedResource[],
    recorder: EventRecorder,
    autoscaler: Autoscaler,
    memory: ScalingHistory,
  ) {
    this.context = context;
    this.served = served;
    this.recorder = recorder;
    this.autoscaler = autoscaler;
    this.memory = memory;
    this.conditions = autoscaler.status?.conditions ?? [];
  }

  private get nowMs(): number {
    return this.context.client.process.site.clock;
  }

  run(): void {
    const { kind, name, apiVersion = '' } = this.autoscaler.spec.scaleTargetRef;
    const target = this.served.find(
      (one) =>
        one.kind === kind &&
        `${one.group === '' ? '' : `${one.group}/`}${one.version}` === apiVersion,
    );
    if (target === undefined) {
      return this.onGetScaleFailed(`no matches for kind "${kind}" in version "${apiVersion}"`);
    }
    const path = objectPath(target, `${this.autoscaler.metadata.namespace}/${name}`, 'scale');
    this.context.client.request({ method: 'GET', path }, (response) => {
      if (!isOk(response)) return this.onGetScaleFailed(messageOf(response));
      this.setCondition(
        'AbleToScale',
        'True',
        'SucceededGetScale',
        "the HPA controller was able to get the target's current scale",
      );
      this.onScale(path, response.body as unknown as Scale);
    });
  }

  private onGetScaleFailed(why: string): void {
    this.recordEvent('Warning', 'FailedGetScale', why);
    this.setCondition(
      'AbleToScale',
      'False',
      'FailedGetScale',
      `the HPA controller was unable to get the target's current scale: ${why}`,
    );
    this.updateStatus({});
  }

  private onScale(path: string, scale: Scale): void {
    const { spec, metadata } = this.autoscaler;
    const current = scale.spec?.replicas ?? 0;
    const { minReplicas = 1, maxReplicas } = spec;
    const counts = { currentReplicas: scale.status?.replicas ?? current };
    if (current === 0) {
      this.setCondition(
        'ScalingActive',
        'False',
        'ScalingDisabled',
        'scaling is disabled since the replica count of the target is zero',
      );
      return this.updateStatus({ ...counts, desiredReplicas: 0 });
    }
    if (current > maxReplicas) {
      return this.rescale(
        path,
        scale,
        maxReplicas,
        'Current number of replicas above Spec.MaxReplicas',
        counts,
      );
    }
    if (current < minReplicas) {
      return this.rescale(
        path,
        scale,
        minReplicas,
        'Current number of replicas below Spec.MinReplicas',
        counts,
      );
    }
    const selector = scale.status?.selector ?? '';
    if (selector === '') {
      const message = "the HPA target's scale is missing a selector";
      this.setCondition('ScalingActive', 'False', 'InvalidSelector', message);
      this.recordEvent('Warning', 'SelectorRequired', 'selector is required');
      return this.updateStatus(counts);
    }
    const { client, informers } = this.context;
    const { namespace = '' } = metadata;
    fetchUsage(client, namespace, selector, (usage) => {
      const wanted = parseSelector(selector);
      const pods = informers
        .of('Pod')
        .store.inNamespace(namespace)
        .filter((pod) => matches(wanted, pod.metadata.labels));
      const computed = computeReplicasForMetrics(this.autoscaler, {
        current,
        pods,
        usage,
        nowMs: this.nowMs,
        release: releaseOf(client.process),
        behavior: spec.behavior,
      });
      this.onReplicasComputed(path, scale, computed);
    });
  }

  private onReplicasComputed(path: string, scale: Scale, computed: ReplicaProposal): void {
    const current = scale.spec?.replicas ?? 0;
    const counts = { currentReplicas: scale.status?.replicas ?? current };
    for (const { reason, message } of computed.failures)
      this.recordEvent('Warning', reason, message);
    const [failure] = computed.failures;
    if (computed.replicas === undefined) {
      const { reason = '', message = '' } = failure ?? {};
      this.setCondition(
        'ScalingActive',
        'False',
        reason,
        `the HPA was unable to compute the replica count: ${message}`,
      );
      this.recordEvent('Warning', 'FailedComputeMetricsReplicas', computed.error ?? '');
      return this.updateStatus({ ...counts, currentMetrics: computed.statuses });
    }
    this.setCondition(
      'ScalingActive',
      'True',
      'ValidMetricFound',
      `the HPA was able to successfully calculate a replica count from ${computed.metric}`,
    );
    const { replicas, able, limited } = normalizeDesiredReplicas(
      this.autoscaler,
      this.memory,
      current,
      computed.replicas,
      this.nowMs,
    );
    this.setCondition('AbleToScale', 'True', able.reason, able.message);
    this.setCondition('ScalingLimited', limited.status, limited.reason, limited.message);
    const more = { ...counts, currentMetrics: computed.statuses };
    if (replicas === current) return this.updateStatus({ ...more, desiredReplicas: replicas });
    const reason =
      replicas > current ? `${computed.metric} above target` : 'All metrics below target';
    this.rescale(path, scale, replicas, reason, more);
  }

  private rescale(
    path: string,
    scale: Scale,
    replicas: number,
    reason: string,
    more: Partial<HorizontalPodAutoscalerStatus>,
  ): void {
    const body = { ...scale, spec: { ...scale.spec, replicas } } as never;
    const because: Reason = ['{}: {}', this.autoscaler.metadata.name, reason];
    this.context.client.request({ method: 'PUT', path, body, because }, (response) => {
      if (!isOk(response)) {
        const error = messageOf(response);
        this.recordEvent(
          'Warning',
          'FailedRescale',
          `New size: ${replicas}; reason: ${reason}; error: ${error}`,
        );
        this.setCondition(
          'AbleToScale',
          'False',
          'FailedUpdateScale',
          `the HPA controller was unable to update the target scale: ${error}`,
        );
        return this.updateStatus(more);
      }
      this.setCondition(
        'AbleToScale',
        'True',
        'SucceededRescale',
        `the HPA controller was able to update the target scale to ${replicas}`,
      );
      this.recordEvent('Normal', 'SuccessfulRescale', `New size: ${replicas}; reason: ${reason}`);
      if (releaseHas(releaseOf(this.context.client.process), 'autoscalerScalesToZero'))
        this.setCondition(
          'ScaledToZero',
          'False',
          'NotScaledToZero',
          'the HPA controller did not scale the workload to zero',
        );
      this.memory.changes.push({ at: this.nowMs, by: replicas - (scale.spec?.replicas ?? 0) });
      this.memory.changes.splice(0, Math.max(0, this.memory.changes.length - 100));
      this.updateStatus({
        ...more,
        desiredReplicas: replicas,
        lastScaleTime: formatTime(this.nowMs),
      });
    });
  }

  private recordEvent(type: EventDraft['type'], reason: string, message: string): void {
    this.recorder.record(this.autoscaler, { type, reason, message });
  }

  private setCondition(type: string, status: string, reason: string, message: string): void {
    const before = this.conditions.find((condition) => condition.type === type);
    const lastTransitionTime =
      before?.status === status && before.lastTransitionTime !== undefined
        ? before.lastTransitionTime
        : formatTime(this.nowMs);
    const next = { type, status, lastTransitionTime, reason, message };
    this.conditions =
      before === undefined
        ? [...this.conditions, next]
        : this.conditions.map((condition) => (condition === before ? next : condition));
  }

  /** Writes the status if it has changed. */
  private updateStatus(more: Partial<HorizontalPodAutoscalerStatus>): void {
    const { status, metadata } = this.autoscaler;
    const next = {
      ...status,
      desiredReplicas: status?.desiredReplicas ?? 0,
      ...more,
      conditions: this.conditions,
    };
    if (isDeepEqual(status, next)) return;
    const path = objectPath(resources.HorizontalPodAutoscaler, keyOf(this.autoscaler), 'status');
    const body = { ...this.autoscaler, status: next } as never;
    const because: Reason = ['what {} found', metadata.name];
    this.context.client.request({ method: 'PUT', path, body, because }, () => undefined);
  }
}

const messageOf = ({ status, body }: ApiResponse): string => toWriteFailure(status, body).message;
