/** Collects, for each namespace, what some accounts were granted there and what they attempted. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Role, RoleBinding } from '../../../../api/types.gen.ts';
import { isAllowedByRule } from '../../../../k8s/apiserver/rbac.ts';
import type { User } from '../../../../k8s/apiserver/request-context.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import { subjectIn } from '../../../diagrams/rbac-grants.ts';
import {
  type JudgedRequest,
  judgedRequests,
  resourceOf,
  stepStartOf,
  type Verdict,
} from '../../account-requests.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import {
  type Account,
  accountsOf,
  allBindings,
  type Holder,
  holdersOf,
  isBinding,
  isRole,
  refersTo,
  userNameOf,
} from './accounts.ts';

/** A binding with its role, or a role that is granted to none of the accounts. */
export interface Grant {
  /** Where it applies: a namespace, or '' for the whole cluster. */
  readonly scope: string;
  readonly binding: RoleBinding | undefined;
  readonly role: Role | undefined;
  readonly accounts: readonly Account[];
  /** The accounts that lost it with the last change. */
  readonly formerAccounts: readonly Account[];
}

/** The latest requests of one account that have the same verb, scope and verdict. */
export interface Attempt extends JudgedRequest {
  readonly id: string;
  readonly scope: string;
  readonly account: Account;
  readonly resources: readonly string[];
  /** The different verdict that the same request got before. */
  readonly formerVerdict: Verdict | undefined;
  readonly allowedBy: Grant | undefined;
}

export interface Permissions {
  readonly accounts: readonly Account[];
  readonly holders: readonly Holder[];
  /** Each list has the most important first. */
  readonly grants: readonly Grant[];
  readonly attempts: readonly Attempt[];
  /** The subject's other objects, which the requests may concern. */
  readonly targets: readonly ApiObject[];
}

export function readPermissions(context: FormContext): Permissions {
  const { objects, observer, fields } = context;
  const requests = judgedRequests(context);
  const holders = holdersOf(context);
  const accounts = accountsOf(context, holders, requests);
  const grants = grantsOf(accounts, context);
  const targets = objects.filter(
    (object) =>
      !/^(Namespace|ServiceAccount|(Cluster)?Role(Binding)?)$/.test(object.kind) &&
      !podsOf(object, observer).some((pod) => holders.some((holder) => holder.pod === pod)),
  );
  const facts = { accounts, holders, grants, targets };
  const attempts = fields.has('requests') ? attemptsOf(requests, facts, context) : [];
  const rankOf = (grant: Grant): number =>
    attempts.toReversed().findLastIndex(({ allowedBy }) => allowedBy === grant) * 2 +
    Number(objects.some((each) => each === grant.binding || each === grant.role));
  return { ...facts, attempts, grants: grants.toSorted((a, b) => rankOf(b) - rankOf(a)) };
}

function grantsOf(accounts: readonly Account[], context: FormContext): Grant[] {
  const { objects, observer, changes } = context;
  const roles = [
    ...observer.cluster.of<Role>('Role').values(),
    ...observer.cluster.of<Role>('ClusterRole').values(),
  ];
  const bound = allBindings(context).flatMap((binding): Grant | [] => {
    // Every account has the built-in bindings of its groups.
    const isBuiltIn = /^(system|kubeadm):/.test(binding.metadata.name);
    const isNamed = objects.includes(binding);
    const accountsIn = (version: RoleBinding): Account[] =>
      accounts.filter((account) => {
        const subject = subjectIn(version, account.user);
        return subject && (subject.kind === account.kind || isNamed || !isBuiltIn);
      });
    const now = isDeleted(binding, context) ? [] : accountsIn(binding);
    const formerAccounts = accountsIn(changes.before(binding) ?? binding).filter(
      (account) => !now.includes(account),
    );
    if (!isNamed && now.length + formerAccounts.length === 0) return [];
    const role = roles.find((each) => refersTo(binding, each));
    const scope = binding.metadata.namespace ?? '';
    return { scope, binding, role, accounts: now, formerAccounts };
  });
  const unbound = roles
    .filter((role) => objects.includes(role) && !bound.some((grant) => grant.role === role))
    .map((role) => ({
      scope: role.metadata.namespace ?? '',
      binding: undefined,
      role,
      accounts: [],
      formerAccounts: [],
    }));
  return [...bound, ...unbound];
}

