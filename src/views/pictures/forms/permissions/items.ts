/** The boxes of a picture of permissions. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, Role, RoleBinding } from '../../../../api/types.gen.ts';
import {
  box,
  briefText,
  changedValue,
  column,
  grid,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import { list } from '../../../../lib/picture/list.ts';
import type { Group, Item, Part, Text, TextStyle } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/permissions.ts';
import { subjectIn } from '../../../diagrams/rbac-grants.ts';
import { shortList, type Verdict } from '../../account-requests.ts';
import type { FormContext, Outline } from '../../form.ts';
import { objectCard, podCard } from '../../cards.ts';
import { idOf, isDeleted, partOf, podState, shorten } from '../../object-items.ts';
import type { Account, Holder } from './accounts.ts';
import type { Attempt, Grant, Permissions } from './facts.ts';

/** A name, or a list of names, which is shortened when room is short. */
function namesText(style: TextStyle, names: readonly string[], part?: Part, prefix = ''): Text {
  const [full = '', brief = ''] = [26, 16].map(
    (length) => prefix + shorten(shortList(names, length - prefix.length), length + 4),
  );
  return briefText(style, full, brief, part);
}

/** Returns what marks an object that the last action created, changed or deleted. */
function marksOf(object: ApiObject, moment: string, context: FormContext): Part {
  if (isDeleted(object, context)) return { tone: 'quiet', badge: 'revoked', removedIn: 'revoked' };
  if (context.changes.hasCreated(object.metadata.uid))
    return { tone: 'accent', badge: moment, addedIn: moment };
  return context.changes.before(object) === object ? {} : { tone: 'accent', badge: moment };
}

/** An outline that is as narrow as the box that will take its place. */
export function missingBox(outline: Outline, id = idOf(outline)): Group {
  const names = outline.name === undefined ? [] : [outline.name];
  return box(
    'outline',
    [text('caption', outline.kind), names.length > 0 && namesText('name', names)],
    { id, names },
  );
}

export const accountId = ({ kind, name, namespace }: Holder['account']): string =>
  idOf({ kind, name, namespace });

export function accountBox(account: Account, context: FormContext): Group {
  const { kind, name, namespace, object } = account;
  if (kind === 'ServiceAccount' && object === undefined)
    return missingBox({ kind, name, namespace });
  return box('card', [text('caption', kind), namesText('focus', [name])], {
    id: accountId(account),
    names: [name],
    wraps: 'whole',
    keepsSize: true,
    ...(object && { key: object.metadata.uid, ...marksOf(object, 'account', context) }),
  });
}

export function holderBox(
  { pod, account, formerAccount, hasToken }: Holder,
  context: FormContext,
): Group {
  const rows = [
    formerAccount &&
      changedValue(
        text('value', shorten(account.name, 16)),
        shorten(formerAccount.name, 16),
        'switched',
      ),
    !hasToken && text('caption', say('noToken'), { tone: 'warning' }),
  ];
  return podCard(pod, context, rows, { keepsSize: true });
}

/** @param role its role's box, to draw inside it. */
export function bindingBox(
  binding: RoleBinding,
  grant: Grant,
  context: FormContext,
  role?: Group,
): Group {
  const [group] = grant.accounts.flatMap((account) => {
    const subject = subjectIn(binding, account.user);
    return subject && subject.kind !== account.kind ? subject.name : [];
  });
  const isRevoked = grant.formerAccounts.length > 0 && !isDeleted(binding, context);
  const items = [
    text('caption', binding.kind),
    role ?? namesText('name', [binding.metadata.name]),
    group !== undefined && text('caption', say('throughGroup', shorten(group, 28))),
    isDeleted(binding, context) && text('caption', common('deleted'), { tone: 'accent' }),
  ];
  return box('card', items, {
    ...partOf(binding, context),
    ...marksOf(binding, isRevoked ? 'revoked' : 'bound', context),
  });
}

/** Returns the resources of each list of verbs. Those that were asked for come first. */
function rulesOf(role: Role, attempts: readonly Attempt[]): [string[], string[]][] {
  const asked = attempts.flatMap(({ resources }) => resources);
  const rankOf = (resource: string): number =>
    asked.includes(resource) ? asked.indexOf(resource) : asked.length;
  const byVerbs = new Map<string, Set<string>>();
  for (const { verbs, resources, resourceNames, nonResourceURLs = [] } of role.rules ?? []) {
    const only = resourceNames?.length ? ` (${resourceNames.join()})` : '';
    const known = byVerbs.get(verbs.join()) ?? [];
    const own = (resources ?? nonResourceURLs).map((resource) => resource + only);
    byVerbs.set(verbs.join(), new Set([...known, ...own]));
  }
  return [...byVerbs]
    .map(([verbs, resources]): [string[], string[]] => [
      verbs.split(','),
      [...resources].toSorted((a, b) => rankOf(a) - rankOf(b)),
    ])
    .toSorted(([, [a = '']], [, [b = '']]) => rankOf(a) - rankOf(b));
}

