/** The boxes of a picture of permissions. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, Role, RoleBinding } from '../../../../api/types.gen.ts';
import { box, changedValue, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Part, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/permissions.ts';
import { subjectIn } from '../../../diagrams/rbac-grants.ts';
import { shortList, type Verdict } from '../../account-requests.ts';
import type { FormContext, Outline } from '../../form.ts';
import { podCard } from '../../cards.ts';
import { heading, idOf, isDeleted, partOf, podState, shorten } from '../../object-items.ts';
import type { Account, Holder } from './accounts.ts';
import type { Attempt, Grant } from './facts.ts';

export interface Style {
  readonly context: FormContext;
  /** The most characters of a name or a list. */
  readonly length: number;
  readonly maxRules: number;
  /** Whether the boxes have as few lines as possible. */
  readonly isCompact: boolean;
}

/** Returns what marks an object that the last action created, changed or deleted. */
function marksOf(object: ApiObject, moment: string, context: FormContext): Part {
  if (isDeleted(object, context)) return { tone: 'quiet', badge: 'revoked', removedIn: 'revoked' };
  if (context.changes.hasCreated(object.metadata.uid))
    return { tone: 'accent', badge: moment, addedIn: moment };
  return context.changes.before(object) === object ? {} : { tone: 'accent', badge: moment };
}

/** An outline that is as narrow as the box that will take its place. */
export const missingBox = (outline: Outline, length: number, id = idOf(outline)): Group =>
  box(
    'outline',
    [
      text('caption', outline.kind),
      outline.name !== undefined && text('name', shorten(outline.name, length)),
    ],
    { id, names: outline.name === undefined ? [] : [outline.name] },
  );

export const accountId = ({ kind, name, namespace }: Holder['account']): string =>
  idOf({ kind, name, namespace });

export function accountBox(account: Account, { context, length, isCompact }: Style): Group {
  const { kind, name, namespace, object } = account;
  if (kind === 'ServiceAccount' && object === undefined)
    return missingBox({ kind, name, namespace }, length);
  return box('card', [text('caption', kind), text('focus', shorten(name, length))], {
    id: accountId(account),
    names: [name],
    columns: isCompact && kind !== 'ServiceAccount' ? 2 : 1,
    keepsSize: true,
    ...(object && { key: object.metadata.uid, ...marksOf(object, 'account', context) }),
  });
}

export function holderBox({ pod, account, formerAccount, hasToken }: Holder, style: Style): Group {
  const name = text('value', shorten(account.name, style.length));
  return podCard(
    pod,
    style.context,
    [
      formerAccount && changedValue(name, shorten(formerAccount.name, style.length), 'switched'),
      !hasToken && text('caption', say('noToken'), { tone: 'warning' }),
    ],
    { keepsSize: true },
  );
}

/** @param role its role's box, to draw inside it. */
export function bindingBox(binding: RoleBinding, grant: Grant, style: Style, role?: Group): Group {
  const { context, length } = style;
  const groups = grant.accounts.flatMap((account) => {
    const subject = subjectIn(binding, account.user);
    return subject && subject.kind !== account.kind ? subject.name : [];
  });
  const isRevoked = grant.formerAccounts.length > 0 && !isDeleted(binding, context);
  return box(
    'card',
    [
      text('caption', binding.kind),
      !role && text('name', shorten(binding.metadata.name, length)),
      groups[0] !== undefined && text('caption', say('throughGroup', shorten(groups[0], 28))),
      isDeleted(binding, context) && text('caption', common('deleted'), { tone: 'accent' }),
      role,
    ],
    {
      ...partOf(binding, context),
      ...(role && { padding: [6, 5], gap: 3 }),
      ...marksOf(binding, isRevoked ? 'revoked' : 'bound', context),
    },
  );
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
export function roleBox(role: Role, id: string, attempts: readonly Attempt[], style: Style): Group {
  const { context, length, maxRules } = style;
  const rules = context.fields.has('rules') ? rulesOf(role, attempts) : [];
  const lines = rules
    .slice(0, maxRules)
    .flatMap(([verbs, resources]) => [
      text('value', shortList(verbs, Math.max(length, 17)), { tone: 'ready', names: verbs }),
      text('value', shortList(resources, length), { names: resources.slice(0, 5) }),
    ]);
  const isOneLine = (rules.length > 1 || style.isCompact) && length >= 20;
  return box(
    'card',
    [
      heading(role, length),
      lines.length > 0 && grid(isOneLine ? 2 : 1, lines, isOneLine ? { align: 'start' } : {}),
      maxRules > 0 &&
        rules.length > maxRules &&
        text('caption', common('more', rules.length - maxRules)),
    ],
    {
      ...partOf(role, context),
      id,
      ...(style.isCompact && { padding: [16, 3] }),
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
    { id, padding: [14, 5] },
  );

function verdictText(verdict: Verdict, part?: Part): Text {
  const word = verdict === 'refused' ? 'allowedByRbac' : 'allowed';
  const isAllowed = verdict === 'allowed' || verdict === 'refused';
  return text('caption', say(isAllowed ? word : 'forbidden'), {
    tone: isAllowed ? 'ready' : 'failed',
    ...part,
  });
}

export function attemptBox(attempt: Attempt, hasSender: boolean, style: Style): Group {
  const { id, verdict, formerVerdict, attributes, resources, plugin, account } = attempt;
  const moment = verdict === 'allowed' ? 'allowed' : 'forbidden';
  const hasChanged = formerVerdict && (formerVerdict === 'forbidden') !== (verdict === 'forbidden');
  const { program, violation } = attempt;
  const plain = /^(kubectl|Mozilla|)$/.test(program)
    ? say('request')
    : say('requestFrom', shorten(program, 14));
  const request = hasSender ? say('requestBy', shorten(account.name, 14)) : plain;
  const title = attempt.isReview ? say('question') : request;
  return box(
    'card',
    [
      !style.isCompact && text('caption', title),
      text('name', `${attributes.verb} ${shortList(resources, style.length - 6)}`),
      hasChanged && verdictText(formerVerdict, { tone: 'quiet', removedIn: moment }),
      verdictText(verdict),
      verdict === 'forbidden' &&
        !hasChanged &&
        !style.isCompact &&
        !style.context.hidesCauses &&
        text('caption', say('noRule')),
      plugin !== undefined &&
        text('caption', say('refusedBy', shorten(plugin, 18)), { tone: 'failed' }),
      violation !== undefined &&
        !style.context.hidesCauses &&
        text('value', shorten(violation, style.length + 4), { tone: 'failed' }),
    ],
    {
      id,
      tone: verdict === 'allowed' ? 'ready' : 'failed',
      badge: moment,
      addedIn: moment,
      padding: [12, 5],
    },
  );
}

export function targetBox(object: ApiObject, { context, length }: Style): Item {
  if (object.kind === 'Pod') {
    const { tone, word } = podState(object as Pod, context);
    return podCard(object as Pod, context, [tone === 'ready' && word], { keepsSize: true });
  }
  const replicasOf = (version: ApiObject | undefined): string | undefined =>
    (version as { spec?: { replicas?: number } } | undefined)?.spec?.replicas?.toString();
  const [before, replicas] = [context.changes.before(object), object].map(replicasOf);
  return box(
    'card',
    [
      heading(object, length),
      replicas !== undefined &&
        row([text('caption', 'replicas'), changedValue(text('value', replicas), before, 'scaled')]),
    ],
    { ...partOf(object, context), keepsSize: true },
  );
}
