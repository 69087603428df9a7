/** Places the accounts beside one area for each namespace, in which bindings lead to roles, and roles to requests. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { box, chain, column, foldable, itemsIn, row, text } from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/permissions.ts';
import type { FormContext, Outline } from '../../form.ts';
import { partOf, shorten } from '../../object-items.ts';
import { isRole } from './accounts.ts';
import { type Attempt, concerns, type Grant, type Permissions } from './facts.ts';
import {
  accountBox,
  accountId,
  attemptBox,
  bindingBox,
  gapBox,
  holderBox,
  missingBox,
  roleBox,
  targetBox,
} from './items.ts';

/** An item, and the arrows that lead to it from the accounts. */
interface Reached {
  readonly item: Group;
  readonly links: readonly Link[];
}

const arrow = (from: string, to: string, more?: Partial<Link>): Link => ({
  from,
  to,
  style: 'path',
  axis: 'x',
  tone: 'quiet',
  ...more,
});

const roleIdOf = ({ role, binding }: Grant): string =>
  `role-of/${binding?.metadata.uid ?? role?.metadata.uid}`;

export function arrange(all: Permissions, context: FormContext): Group {
  const facts = { ...all, attempts: all.attempts.slice(0, 3) };
  const { accounts, holders, grants, attempts, targets } = facts;
  const busy = [
    ...[...grants, ...attempts].map(({ scope }) => scope),
    ...targets.map(({ metadata }) => metadata.namespace ?? ''),
    ...context.outlines.flatMap(({ kind, namespace = '' }) =>
      kind.includes('Role') ? namespace : [],
    ),
  ];
  const named = context.objects.flatMap(({ kind, metadata }) =>
    kind === 'Namespace' ? metadata.name : [],
  );
  // '' stands for the whole cluster, and comes last.
  const scopes = [...new Set([...named, ...busy])].toSorted(
    (a, b) => Number(a === '') - Number(b === '') || (a < b ? -1 : 1),
  );
  if (scopes.length === 0) scopes.push(accounts[0]?.namespace ?? 'default');
  const areas = scopes.map((scope) =>
    areaOf(scope, facts, context, busy.length > 0 && !busy.includes(scope)),
  );
  const body = column(
    areas.map(({ item }) => item),
    { id: 'areas', gap: 6, keepsSize: true },
  );
  const [first] = accounts;
  if (first === undefined) return body;
  const callers = accounts.map((account) => {
    const holder = holders.find((each) => accountId(each.account) === accountId(account));
    const token = holder?.hasToken ? { label: text('caption', say('token')) } : { isBroken: true };
    return chain(
      [
        holder && holderBox(holder, context),
        holder && { style: 'path', tone: 'quiet', ...token },
        accountBox(account, context),
      ],
      { columns: 1, keepsSize: true },
    );
  });
  const ids = new Set(itemsIn(body).map(({ id }) => id));
  const links = areas.flatMap((area) => area.links).filter(({ to }) => ids.has(to));
  // From above, an arrow to a binding would cross the others.
  const down = arrow(accountId(first), 'areas', { axis: 'y' });
  return foldable(
    'high',
    row([column(callers, { keepsSize: true }), body], { gap: 'links', links }),
    column([row(callers, { keepsSize: true }), body], { gap: 16, links: [down] }),
  );
}

function areaOf(scope: string, facts: Permissions, context: FormContext, isIdle: boolean): Reached {
  const attempts = facts.attempts.filter((each) => each.scope === scope);
  const targets = facts.targets.filter(({ metadata }) => (metadata.namespace ?? '') === scope);
  const grants = facts.grants.filter((each) => each.scope === scope);
  const pairs = pairsOf(scope, facts, context);
  const bindings = list(pairs, ({ item }) => item, {
    places: 4,
    columns: 1,
    wraps: undefined,
    keepsSize: true,
    gap: 6,
    sortOf: (pair) => pairs.indexOf(pair),
  });
  const ids = new Set(itemsIn(bindings).map(({ id }) => id));
  const rankOf = ({ allowedBy }: Attempt): number =>
    allowedBy ? grants.indexOf(allowedBy) : grants.length;
  function request(attempt: Attempt): Group {
    const role = attempt.allowedBy && roleIdOf(attempt.allowedBy);
    const links =
      role && ids.has(role) ? [arrow(role, attempt.id, { tone: 'ready', axis: undefined })] : [];
    const priority = attempt === facts.attempts[2] ? 'low' : undefined;
    return { ...attemptBox(attempt, facts.accounts.length > 1, context), links, priority };
  }
  const requests = attempts.toSorted((a, b) => rankOf(a) - rankOf(b)).map(request);
  const reached = attempts.flatMap((attempt) => {
    const isBroken = attempt.verdict !== 'allowed';
    return targets
      .filter((target) => concerns(attempt, target))
      .map((target) =>
        arrow(attempt.id, partOf(target, context).id, {
          isBroken,
          tone: isBroken ? 'failed' : 'ready',
        }),
      );
  });
  const main = [
    pairs.length > 0 && bindings,
    requests.length > 0 && column(requests, { gap: 6, keepsSize: true }),
  ];
  const objects = targets.map((target) => targetBox(target, context));
  const links = [...reached, ...secretLinks(targets, context)];
  const hasRoomBelow =
    objects.length > 0 && facts.grants.length < 2 && attempts.length === facts.attempts.length;
  const body = foldable(
    'high',
    row(
      [...main, objects.length > 0 && column(objects, { gap: 'links', keepsSize: true, links })],
      {
        gap: 32,
        align: pairs.length > 0 ? 'start' : undefined,
      },
    ),
    column(
      [
        row(main, { gap: 16, wraps: 'whole' }),
        hasRoomBelow && row(objects, { wraps: 'rows', keepsSize: true }),
      ],
      { gap: 4 },
    ),
  );
  const namespace = context.observer.cluster.find('Namespace', scope);
  const title =
    scope === ''
      ? text('title', say('wholeCluster'))
      : row([text('caption', 'Namespace'), text('name', shorten(scope))]);
  const needed = new Set(
    facts.attempts.slice(0, 2).flatMap((each) => [each.scope, each.allowedBy?.scope ?? each.scope]),
  );
  const isUnasked = needed.size > 0 && ![...needed].slice(0, 2).includes(scope);
  const item = box('area', [title, body], {
    ...(namespace ? partOf(namespace, context) : { id: `scope/${scope}` }),
    gap: 6,
    padding: 'slim',
    priority: isIdle ? 'medium' : isUnasked ? 'high' : undefined,
  });
  return { item, links: pairs.flatMap((pair) => pair.links) };
}

