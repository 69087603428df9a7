/**
 * cluster-proportional-autoscaler: scales one workload by the number of nodes and cores.
 * Upstream: github.com/kubernetes-sigs/cluster-proportional-autoscaler.
 */
import { quantityMillis } from '../../api/quantity.ts';
import type { ConfigMap, Node } from '../../api/types.gen.ts';
import type { Program } from '../../host/index.ts';
import { type Reason, klog, objectPath, resources } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type JsonObject, isObject } from '../../lib/json.ts';
import { ControlLoop } from '../control-loop.ts';
import { readGoFlags } from '../go-flags.ts';
import { autoscalerFlags } from './flags.ts';
import { type NodeSize, expectedReplicas, parseParams } from './replicas.ts';

interface AutoscalerOptions {
  readonly configMap: { readonly name: string; readonly namespace: string };
  readonly defaults: JsonObject;
  readonly scalePath: string;
  readonly periodMs: number;
}

const because: Reason = ['replicas follow the size of the cluster'];

export const proportionalAutoscaler: Program = {
  name: 'cluster-proportional-autoscaler',
  onSigterm: 'go',
  *main(process) {
    const flags = readGoFlags(process, autoscalerFlags);
    if (flags === undefined) return 2;
    const logError = (message: string) => klog(process, 'E', 'autoscaler_server.go:120', message);
    const options = readOptions(flags, process.env['MY_POD_NAMESPACE']);
    if (typeof options === 'string') {
      logError(options);
      return 1;
    }
    const loop = ControlLoop.connect(process, logError);
    if (loop === undefined) return 1;
    const nodes = loop.watch<Node>(resources.Node);
    return yield* loop.run(function* () {
      const config = yield* ensureConfigMap(loop, options);
      if (config === undefined) return;
      const replicas = expectedReplicas(config.data ?? {}, nodes().map(sizeOf));
      if (typeof replicas === 'string') return logError(replicas);
      const path = options.scalePath;
      const scale = yield* loop.call<{ spec: { replicas?: number } }>({
        method: 'GET',
        path,
        because,
      });
      const before = scale?.spec.replicas ?? 0;
      if (scale === undefined || before === replicas) return;
      klog(
        process,
        'I',
        'k8sclient.go:273',
        `Replicas are not as expected : updating replicas from ${before} to ${replicas}`,
      );
      yield* loop.call({ method: 'PUT', path, body: { ...scale, spec: { replicas } }, because });
    }, options.periodMs);
  },
};

const sizeOf = ({ spec, status }: Node): NodeSize => ({
  cores: quantityMillis(String(status?.allocatable?.['cpu'] ?? 0)) / 1000,
  isSchedulable: spec.unschedulable !== true,
});

function readOptions(
  flags: ReadonlyMap<string, string>,
  ownNamespace = '',
): AutoscalerOptions | string {
  const target = (flags.get('target') ?? '').toLowerCase();
  const [, kind, workload] =
    /^(deployment|replicaset|replicationcontroller)\/(.+)$/.exec(target) ?? [];
  if (kind === undefined)
    return 'Target format error. Please use deployment/*, replicationcontroller/* or replicaset/* (not case sensitive).';
  const name = flags.get('configmap');
  if (!name) return '--configmap parameter cannot be empty';
  const namespace = flags.get('namespace') ?? ownNamespace;
  if (!namespace) return '--namespace parameter not set and failed to fallback';
  const periodMs = Number(flags.get('poll-period-seconds') ?? 10) * 1000;
  if (periodMs < 1000) return '--poll-period-seconds cannot be less than 1';
  const defaults = parseParams(flags.get('default-params') ?? '{}');
  if (defaults === undefined) return 'invalid argument for "--default-params" flag';
  const root = kind === 'replicationcontroller' ? '/api/v1' : '/apis/apps/v1';
  const scalePath = `${root}/namespaces/${namespace}/${kind}s/${workload}/scale`;
  return { configMap: { name, namespace }, defaults, scalePath, periodMs };
}

/** Reads the ConfigMap, or creates it with the default parameters if there are any. */
function* ensureConfigMap(
  loop: ControlLoop,
  { configMap: metadata, defaults }: AutoscalerOptions,
): Coroutine<ConfigMap | undefined> {
  const path = objectPath(resources.ConfigMap, `${metadata.namespace}/${metadata.name}`);
  const entries = Object.entries(defaults).map(([mode, params]) => [
    mode,
    JSON.stringify(params, isObject(params) ? Object.keys(params).toSorted() : null),
  ]);
  const found = yield* loop.call<ConfigMap>(
    { method: 'GET', path, because },
    entries.length > 0 ? [404] : [],
  );
  if (found !== undefined || loop.hasFailed) return found;
  return yield* loop.create<ConfigMap>(
    resources.ConfigMap,
    { metadata, data: Object.fromEntries(entries) },
    because,
  );
}
