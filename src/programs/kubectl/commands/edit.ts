/** `kubectl edit`. Follows kubectl pkg/cmd/edit/edit.go. */
import { command } from '../command.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import { editObjects } from '../editor.ts';
import { editHelp } from '../help/edit.ts';
import { resourcePath } from '../discovery.ts';
import { type Info, fetchAll } from '../targets.ts';
import { fieldValidation } from '../validate-flag.ts';

export const edit = command(editHelp, function* (context, { args }, flags) {
  const { infos, errors } = yield* fetchAll(
    context,
    {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
      allowsType: true,
    },
    { latest: true },
  );
  throwIfErrors(errors);
  const shown: Info[] = [];
  for (const info of infos) {
    const object =
      flags.subresource === ''
        ? info.object
        : yield* context.request({
            path: resourcePath(info.resource, info.namespace, info.name, flags.subresource),
          });
    shown.push({ ...info, object });
  }
  if (shown.length === 0) throw cmdError('edit cancelled, no objects found');
  yield* editObjects(
    {
      context,
      mode: 'normal',
      flags,
      help: editHelp,
      validation: fieldValidation(flags.validate),
    },
    shown,
  );
});