/** Returns the bindings of one scope with their roles, and the places of those that are missing. */
function pairsOf(scope: string, facts: Permissions, context: FormContext): Reached[] {
  const grants = facts.grants.filter((each) => each.scope === scope);
  const outlines = context.outlines.filter(({ namespace = '' }) => namespace === scope);
  const bindingOutline = outlines.find(({ kind }) => kind.endsWith('RoleBinding'));
  const roleOutline = outlines.find(isRole);
  const account = facts.accounts.at(bindingOutline ? -1 : 0);
  const isCovered = scope !== '' && facts.grants.some((grant) => grant.scope === '');
  const dashed = { style: 'dashed', tone: undefined } as const;
  const unbound = (role: Group | undefined, outline: Outline | undefined): Reached => {
    const first = outline
      ? missingBox(outline)
      : gapBox(`gap/${role?.id ?? scope}`, scope, account);
    const isLinked = account && (outline !== undefined || !isCovered);
    return {
      item: role && outline ? chain([first, dashed, role]) : row([first, role], { wraps: 'whole' }),
      links: isLinked
        ? [arrow(accountId(account), first.id ?? '', { ...dashed, isBroken: !outline })]
        : [],
    };
  };
  const firstUnbound = grants.find(({ binding }) => binding === undefined);
  const pairs = grants.map((grant): Reached => {
    const { binding, role } = grant;
    const { kind = '', name } = binding?.roleRef ?? {};
    const second = role
      ? roleBox(role, roleIdOf(grant), facts, context)
      : missingBox({ kind, name }, roleIdOf(grant));
    if (binding === undefined)
      return unbound(second, grant === firstUnbound ? bindingOutline : undefined);
    const first = bindingBox(binding, grant, context);
    const id = first.id ?? '';
    const style = role && !first.removedIn ? 'path' : 'dashed';
    return {
      // With little room, the role is inside its binding.
      item: foldable(
        'medium',
        chain([first, { style, tone: 'quiet' }, { ...second, grows: true }], { wraps: undefined }),
        bindingBox(binding, grant, context, second),
      ),
      links: [
        ...grant.accounts.map((each) => arrow(accountId(each), id)),
        ...grant.formerAccounts.map((each) =>
          arrow(accountId(each), id, { isBroken: true, tone: 'failed' }),
        ),
      ],
    };
  });
  if (firstUnbound) return pairs;
  const role = roleOutline && missingBox(roleOutline);
  if (bindingOutline) return [...pairs, unbound(role, bindingOutline)];
  if (role) return [...pairs, { item: role, links: [] }];
  // Beside other objects, that there is no binding is only said once a request needed one.
  const isAsked = facts.attempts.some((each) => each.scope === scope) || facts.targets.length === 0;
  return pairs.length === 0 && isAsked ? [unbound(undefined, undefined)] : pairs;
}

/** Returns an arrow from each Pod to the Secrets that its environment or its volumes read. */
function secretLinks(targets: readonly ApiObject[], context: FormContext): Link[] {
  return targets.flatMap((pod) => {
    if (pod.kind !== 'Pod') return [];
    const { containers, volumes = [] } = (pod as Pod).spec;
    const names = [
      ...volumes.map(({ secret }) => secret?.secretName),
      ...containers.flatMap(({ env = [], envFrom = [] }) => [
        ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
        ...envFrom.map(({ secretRef }) => secretRef?.name),
      ]),
    ];
    return targets
      .filter(({ kind, metadata }) => kind === 'Secret' && names.includes(metadata.name))
      .map((secret) =>
        arrow(partOf(pod, context).id, partOf(secret, context).id, {
          axis: 'y',
          tone: 'accent',
          label: text('caption', say('reads')),
        }),
      );
  });
}
