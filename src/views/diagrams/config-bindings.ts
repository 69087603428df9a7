/** Finds the variables and files through which a container gets the keys of ConfigMaps and Secrets. */
import type { Container, KeyToPath, Pod, Volume } from '../../api/types.gen.ts';
import { normalizePath } from '../../host/index.ts';

export interface ConfigBinding {
  readonly container: string;
  readonly via: 'env' | 'file' | 'subPath';
  /** The variable's name, or the file's path. */
  readonly name: string;
  readonly key: string;
  /** `ConfigMap/shop` or `Secret/login`. */
  readonly source: string;
}

/** Returns the keys of `ConfigMap/shop` or `Secret/login`. */
type KeysOf = (source: string) => readonly string[];

interface Reference {
  readonly name?: string;
  readonly items?: readonly KeyToPath[];
}

const sourceOf = (configMap?: Reference, secret?: Reference): string | undefined =>
  configMap ? `ConfigMap/${configMap.name}` : secret && `Secret/${secret.name}`;

/** Returns a Pod's bindings. Of several with the same name, the last wins, as in the kubelet. */
export function bindingsOf({ spec }: Pod, keysOf: KeysOf): ConfigBinding[] {
  const sidecars = (spec.initContainers ?? []).filter((each) => each.restartPolicy === 'Always');
  return [...spec.containers, ...sidecars].flatMap((container) => [
    ...variablesOf(container, keysOf),
    ...filesOf(container, spec.volumes ?? [], keysOf),
  ]);
}

function variablesOf({ name: container, env, envFrom }: Container, keysOf: KeysOf) {
  const found = new Map<string, ConfigBinding>();
  const bind = (name: string, source: string | undefined, key = ''): void => {
    if (source === undefined) found.delete(name);
    else found.set(name, { container, via: 'env', name, source, key });
  };
  for (const { prefix = '', configMapRef, secretRef } of envFrom ?? []) {
    const source = sourceOf(configMapRef, secretRef);
    for (const key of source === undefined ? [] : keysOf(source)) bind(prefix + key, source, key);
  }
  for (const { name, valueFrom } of env ?? []) {
    const { configMapKeyRef, secretKeyRef } = valueFrom ?? {};
    bind(name, sourceOf(configMapKeyRef, secretKeyRef), (configMapKeyRef ?? secretKeyRef)?.key);
  }
  return found.values();
}

function filesOf(
  { name: container, volumeMounts = [] }: Container,
  volumes: readonly Volume[],
  keysOf: KeysOf,
) {
  const found = new Map<string, ConfigBinding>();
  for (const { name: volumeName, mountPath, subPath = '', subPathExpr } of volumeMounts) {
    const volume = volumes.find(({ name }) => name === volumeName);
    if (volume === undefined || subPathExpr !== undefined) continue;
    const via = subPath === '' ? 'file' : 'subPath';
    for (const { configMap, secret } of projectionsOf(volume)) {
      const source = sourceOf(configMap, secret);
      // Every Pod has this one, for its service account.
      if (source === undefined || source === 'ConfigMap/kube-root-ca.crt') continue;
      const items = (configMap ?? secret)?.items ?? [];
      const all = items.length > 0 ? items : keysOf(source).map((key) => ({ key, path: key }));
      for (const { key, path } of all) {
        const isMounted = subPath === '' || `${path}/`.startsWith(`${subPath}/`);
        const name = normalizePath(`${mountPath}/${path.slice(subPath.length)}`);
        if (isMounted) found.set(name, { container, via, name, source, key });
      }
    }
  }
  return found.values();
}

function projectionsOf({
  configMap,
  secret,
  projected,
}: Volume): readonly { readonly configMap?: Reference; readonly secret?: Reference }[] {
  if (configMap !== undefined) return [{ configMap }];
  if (secret !== undefined) return [{ secret: { ...secret, name: secret.secretName ?? '' } }];
  return projected?.sources ?? [];
}
