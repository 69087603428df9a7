/** Recognizes the Pods of ingress-nginx, and the Ingresses that each one serves. */
import type { Ingress, IngressClass, Pod } from '../api/types.gen.ts';
import type { ClusterState } from './cluster-state.ts';

/** The Ingresses and IngressClasses of a cluster. */
export type IngressSource = Pick<ClusterState, 'of' | 'find'>;

export const isIngressController = ({ metadata }: Pod): boolean =>
  metadata.labels?.['app.kubernetes.io/name'] === 'ingress-nginx';

export const isTraefik = ({ spec }: Pod): boolean =>
  spec.containers.some(({ image = '' }) => /(^|[/-])traefik(:|@|$)/.test(image));

export function isServedBy(
  controller: Pod,
  { metadata, spec }: Ingress,
  cluster: Pick<IngressSource, 'find'>,
): boolean {
  const args = controller.spec.containers.flatMap((container) => container.args ?? []);
  const flag = (name: string): string | undefined =>
    args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
  const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
  if (spec.ingressClassName === undefined)
    return annotated === undefined
      ? flag('watch-ingress-without-class') === 'true'
      : annotated === (flag('ingress-class') ?? 'nginx');
  const found = cluster.find<IngressClass>('IngressClass', spec.ingressClassName);
  return found?.spec?.controller === (flag('controller-class') ?? 'k8s.io/ingress-nginx');
}
