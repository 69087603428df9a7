/** The chain of permission: from an account, through bindings and roles, to the verdicts on its requests. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/permissions.ts';
import type { Form, FormContext } from '../../form.ts';
import { momentAt, withShownMoments } from '../../shown-moments.ts';
import { arrange } from './arrange.ts';
import { isAboutPermissions, type Permissions, readPermissions } from './facts.ts';

function momentsOf(facts: Permissions, { changes }: FormContext): Moment[] {
  const { accounts, holders, grants, attempts } = facts;
  const writtenAt = (object: ApiObject | undefined): Ms | undefined =>
    object && changes.writesOf(object).at(-1)?.at;
  return [
    ...accounts.flatMap(({ name, object }) =>
      momentAt('account', writtenAt(object), say('accountCreated', name)),
    ),
    ...grants.flatMap(({ binding, role, formerAccounts }) => [
      ...momentAt('role', writtenAt(role), say('roleWritten', role?.metadata.name ?? '')),
      ...(formerAccounts.length > 0
        ? momentAt('revoked', writtenAt(binding), say('revoked', binding?.metadata.name ?? ''))
        : momentAt('bound', writtenAt(binding), say('bound', binding?.metadata.name ?? ''))),
    ]),
    ...holders.flatMap(({ pod, account, formerAccount }) =>
      momentAt(
        'switched',
        formerAccount && changes.writesOf(pod)[0]?.at,
        say('switched', account.name),
      ),
    ),
    ...attempts
      .filter(({ at }) => at >= changes.start)
      .flatMap(({ at, verdict, attributes: { verb }, resources: [resource = ''] }) =>
        verdict === 'allowed'
          ? momentAt('allowed', at, say('wasAllowed', `${verb} ${resource}`))
          : momentAt('forbidden', at, say('wasForbidden', `${verb} ${resource}`)),
      ),
  ];
}

export const permissions: Form = {
  title: say('title'),
  appliesTo: ({ objects }) =>
    objects.some(
      (object) =>
        isAboutPermissions(object) ||
        (object.kind === 'Pod' &&
          ((object as Pod).spec.serviceAccountName ?? 'default') !== 'default'),
    ),
  draw(context) {
    const facts = readPermissions(context);
    return withShownMoments(
      { root: arrange(facts, context), links: [] },
      momentsOf(facts, context),
    );
  },
};
