/** Finds the users, groups and ServiceAccounts that a picture of permissions is about. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, RoleBinding, ServiceAccount } from '../../../../api/types.gen.ts';
import { type Subject, subjectsOf } from '../../../../k8s/apiserver/rbac.ts';
import type { User } from '../../../../k8s/apiserver/request-context.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import type { JudgedRequest } from '../../account-requests.ts';
import type { FormContext } from '../../form.ts';

export interface Account extends Subject {
  /** The user that the API server sees. A group's has no name. */
  readonly user: User;
  /** Undefined unless it is a ServiceAccount that exists. */
  readonly object: ServiceAccount | undefined;
}

/** A Pod, which calls the API server as its ServiceAccount. */
export interface Holder {
  readonly pod: Pod;
  readonly account: Subject;
  readonly hasToken: boolean;
  /** The ServiceAccount that its workload named before the last change. */
  readonly formerAccount: Subject | undefined;
}

const maxAccounts = 3;

export const isBinding = (object: ApiObject): object is RoleBinding =>
  /^(Cluster)?RoleBinding$/.test(object.kind);
export const isRole = ({ kind }: Pick<ApiObject, 'kind'>): boolean => /^(Cluster)?Role$/.test(kind);

export const userNameOf = ({ kind, name, namespace }: Subject): string =>
  kind === 'ServiceAccount' ? `system:serviceaccount:${namespace}:${name}` : name;

const serviceAccount = (name: string | undefined, namespace = 'default'): Subject => ({
  kind: 'ServiceAccount',
  name: name || 'default',
  namespace,
});

function subjectOfUser(name: string): Subject {
  const [, namespace, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(name) ?? [];
  return account === undefined ? { kind: 'User', name } : serviceAccount(account, namespace);
}

/** Returns the newest Pod of each workload. With a `user`, only Pods of that account are holders. */
export function holdersOf({ objects, observer, changes, user }: FormContext): Holder[] {
  const holders = objects.flatMap((object) => {
    const uids = new Set(podsOf(object, observer).map(({ metadata }) => metadata.uid));
    const pods = [...observer.cluster.of<Pod>('Pod').values()].filter(({ metadata }) =>
      uids.has(metadata.uid),
    );
    const pod = pods.findLast(({ metadata }) => !metadata.deletionTimestamp) ?? pods.at(-1);
    if (pod === undefined) return [];
    const account = serviceAccount(pod.spec.serviceAccountName, pod.metadata.namespace);
    if (user !== undefined && user !== userNameOf(account)) return [];
    const before = changes.before(object) as { spec?: { template?: Pod } } | undefined;
    const template = before?.spec?.template;
    const former = template && serviceAccount(template.spec.serviceAccountName, account.namespace);
    const hasToken = (pod.spec.volumes ?? []).some(({ projected }) =>
      projected?.sources?.some((source) => 'serviceAccountToken' in source),
    );
    const formerAccount = former?.name === account.name ? undefined : former;
    return { pod, account, hasToken, formerAccount };
  });
  return [...new Map(holders.map((holder) => [holder.pod, holder])).values()];
}

/** Returns the subject's own accounts, or else those that its bindings and roles are granted to. */
export function accountsOf(
  context: FormContext,
  holders: readonly Holder[],
  requests: readonly JudgedRequest[],
): Account[] {
  const { objects, observer, outlines, user } = context;
  const named = [
    ...(user === undefined ? [] : [subjectOfUser(user)]),
    ...holders.map(({ account }) => account),
    ...[...objects.map(({ kind, metadata }) => ({ ...metadata, kind })), ...outlines].flatMap(
      ({ kind, name, namespace }) =>
        kind === 'ServiceAccount' && name ? serviceAccount(name, namespace) : [],
    ),
  ];
  const subjects = named.length > 0 ? named : boundSubjects(context);
  const distinct = new Map(subjects.map((each) => [`${each.kind} ${userNameOf(each)}`, each]));
  return [...distinct.values()].slice(0, maxAccounts).map((subject) => {
    const { kind, name, namespace } = subject;
    const userName = userNameOf(subject);
    const isServiceAccount = kind === 'ServiceAccount';
    const usualGroups = isServiceAccount
      ? ['system:authenticated', 'system:serviceaccounts', `system:serviceaccounts:${namespace}`]
      : ['system:authenticated'];
    const seen = requests.findLast((request) => request.user.name === userName)?.user;
    return {
      ...subject,
      user:
        kind === 'Group'
          ? { name: '', groups: [name] }
          : (seen ?? { name: userName, groups: usualGroups }),
      object: isServiceAccount
        ? observer.cluster.find<ServiceAccount>(kind, name, namespace)
        : undefined,
    };
  });
}

export const allBindings = ({ observer, changes }: FormContext): RoleBinding[] => [
  ...observer.cluster.of<RoleBinding>('RoleBinding').values(),
  ...observer.cluster.of<RoleBinding>('ClusterRoleBinding').values(),
  ...changes.deleted.filter(isBinding),
];

export const refersTo = ({ roleRef, metadata }: RoleBinding, role: ApiObject): boolean =>
  roleRef.kind === role.kind &&
  roleRef.name === role.metadata.name &&
  (role.kind === 'ClusterRole' || metadata.namespace === role.metadata.namespace);

function boundSubjects(context: FormContext): Subject[] {
  const { objects, changes } = context;
  const bindings = [
    ...objects.filter(isBinding),
    ...allBindings(context).filter((binding) => objects.some((each) => refersTo(binding, each))),
  ];
  return bindings.flatMap((binding) =>
    [...subjectsOf(changes.before(binding) ?? binding), ...subjectsOf(binding)].map((subject) =>
      subject.kind === 'ServiceAccount'
        ? serviceAccount(subject.name, subject.namespace || binding.metadata.namespace)
        : subject,
    ),
  );
}