/** @param id a ClusterRole is drawn beside each of its bindings. */
export function roleBox(
  role: Role,
  id: string,
  { attempts, grants }: Permissions,
  context: FormContext,
): Group {
  const rules = context.fields.has('rules') ? rulesOf(role, attempts) : [];
  const line = ([verbs, resources]: [string[], string[]]): Group =>
    grid(
      Math.min(2, rules.length),
      [
        namesText('value', verbs, { tone: 'ready', names: verbs }),
        namesText('value', resources, { names: resources.slice(0, 5) }),
      ],
      { wraps: 'whole', align: rules.length > 1 ? 'start' : undefined },
    );
  const lines = list(rules, line, {
    places: 3,
    columns: 1,
    wraps: undefined,
    sortOf: (rule) => rules.indexOf(rule),
  });
  return objectCard(
    role,
    context,
    [rules.length > 0 && column([lines], { priority: grants.length > 1 ? 'high' : undefined })],
    {
      id,
      ...marksOf(role, 'role', context),
    },
  );
}

/** The place of a binding that an account does not have. */
export const gapBox = (id: string, scope: string, account: Account | undefined): Group =>
  box(
    'outline',
    [
      text('caption', say('noBinding', scope === '' ? 'ClusterRoleBinding' : 'RoleBinding')),
      account && text('caption', say('forAccount', shorten(account.name, 14))),
    ],
    { id, padding: 'slim' },
  );

function verdictText(verdict: Verdict, part?: Part): Text {
  const word = verdict === 'refused' ? 'allowedByRbac' : 'allowed';
  const isAllowed = verdict === 'allowed' || verdict === 'refused';
  return text('caption', say(isAllowed ? word : 'forbidden'), {
    tone: isAllowed ? 'ready' : 'failed',
    ...part,
  });
}

export function attemptBox(
  attempt: Attempt,
  hasSender: boolean,
  { hidesCauses }: FormContext,
): Group {
  const { id, verdict, formerVerdict, attributes, resources, plugin, account } = attempt;
  const moment = verdict === 'allowed' ? 'allowed' : 'forbidden';
  const hasChanged = formerVerdict && (formerVerdict === 'forbidden') !== (verdict === 'forbidden');
  const { program, violation, allowedBy } = attempt;
  // No arrow leads from a ClusterRoleBinding into a namespace.
  const distant =
    verdict === 'allowed' && allowedBy?.scope !== attempt.scope ? allowedBy?.binding : undefined;
  const plain = /^(kubectl|Mozilla|)$/.test(program)
    ? say('request')
    : say('requestFrom', shorten(program, 14));
  const request = hasSender ? say('requestBy', shorten(account.name, 14)) : plain;
  const title = attempt.isReview ? say('question') : request;
  return box(
    'card',
    [
      text('caption', title, { priority: 'medium' }),
      namesText('name', resources, undefined, `${attributes.verb} `),
      hasChanged && verdictText(formerVerdict, { tone: 'quiet', removedIn: moment }),
      verdictText(verdict),
      distant &&
        !hidesCauses &&
        text('caption', say('through', shorten(distant.metadata.name, 18)), { priority: 'high' }),
      verdict === 'forbidden' &&
        !hasChanged &&
        !hidesCauses &&
        text('caption', say('noRule'), { priority: 'medium' }),
      plugin !== undefined &&
        text('caption', say('refusedBy', shorten(plugin, 18)), { tone: 'failed' }),
      violation !== undefined &&
        !hidesCauses &&
        namesText('value', [violation], { tone: 'failed' }),
    ],
    {
      id,
      tone: verdict === 'allowed' ? 'ready' : 'failed',
      badge: moment,
      addedIn: moment,
      padding: 'slim',
    },
  );
}

export function targetBox(object: ApiObject, context: FormContext): Item {
  if (object.kind === 'Pod')
    return podCard(object as Pod, context, [], {
      state: podState(object as Pod, context).word,
      keepsSize: true,
    });
  const replicasOf = (version: ApiObject | undefined): string | undefined =>
    (version as { spec?: { replicas?: number } } | undefined)?.spec?.replicas?.toString();
  const [before, replicas] = [context.changes.before(object), object].map(replicasOf);
  const count =
    replicas !== undefined &&
    row([text('caption', 'replicas'), changedValue(text('value', replicas), before, 'scaled')]);
  return objectCard(object, context, [count], { keepsSize: true });
}
