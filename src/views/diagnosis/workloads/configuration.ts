/** Compares a Pod's ConfigMaps, Secrets and volumes with what its containers use. */
import type { ConfigMap, Pod } from '../../../api/types.gen.ts';
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { bindingsOf, type ConfigBinding } from '../../diagrams/config-bindings.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { type Examination, namespaceFlag } from '../examination.ts';
import { isBuiltIn, isWithin, nameOf } from '../objects.ts';
import { described, isChangedSince, type PodContainer, queryRun, quote } from './objects.ts';

interface Setting {
  readonly binding: ConfigBinding;
  /** The ConfigMap or Secret. */
  readonly object: ConfigMap;
  readonly isSecret: boolean;
  readonly value: string;
}

/** Returns the present values of the keys that a Pod uses. */
export function settingsOf(pod: Pod, { cluster }: Examination): Setting[] {
  function find(source: string): ConfigMap | undefined {
    const [kind = '', name = ''] = source.split('/');
    const object = cluster.find<ConfigMap>(kind, name, pod.metadata.namespace);
    return object && isBuiltIn(object) ? object : undefined;
  }
  const { containers, initContainers = [] } = pod.spec;
  const spec = { ...pod.spec, containers: [...initContainers, ...containers], initContainers: [] };
  return bindingsOf({ ...pod, spec }, (source) => Object.keys(find(source)?.data ?? {})).flatMap(
    (binding) => {
      const object = find(binding.source);
      const stored = object?.data?.[binding.key];
      if (object === undefined || typeof stored !== 'string') return [];
      const isSecret = binding.source.startsWith('Secret/');
      return { binding, object, isSecret, value: isSecret ? (decodeBase64(stored) ?? '') : stored };
    },
  );
}

/** Quotes a container's output without the values of its Secrets. */
export const quoteOutput = (text: string, pod: Pod, examination: Examination): string =>
  quote(
    settingsOf(pod, examination)
      .flatMap(({ isSecret, value }) => (isSecret ? value.split('\n') : []))
      .filter((line) => line.trim() !== '')
      .reduce((rest, line) => rest.replaceAll(line.trim(), '***'), text),
  );

/** Reports variables and files that have an old value, or a Secret's trailing newline. */
export async function checkSettings(
  { pod, spec, status }: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { uid, namespace } = pod.metadata;
  const settings = settingsOf(pod, examination).filter(
    ({ binding }) => binding.container === spec.name && binding.via !== 'file',
  );
  const padded = settings.find(
    ({ binding, isSecret, value }) => isSecret && binding.via === 'env' && /^.+\r?\n$/.test(value),
  );
  if (padded !== undefined) {
    const { key, name } = padded.binding;
    const source = nameOf(padded.object);
    const path = `{.data.${key.replaceAll('.', '\\.')}}`;
    return [
      {
        cause: { is: 'secretEndsWithNewline', source, key, name },
        command: `kubectl get secret ${source}${namespaceFlag(namespace)} -o jsonpath='${path}' | base64 -d | od -c`,
      },
    ];
  }
  const startedAt = status.state?.running?.startedAt;
  const changed = settings.filter(({ object }) => isChangedSince(object, startedAt, examination));
  if (changed.length === 0) return [];
  const bindings = changed.map(({ binding }) => binding);
  const { configValues = [] } =
    (await examination.world.queryMachine(examination.observer.machineOf(pod), {
      type: 'config-values',
      uid,
      bindings,
    })) ?? {};
  const outdated = changed.find(
    ({ value }, at) => configValues[at]?.isRunning && configValues[at].value !== value,
  );
  if (outdated === undefined) return [];
  const { source, name, via } = outdated.binding;
  return [
    {
      cause: { is: 'configurationOutdated', source, name, via },
      command: `kubectl exec ${nameOf(pod)} -c ${spec.name}${namespaceFlag(namespace)} -- ${via === 'env' ? 'printenv' : 'cat'} ${name}`,
    },
  ];
}

/** Reports a claim that is mounted beside the directory in which the image keeps its data. */
export async function checkDataPath(
  { pod, spec, status }: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { volumeMounts = [], command, args, env, workingDir } = spec;
  const mountPath = volumeMounts.find((mount) =>
    pod.spec.volumes?.some(
      ({ name, persistentVolumeClaim }) => name === mount.name && persistentVolumeClaim,
    ),
  )?.mountPath;
  if (mountPath === undefined) return [];
  const settings = settingsOf(pod, examination).map(({ value }) => value);
  // The program may have been told to use the volume.
  if (JSON.stringify([command, args, env, workingDir, settings]).includes(mountPath)) return [];
  const { dataPaths } = await queryRun(pod, status.containerID, examination);
  const [dataPath] = dataPaths;
  const isMounted = dataPaths.some((path) =>
    volumeMounts.some(
      (mount) => isWithin(path, mount.mountPath) || isWithin(mount.mountPath, path),
    ),
  );
  if (dataPath === undefined || isMounted) return [];
  return described(pod, { is: 'dataOutsideVolume', container: spec.name, dataPath, mountPath });
}
