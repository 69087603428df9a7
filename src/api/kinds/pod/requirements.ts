/** The objects that a Pod needs before it can start. */
import type { Container, Pod, Volume } from '../../types.gen.ts';

/** A ConfigMap, Secret or claim that must exist, or one of its keys. */
export interface Requirement {
  readonly kind: string;
  readonly name: string;
  readonly key?: string;
}

interface Source {
  readonly name?: string | undefined;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
}

/** Returns what a reference requires, unless it is optional. */
export function required(kind: string, source: Source | undefined): Requirement[] {
  if (!source?.name || source.optional === true) return [];
  const { name, key, items = [] } = source;
  const keys = key === undefined ? items.map((item) => item.key) : [key];
  return keys.length === 0 ? [{ kind, name }] : keys.map((each) => ({ kind, name, key: each }));
}

const requiredByVolume = ({
  configMap,
  secret,
  persistentVolumeClaim,
  projected,
}: Volume): Requirement[] => [
  ...required('ConfigMap', configMap),
  ...required('Secret', { ...secret, name: secret?.secretName }),
  ...required('PersistentVolumeClaim', { name: persistentVolumeClaim?.claimName }),
  ...(projected?.sources ?? []).flatMap((source) => [
    ...required('ConfigMap', source.configMap),
    ...required('Secret', source.secret),
  ]),
];

const requiredByEnvironment = ({ env = [], envFrom = [] }: Container): Requirement[] => [
  ...envFrom.flatMap(({ configMapRef, secretRef }) => [
    ...required('ConfigMap', configMapRef),
    ...required('Secret', secretRef),
  ]),
  ...env.flatMap(({ valueFrom }) => [
    ...required('ConfigMap', valueFrom?.configMapKeyRef),
    ...required('Secret', valueFrom?.secretKeyRef),
  ]),
];

const containersOf = ({ spec }: Pod): Container[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
];

/** Returns a Pod's references that are not optional. */
export const requirementsOf = (pod: Pod): Requirement[] =>
  [
    ...(pod.spec?.volumes ?? []).flatMap(requiredByVolume),
    ...containersOf(pod).flatMap(requiredByEnvironment),
  ].filter(({ name }) => name !== 'kube-root-ca.crt');
