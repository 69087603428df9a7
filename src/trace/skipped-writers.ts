/** Finds the stand-ins whose real programs were allowed to write Secrets or ConfigMaps. */
import { allContainersOf, isSidecar, restartPolicyOf } from '../api/kinds/pod/queries.ts';
import type { ApiObject } from '../api/object.ts';
import type { Pod, PolicyRule, Role, RoleBinding } from '../api/types.gen.ts';
import { isAllowedByRule, isBound } from '../k8s/apiserver/rbac.ts';
import type { Assumptions } from '../lib/assumptions.ts';
import type { ContainerRecord } from './records.ts';

export interface SkippedWriter {
  readonly id: string;
  readonly image: string;
  /** A `controller` keeps running. The others have ended without doing their work. */
  readonly role: 'job' | 'pod' | 'init' | 'controller';
  /** The name of the Job, the Pod or the container. */
  readonly name: string;
  readonly namespace: string;
  /** The Helm release or application that its labels name. */
  readonly instance: string | undefined;
  /** The words in its command, arguments and variables. */
  readonly words: readonly string[];
  /** The rules of its ServiceAccount. One without a namespace applies in all. */
  readonly grants: readonly { readonly namespace?: string; readonly rule: PolicyRule }[];
}

interface Objects {
  readonly assumptions: ReadonlyMap<string, readonly Assumptions[]>;
  of<T extends ApiObject>(kind: string): ReadonlyMap<string, T>;
  find<T extends ApiObject>(kind: string, name: string, namespace?: string): T | undefined;
}

export const instanceOf = ({ metadata }: ApiObject): string | undefined =>
  metadata.labels?.['app.kubernetes.io/instance'];

/** Returns the rules of a writer that apply in a namespace. */
export const rulesIn = ({ grants }: SkippedWriter, namespace: string): PolicyRule[] =>
  grants.flatMap((grant) => ((grant.namespace ?? namespace) === namespace ? grant.rule : []));

/** Whether a rule allows one of some verbs on a resource of the core group. */
export const allows = (
  rule: PolicyRule,
  verbs: readonly string[],
  resource: string,
  name = '',
): boolean =>
  verbs.some((verb) =>
    isAllowedByRule(rule, {
      verb,
      group: '',
      resource,
      subresource: '',
      namespace: '',
      name,
      path: undefined,
    }),
  );

function grantsOf({ metadata, spec }: Pod, cluster: Objects): SkippedWriter['grants'] {
  const user = {
    name: `system:serviceaccount:${metadata.namespace}:${spec.serviceAccountName ?? 'default'}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${metadata.namespace}`],
  };
  return ['RoleBinding', 'ClusterRoleBinding']
    .flatMap((kind) => [...cluster.of<RoleBinding>(kind).values()])
    .filter(
      (binding) => binding.roleRef && isBound(binding, user, binding.metadata.namespace ?? ''),
    )
    .flatMap(({ metadata: { namespace }, roleRef: { kind, name } }) => {
      const role = cluster.find<Role>(kind, name, kind === 'Role' ? namespace : undefined);
      return (role?.rules ?? []).map((rule) => (namespace ? { namespace, rule } : { rule }));
    });
}

const mayWrite = (rule: PolicyRule): boolean =>
  ['secrets', 'configmaps'].some((resource) =>
    allows(rule, ['create', 'update', 'patch'], resource, rule.resourceNames?.[0]),
  );

/** Returns the writer that a stand-in's container has become by this record, if it has. */
export function skippedWriterOf(
  record: ContainerRecord,
  pod: Pod,
  cluster: Objects,
): SkippedWriter | undefined {
  const spec = allContainersOf(pod.spec).find(({ name }) => name === record.name);
  if (spec === undefined) return undefined;
  const isInit = !pod.spec.containers.includes(spec) && !isSidecar(spec);
  const isTask = isInit || restartPolicyOf(spec, pod.spec) !== 'Always';
  if (isTask ? record.exitCode !== 0 : record.state !== 'running') return undefined;
  const { image = '', command = [], args = [], env = [] } = spec;
  // A script whose commands have all run has done its work.
  const own = cluster.assumptions.get(record.uid)?.find(({ container }) => container === spec.name);
  if (isTask && command.length + args.length > 0 && !own?.skipped.length) return undefined;
  const grants = grantsOf(pod, cluster);
  if (!grants.some(({ rule }) => mayWrite(rule))) return undefined;
  const { namespace = '', ownerReferences } = pod.metadata;
  const job = ownerReferences?.find(({ kind }) => kind === 'Job')?.name;
  const role = isInit ? 'init' : isTask ? (job ? 'job' : 'pod') : 'controller';
  const name = isTask && !isInit ? (job ?? pod.metadata.name) : spec.name;
  return {
    id: [namespace, role, image, pod.spec.serviceAccountName, spec.name].join(' '),
    image,
    role,
    name,
    namespace,
    instance: instanceOf(pod),
    words: [...command, ...args, ...env.map(({ value = '' }) => value)].join(' ').split(/[^\w.-]+/),
    grants,
  };
}
