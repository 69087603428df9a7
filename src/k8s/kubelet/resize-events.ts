/** The Events about an in-place resize. Upstream: pkg/kubelet/events/resize.go. */
import type { Pod } from '../../api/types.gen.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import type { PodContext } from './context.ts';
import type { PendingResize } from './resize.ts';

const verbs = {
  Started: 'started',
  Completed: 'completed',
  Deferred: 'Deferred',
  Infeasible: 'Infeasible',
  Error: 'error',
};

/** The fields of the JSON in a message, in their order. */
const fields = [
  'initContainers',
  'containers',
  'name',
  'resources',
  'limits',
  'requests',
  'cpu',
  'ephemeral-storage',
  'memory',
  'generation',
  'error',
];

/** Records a step of a resize, if the kubelet's release reports it. */
export function recordResize(
  kubelet: PodContext,
  pod: Pod,
  step: 'Started' | 'Completed' | PendingResize['reason'],
  error?: string,
): void {
  const { version } = kubelet.config;
  const isDetailed = releaseHas(version, 'resizeProgressEvents');
  if (!isDetailed && !(step === 'Completed' && releaseHas(version, 'resizeCompletedEvent'))) return;
  const { initContainers, containers } = pod.spec;
  const generation = isDetailed ? pod.metadata.generation : undefined;
  const summary = JSON.stringify({ initContainers, containers, generation, error }, fields);
  kubelet.recordEvent(pod, {
    type: error === undefined ? 'Normal' : 'Warning',
    reason: `Resize${step}`,
    message: `Pod resize ${verbs[step]}: ${summary}`,
  });
}
