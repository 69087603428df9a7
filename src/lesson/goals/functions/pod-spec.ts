/** Functions that read a Pod, or a workload's Pod template, by meaning. */
import type { Container, EnvVar, Node, PodSpec, Taint, Volume } from '../../../api/types.gen.ts';
import { normalizePath } from '../../../host/files/file-paths.ts';
import { matchesRequiredAffinity, tolerates } from '../../../k8s/client/placement.ts';
import { expandVariables } from '../../../k8s/kubelet/expansion.ts';
import { resolveVariables, variableKinds } from '../container-variables.ts';
import { cleanPath } from '../meaning.ts';
import { toApiObject } from '../values.ts';
import type { FunctionContext, LessonFunction } from './lesson-function.ts';

export interface Workload {
  readonly spec: PodSpec & { readonly template?: Workload; readonly jobTemplate?: Workload };
}

/** The fields of a Pod's security context that a container inherits. */
const inheritedFields =
  /^(?:runAs.*|seccompProfile|appArmorProfile|seLinuxOptions|windowsOptions)$/;

/** Returns a signature with and without a container's name as the last argument. */
const perContainer = (args: string, result: string): string[] => [
  `(${args}): ${result}`,
  `(${args}, string): ${result}`,
];

export const podSpecFunctions: readonly LessonFunction[] = [
  { name: 'podSpecOf', signatures: ['(dyn): $PodSpec'], call: (_, of: Workload) => podSpecOf(of) },
  {
    name: 'containerOf',
    signatures: perContainer('dyn', '$Container'),
    call: (_, of: Workload, name?: string) => containerOf(of, name),
  },
  {
    name: 'envOf',
    signatures: perContainer('dyn', 'map<string, string>'),
    kinds: variableKinds,
    call: (context, of: Workload, name?: string) =>
      Object.fromEntries(
        [...variablesOf(context, of, name)].map(([key, { value = '' }]) => [key, value]),
      ),
  },
  {
    name: 'envSourcesOf',
    signatures: perContainer('dyn', 'map<string, string>'),
    kinds: variableKinds,
    call: (context, of: Workload, name?: string) =>
      Object.fromEntries(
        [...variablesOf(context, of, name)].map(([key, each]) => [key, sourceOfVariable(each)]),
      ),
  },
  {
    name: 'commandOf',
    signatures: perContainer('dyn', 'list<string>'),
    kinds: variableKinds,
    call: (context, of: Workload, name?: string) => {
      const { command = [], args = [] } = containerOf(of, name);
      const variables = variablesOf(context, of, name);
      return withoutUnusedArguments([...command, ...args]).map((word) =>
        expandVariables(word, (key) => variables.get(key)?.value),
      );
    },
  },
  {
    name: 'mountAt',
    signatures: perContainer('dyn, string', '$Mount'),
    call: (_, of: Workload, path: string, name?: string) => mountAt(of, normalizePath(path), name),
  },
  {
    name: 'securityContextOf',
    signatures: perContainer('dyn', '$SecurityContext'),
    call: (_, of: Workload, name?: string) => {
      const own = containerOf(of, name).securityContext;
      const ofPod = Object.entries(podSpecOf(of).securityContext ?? {});
      return {
        privileged: false,
        runAsNonRoot: false,
        readOnlyRootFilesystem: false,
        allowPrivilegeEscalation: true,
        ...Object.fromEntries(ofPod.filter(([field]) => inheritedFields.test(field))),
        ...own,
        capabilities: { add: [], drop: [], ...own?.capabilities },
      };
    },
  },
  {
    name: 'portOf',
    signatures: ['(dyn, dyn): int'],
    call: (_, of: Workload, port: string | bigint) => {
      if (typeof port !== 'string') return port;
      const ports = containersOf(of).flatMap((container) => container.ports ?? []);
      return ports.find(({ name }) => name === port)?.containerPort ?? 0n;
    },
  },
  {
    name: 'allowsNode',
    signatures: ['(dyn, dyn): bool'],
    call: (_, of: unknown, value: unknown) => {
      const spec = podSpecOf(toApiObject(of) as unknown as Workload);
      const node = toApiObject(value) as Node;
      return (
        (!spec.nodeName || spec.nodeName === node.metadata.name) &&
        matchesRequiredAffinity(spec, node)
      );
    },
  },
  {
    name: 'tolerates',
    signatures: ['(dyn, string): bool'],
    explain: (of: Workload, want: string) => ({
      field: 'tolerations',
      relation: 'contains',
      actual: podSpecOf(of).tolerations?.map(
        ({ key, value, effect }) => `${key || '*'}${value ? `=${value}` : ''}:${effect || '*'}`,
      ),
      want,
    }),
    call: (_, of: Workload, text: string) => {
      const [, key, value = '', effect] = /^([^=:]+)(?:=([^:]*))?:(\w+)$/.exec(text) ?? [];
      if (key === undefined) throw new Error(`invalid taint: ${text}`);
      return (podSpecOf(of).tolerations ?? []).some((each) =>
        tolerates(each, { key, value, effect } as Taint),
      );
    },
  },
];

