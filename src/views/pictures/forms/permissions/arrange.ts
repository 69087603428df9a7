/** Places the accounts beside one area for each namespace, in which bindings lead to roles, and roles to requests. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { box, column, grid, itemsIn, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Item, Link } from '../../../../lib/picture/picture.ts';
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
  type Style,
  targetBox,
} from './items.ts';

export interface Options extends Pick<Style, 'length' | 'maxRules'> {
  /**
   * `wide` is one line from account to request, and `folded` has the requests below.
   * `merged` draws each role inside its binding; `tall` also has the accounts above.
   */
  readonly shape: 'wide' | 'folded' | 'merged' | 'tall';
  readonly maxGrants: number;
  readonly maxAttempts: number;
}

type Layout = Options & Style;

/** A binding and its role. */
interface Pair {
  readonly cells: readonly Group[];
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

/** Returns the namespaces to draw, and then '' for the whole cluster. */
function scopesOf(facts: Permissions, { context, isCompact }: Layout): string[] {
  const { accounts, grants, attempts, targets } = facts;
  const busy = [
    ...[...grants, ...attempts].map(({ scope }) => scope),
    ...targets.map(({ metadata }) => metadata.namespace ?? ''),
    ...context.outlines.flatMap(({ kind, namespace = '' }) =>
      kind.includes('Role') ? namespace : [],
    ),
  ];
  const named = context.objects.flatMap(({ kind, metadata }) =>
    kind === 'Namespace' && !(isCompact && busy.length > 0) ? metadata.name : [],
  );
  const scopes = [...new Set([...named, ...busy])];
  if (scopes.length === 0) return [accounts[0]?.namespace ?? 'default'];
  return scopes.toSorted((a, b) => Number(a === '') - Number(b === '') || (a < b ? -1 : 1));
}

export function arrange(all: Permissions, context: FormContext, options: Options): Arrangement {
  const isTall = options.shape === 'tall';
  const layout = { ...options, context, isCompact: isTall || options.shape === 'merged' };
  const facts = {
    ...all,
    grants: all.grants.slice(0, options.maxGrants),
    attempts: all.attempts.slice(0, options.maxAttempts),
  };
  const { accounts, holders } = facts;
  const areas = scopesOf(facts, layout).map((scope) => {
    const hidden = all.grants.slice(options.maxGrants).filter((each) => each.scope === scope);
    return areaOf(scope, facts, hidden.length, layout);
  });
  const callers = accounts.slice(0, isTall ? 1 : undefined).map((account) => {
    const holder = holders.find((each) => accountId(each.account) === accountId(account));
    return (isTall ? row : column)(
      [holder && holderBox(holder, layout), accountBox(account, layout)],
      { gap: [56, 34], keepsSize: true },
    );
  });
  const root = grid(
    isTall || callers.length === 0 ? 1 : 2,
    [
      callers.length > 0 && column(callers, { gap: 12, keepsSize: true }),
      column(
        areas.map((area) => area.root),
        { id: 'areas', gap: 6, keepsSize: true },
      ),
    ],
    { gap: [layout.shape === 'wide' ? 44 : 28, 16] },
  );
  const accountIds = accounts.map(accountId);
  const chains = areas.flatMap((area) => area.links);
  const links = [
    ...holders.map(({ pod, account, hasToken }) =>
      arrow(partOf(pod, context).id, accountId(account), {
        axis: isTall ? 'x' : 'y',
        ...(hasToken ? { label: text('caption', say('token')) } : { isBroken: true }),
      }),
    ),
    // From above, an arrow to a binding would cross the others.
    ...(isTall ? [arrow(accountIds[0] ?? '', 'areas', { axis: 'y' })] : []),
    ...chains.filter(({ from }) => !isTall || !accountIds.includes(from)),
  ];
  const ids = new Set(itemsIn(root).map(({ id }) => id));
  return { root, links: links.filter(({ from, to }) => ids.has(from) && ids.has(to)) };
}

/** @param hidden the number of its bindings for which there is no room. */
function areaOf(scope: string, facts: Permissions, hidden: number, layout: Layout): Arrangement {
  const { context, shape, isCompact } = layout;
  const attempts = facts.attempts.filter((each) => each.scope === scope);
  const targets = facts.targets.filter(({ metadata }) => (metadata.namespace ?? '') === scope);
  const grants = facts.grants.filter((each) => each.scope === scope);
  const pairs = pairsOf(scope, facts, hidden, layout);
  const rankOf = ({ allowedBy }: Attempt): number =>
    allowedBy ? grants.indexOf(allowedBy) : grants.length;
  const requests = attempts
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((attempt) => attemptBox(attempt, facts.accounts.length > 1, layout));
  const objects = targets.map((target) => targetBox(target, layout));
  const cells = pairs.flatMap((pair) => pair.cells);
  const chain = column(
    [
      grid(isCompact || cells.length < 2 ? 1 : 2, cells, { gap: [30, 6] }),
      hidden > 0 && text('caption', say('more', hidden)),
    ],
    { keepsSize: true },
  );
  const list = (place: typeof row, items: readonly Item[], gap: number): Group | false =>
    items.length > 0 && place(items, { gap, keepsSize: true });
  const isFolded = shape === 'folded' && (cells.length > 1 || requests.length * objects.length > 0);
  const hasObjectsBeside = shape !== 'tall';
  const line = [
    cells.length + hidden > 0 && chain,
    list(column, requests, 6),
    hasObjectsBeside && list(column, objects, 32),
  ];
  const body = isFolded
    ? column(
        [
          chain,
          row([list(column, objects, 32), list(column, requests, 6)], { gap: 30, keepsSize: true }),
        ],
        { gap: 18, align: cells.length > 1 ? 'end' : 'start' },
      )
    : row(line, { gap: isCompact ? 26 : 36, align: cells.length > 0 ? 'start' : undefined });
  const links = attempts.flatMap((attempt) => {
    const { id, allowedBy, verdict } = attempt;
    const isBroken = verdict !== 'allowed';
    const isNext = isFolded
      ? allowedBy === grants.at(-1) && id === requests[0]?.id
      : allowedBy?.scope === scope;
    const axis = isFolded ? 'y' : 'x';
    const tone = isBroken ? 'failed' : 'ready';
    return [
      ...(allowedBy && isNext ? [arrow(roleIdOf(allowedBy), id, { tone: 'ready', axis })] : []),
      ...targets
        .filter((target) => hasObjectsBeside && concerns(attempt, target))
        .map((target) => arrow(id, partOf(target, context).id, { isBroken, tone })),
    ];
  });
  const namespace = context.observer.cluster.find('Namespace', scope);
  const title =
    scope === ''
      ? text('title', say('wholeCluster'))
      : row([text('caption', 'Namespace'), text('name', shorten(scope))]);
  const below = shape === 'tall' && layout.maxRules > 1 && list(row, objects, 10);
  return {
    root: box('area', [title, body, below], {
      ...(namespace ? partOf(namespace, context) : { id: `scope/${scope}` }),
      gap: 7,
      padding: isCompact ? [10, 5] : [12, 8],
    }),
    links: [
      ...pairs.flatMap((pair) => pair.links),
      ...links,
      ...(hasObjectsBeside ? secretLinks(targets, context) : []),
    ],
  };
}

/** Returns the bindings of one scope with their roles, and the places of those that are missing. */
function pairsOf(scope: string, facts: Permissions, hidden: number, layout: Layout): Pair[] {
  const { context, isCompact, length } = layout;
  const grants = facts.grants.filter((each) => each.scope === scope);
  const outlines = context.outlines.filter(({ namespace = '' }) => namespace === scope);
  const bindingOutline = outlines.find(({ kind }) => kind.endsWith('RoleBinding'));
  const roleOutline = outlines.find(isRole);
  const account = facts.accounts.at(bindingOutline ? -1 : 0);
  const isCovered = scope !== '' && facts.grants.some((grant) => grant.scope === '');
  const unbound = (role: Group | undefined, outline: Outline | undefined): Pair => {
    const first = outline
      ? missingBox(outline, length)
      : gapBox(`gap/${role?.id ?? scope}`, scope, account);
    const [id = '', roleId] = [first.id, role?.id];
    const dashed = { style: 'dashed', tone: undefined } as const;
    const isLinked = account && (outline !== undefined || !isCovered);
    const links = [
      ...(isLinked ? [arrow(accountId(account), id, { ...dashed, isBroken: !outline })] : []),
      ...(roleId && outline && !isCompact ? [arrow(id, roleId, dashed)] : []),
    ];
    return { cells: role ? [first, role] : [first], links };
  };
  const firstUnbound = grants.find(({ binding }) => binding === undefined);
  const pairs = grants.map((grant): Pair => {
    const { binding, role } = grant;
    const roleId = roleIdOf(grant);
    const { kind = '', name } = binding?.roleRef ?? {};
    const second = role
      ? roleBox(role, roleId, facts.attempts, layout)
      : missingBox({ kind, name }, length, roleId);
    if (binding === undefined)
      return unbound(second, grant === firstUnbound ? bindingOutline : undefined);
    const first = bindingBox(binding, grant, layout, isCompact ? second : undefined);
    const id = first.id ?? '';
    const links = [
      ...grant.accounts.map((each) => arrow(accountId(each), id)),
      ...grant.formerAccounts.map((each) =>
        arrow(accountId(each), id, { isBroken: true, tone: 'failed' }),
      ),
    ];
    if (isCompact) return { cells: [first], links };
    const style = role && !first.removedIn ? 'path' : 'dashed';
    return { cells: [first, second], links: [...links, arrow(id, roleId, { style })] };
  });
  if (firstUnbound) return pairs;
  const role = roleOutline && missingBox(roleOutline, length);
  if (bindingOutline) return [...pairs, unbound(role, bindingOutline)];
  if (role) return [...pairs, { cells: [role], links: [] }];
  // Beside other objects, that there is no binding is only said once a request needed one.
  const isAsked = facts.attempts.some((each) => each.scope === scope) || facts.targets.length === 0;
  return pairs.length + hidden === 0 && isAsked ? [unbound(undefined, undefined)] : pairs;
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
