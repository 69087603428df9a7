/** `kubectl set subject`. Follows kubectl pkg/cmd/set/set_subject.go. */
import type { JsonObject } from '../../../lib/json.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import { command } from '../command.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import { setHelp } from '../help/set.ts';
import { fetchAll, missingResource } from '../targets.ts';
import { runSet } from './set-shared.ts';

const help = setHelp.children.subject;
const apiGroup = 'rbac.authorization.k8s.io';

export const setSubject = command(help, function* (context, { args }, flags) {
  if (args.length === 0 && flags.filename.length === 0) throw cmdError(missingResource);
  if (flags.user.length + flags.group.length + flags.serviceaccount.length === 0) {
    // kubectl reports missing objects before this error.
    const { errors } = yield* fetchAll(context, {
      args,
      filenames: flags.filename,
      isLocal: flags.local,
    });
    throwIfErrors(errors);
    throw cmdError('you must specify at least one value of user, group or serviceaccount');
  }
  const added: readonly JsonObject[] = [
    ...flags.user.map((name) => ({ apiGroup, kind: 'User', name })),
    ...flags.group.map((name) => ({ apiGroup, kind: 'Group', name })),
    ...flags.serviceaccount.map((text) => {
      const [namespace = '', name = '', ...more] = text.split(':');
      if (namespace === '' || name === '' || more.length > 0) {
        throw cmdError('serviceaccount must be <namespace>:<name>');
      }
      return { kind: 'ServiceAccount', name, namespace };
    }),
  ];
  yield* runSet(context, {
    help,
    resources: args,
    flags,
    done: 'subjects updated',
    what: 'subjects to rolebinding',
    change: (object) => {
      if (object['kind'] !== 'RoleBinding' && object['kind'] !== 'ClusterRoleBinding') {
        throw cmdError('setting subjects is only supported for RoleBinding/ClusterRoleBinding');
      }
      const old = (object['subjects'] ?? []) as readonly JsonObject[];
      const fresh = added.filter((one) => !old.some((other) => isDeepEqual(one, other)));
      return { ...object, subjects: [...old, ...fresh] };
    },
  });
});