export function podSpecOf({ spec }: Workload): PodSpec {
  const template = spec.jobTemplate ?? spec.template;
  return template === undefined ? spec : podSpecOf(template);
}

export function containersOf(workload: Workload): Container[] {
  const { containers = [], initContainers = [] } = podSpecOf(workload);
  return [...containers, ...initContainers];
}

/** Returns a container or an init container; without a name, the first container. */
function containerOf(workload: Workload, name: string | undefined): Container {
  const found = containersOf(workload).find((each) => name === undefined || each.name === name);
  if (found === undefined) throw new Error(`no such container: ${name}`);
  return found;
}

function variablesOf(
  { cluster, clusterOf }: FunctionContext,
  workload: Workload,
  name: string | undefined,
): ReadonlyMap<string, EnvVar> {
  const object = toApiObject(workload);
  return resolveVariables(
    containerOf(workload, name),
    cluster(clusterOf(object)),
    object.metadata.namespace,
  );
}

function sourceOfVariable({ valueFrom = {} }: EnvVar): string {
  const { secretKeyRef, configMapKeyRef, fieldRef, resourceFieldRef } = valueFrom;
  if (secretKeyRef) return `Secret/${secretKeyRef.name}/${secretKeyRef.key}`;
  if (configMapKeyRef) return `ConfigMap/${configMapKeyRef.name}/${configMapKeyRef.key}`;
  return fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? 'literal';
}

/** The value of `mountAt` for a path in the container's own file system. */
export const noMount = {
  name: '',
  mountPath: '',
  subPath: '',
  readOnly: false,
  sources: [] as string[],
};

/** Returns the innermost mount that contains a path. */
function mountAt(workload: Workload, path: string, container: string | undefined): typeof noMount {
  const [mount] = (containerOf(workload, container).volumeMounts ?? [])
    .map((each) => ({ ...each, mountPath: normalizePath(each.mountPath) }))
    .filter(({ mountPath }) => mountPath === '/' || `${path}/`.startsWith(`${mountPath}/`))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  if (mount === undefined) return noMount;
  const { name, mountPath, subPath = '', readOnly = false } = mount;
  const volume = podSpecOf(workload).volumes?.find((each) => each.name === name);
  const { volumeClaimTemplates = [] } = workload.spec as {
    volumeClaimTemplates?: readonly { metadata: { name: string } }[];
  };
  const isClaimed = volumeClaimTemplates.some(({ metadata }) => metadata.name === name);
  // The kubelet always mounts these types read-only.
  const content = volume?.configMap ?? volume?.secret ?? volume?.projected ?? volume?.downwardAPI;
  return {
    name,
    mountPath,
    subPath: cleanPath(`./${subPath}/${path.slice(mountPath.length)}`),
    readOnly: readOnly || content !== undefined || volume?.persistentVolumeClaim?.readOnly === true,
    sources: isClaimed ? [`volumeClaimTemplate/${name}`] : sourcesOfVolume(volume ?? {}),
  };
}

function sourcesOfVolume(volume: Partial<Volume>): string[] {
  const { configMap, secret, persistentVolumeClaim, hostPath, projected } = volume;
  if (configMap) return [`ConfigMap/${configMap.name}`];
  if (secret) return [`Secret/${secret.secretName}`];
  if (persistentVolumeClaim) return [`PersistentVolumeClaim/${persistentVolumeClaim.claimName}`];
  if (hostPath) return [`hostPath${normalizePath(hostPath.path)}`];
  if (!projected) return Object.keys(volume).filter((type) => type !== 'name');
  return (projected.sources ?? []).flatMap((source) => {
    if (source.secret) return `Secret/${source.secret.name}`;
    return source.configMap ? `ConfigMap/${source.configMap.name}` : Object.keys(source);
  });
}

/** Drops the words after a shell's script unless it reads them: `sh -c echo done` prints nothing. */
function withoutUnusedArguments(words: readonly string[]): readonly string[] {
  const option = words.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word));
  const isShell = option > 0 && /^(.*\/)?(a|ba|da)?sh$/.test(words[0] ?? '');
  const script = words.findIndex((word, i) => i > option && !word.startsWith('-'));
  const areUnused = isShell && script > 0 && !/\$\{?[\d@*]/.test(words[script] ?? '');
  return areUnused ? words.slice(0, script + 1) : words;
}