const scopeOf = ({ attributes }: JudgedRequest): string =>
  attributes.resource === 'namespaces' ? '' : attributes.namespace;

const actionOf = (request: JudgedRequest): string =>
  `${request.attributes.verb} ${resourceOf(request.attributes)} ${scopeOf(request)}`;

const isRead = ({ attributes }: JudgedRequest): boolean =>
  /^(get|list|watch)$/.test(attributes.verb);

const isAccountOf = ({ kind, name, user }: Account, sender: User): boolean =>
  kind === 'Group' ? sender.groups.includes(name) : user.name === sender.name;

/** Whether a request is for an object, or for all of its kind. */
export function concerns({ attributes }: JudgedRequest, { kind, metadata }: ApiObject): boolean {
  const { resource, namespace, name } = attributes;
  return (
    resource.startsWith(kind.toLowerCase().replace(/y$/, 'ie')) &&
    resource.length <= kind.length + 2 &&
    (namespace === '' || namespace === metadata.namespace) &&
    (name === '' || name === metadata.name)
  );
}

function attemptsOf(
  requests: readonly JudgedRequest[],
  { accounts, holders, grants, targets }: Omit<Permissions, 'attempts'>,
  context: FormContext,
): Attempt[] {
  // A Pod goes on calling, so its last request still says how it is doing.
  const start = holders.length > 0 ? 0 : stepStartOf(context);
  const formerUsers = holders.flatMap(({ formerAccount }) =>
    formerAccount ? userNameOf(formerAccount) : [],
  );
  const attempts = accounts.flatMap((account) => {
    const history = requests.filter(
      (request) =>
        (isAccountOf(account, request.user) || formerUsers.includes(request.user.name)) &&
        request.verdict !== 'unauthorized' &&
        !request.attributes.resource.startsWith('selfsubject') &&
        (scopeOf(request) !== '' || context.fields.has('cluster')),
    );
    const own = history.filter(({ at, user }) => at >= start && isAccountOf(account, user));
    const rankOf = (request: JudgedRequest): number =>
      Number(targets.some((target) => concerns(request, target)));
    const latest = [...new Map(own.map((request) => [actionOf(request), request])).values()]
      // Before it creates an object, kubectl checks that it does not exist.
      .filter((request) => !own.some((later) => isPreparedBy(later, request)))
      .toSorted((a, b) => rankOf(b) - rankOf(a) || b.at - a.at);
    const idOf = (request: JudgedRequest): string =>
      `request/${account.name}/${request.attributes.verb}/${scopeOf(request)}/${request.verdict}`;
    return latest.flatMap((request): Attempt | [] => {
      const alike = latest.filter((each) => idOf(each) === idOf(request));
      if (alike[0] !== request) return [];
      const scope = scopeOf(request);
      // The binding may have changed since, and then the picture's rules would not explain the verdict.
      const allowedBy = grants.find(
        ({ binding, role, accounts: bound }) =>
          binding !== undefined &&
          binding.metadata.uid === request.binding &&
          bound.includes(account) &&
          role?.rules?.some((rule) => isAllowedByRule(rule, request.attributes)),
      );
      const isOutdated =
        request.verdict === 'allowed' && !allowedBy && request.at < context.changes.start;
      if (isOutdated) return [];
      const former = history.findLast(
        (each) => actionOf(each) === actionOf(request) && each.verdict !== request.verdict,
      );
      return {
        ...request,
        id: idOf(request),
        scope,
        account,
        resources: alike.map(({ attributes }) => resourceOf(attributes)),
        formerVerdict: former?.verdict,
        allowedBy,
      };
    });
  });
  return attempts.toSorted((a, b) => Number(isRead(a)) - Number(isRead(b)) || b.at - a.at);
}

const isPreparedBy = (write: JudgedRequest, read: JudgedRequest): boolean =>
  isRead(read) &&
  !isRead(write) &&
  write.attributes.resource === read.attributes.resource &&
  write.at >= read.at &&
  write.at - read.at < 1_000;

export const isAboutPermissions = (object: ApiObject): boolean =>
  object.kind === 'ServiceAccount' || isBinding(object) || isRole(object);
