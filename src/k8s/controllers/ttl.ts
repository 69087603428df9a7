/**
 * Annotates Nodes with how long kubelets may cache Secrets and ConfigMaps. The TTL grows with the
 * number of nodes. Upstream: pkg/controller/ttl/ttl_controller.go.
 */
import {
  defineController,
  enqueueSelf,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
} from '../client/index.ts';

export const ttlAnnotation = 'node.alpha.kubernetes.io/ttl';

/** The TTL for up to `to` nodes. It only drops to the previous step below `from` nodes. */
const steps = [
  { from: 0, to: 100, seconds: 0 },
  { from: 90, to: 500, seconds: 15 },
  { from: 450, to: 1_000, seconds: 30 },
  { from: 900, to: 2_000, seconds: 60 },
  { from: 1_800, to: Infinity, seconds: 300 },
] as const;

/** Returns the TTL in seconds for a cluster of this many nodes. */
export const ttlFor = (nodes: number): number =>
  (steps.find(({ to }) => nodes <= to) ?? steps[0]).seconds;

export const ttlController = defineController({
  name: 'ttl-controller',
  watches: { Node: enqueueSelf },
  reconcile,
});

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const node = view.get('Node', key);
  if (node === undefined) return nothingToDo;
  const { annotations } = node.metadata;
  const now = Number(annotations?.[ttlAnnotation] ?? Number.NaN);
  const count = view.of('Node').size;
  const known = steps.find(({ seconds }) => seconds === now);
  if (known !== undefined && known.from <= count && count <= known.to) return nothingToDo;
  const seconds = ttlFor(count);
  return {
    writes: [
      {
        verb: 'patch',
        kind: 'Node',
        key,
        body: { metadata: { annotations: { [ttlAnnotation]: String(seconds) } } },
        accepts: [404],
        because: ['there are {} nodes', count],
      },
    ],
  };
}
