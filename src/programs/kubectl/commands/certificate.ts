/** `kubectl certificate approve` and `deny`. Follows kubectl pkg/cmd/certificates. */
import type { JsonObject } from '../../../lib/json.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, commandGroup } from '../command.ts';
import type { Context } from '../context.ts';
import { resourcePath } from '../discovery.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import { certificateHelp } from '../help/certificate.ts';
import { ResultPrinter } from '../printers/output.ts';
import { type Info, fetchAll } from '../targets.ts';

const { children } = certificateHelp;

interface CertificateFlags {
  readonly filename: readonly string[];
  readonly recursive: boolean;
  readonly kustomize: string;
}

function* requests(context: Context, args: readonly string[], flags: CertificateFlags) {
  if (args.length === 0 && flags.filename.length === 0 && flags.kustomize === '') {
    throw cmdError('one or more CSRs must be specified as <name> or -f <filename>');
  }
  const { infos, errors } = yield* fetchAll(
    context,
    {
      args: args.map((name) => (name.includes('/') ? name : `certificatesigningrequests/${name}`)),
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
    },
    { latest: true },
  );
  throwIfErrors(errors);
  return infos;
}

function* decide(
  context: Context,
  info: Info,
  { type, force }: { readonly type: 'Approved' | 'Denied'; readonly force: boolean },
): Coroutine<JsonObject> {
  const status = (info.object['status'] ?? {}) as { conditions?: readonly { type: string }[] };
  const { conditions = [] } = status;
  const verb = type === 'Approved' ? 'approve' : 'deny';
  const other = type === 'Approved' ? 'Denied' : 'Approved';
  if (conditions.some((condition) => condition.type === other)) {
    throw cmdError(`certificate signing request ${JSON.stringify(info.name)} is already ${other}`);
  }
  const isDecided = conditions.some((condition) => condition.type === type);
  if (isDecided && !force) return info.object;
  const now = formatTime(context.nowMs);
  const condition = {
    type,
    status: 'True',
    reason: `Kubectl${type === 'Approved' ? 'Approve' : 'Deny'}`,
    message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${verb}.`,
    lastUpdateTime: now,
    lastTransitionTime: now,
  };
  return yield* context.request({
    method: 'PUT',
    path: resourcePath(info.resource, '', info.name, 'approval'),
    body: isDecided
      ? info.object
      : { ...info.object, status: { ...status, conditions: [...conditions, condition] } },
  });
}

const approve = command(children.approve, function* (context, { args }, flags) {
  const reporter = new ResultPrinter(context, flags, children.approve);
  for (const info of yield* requests(context, args, flags)) {
    reporter.report(
      info.resource,
      yield* decide(context, info, { type: 'Approved', force: flags.force }),
      'approved',
    );
  }
});

const deny = command(children.deny, function* (context, { args }, flags) {
  const reporter = new ResultPrinter(context, flags, children.deny);
  for (const info of yield* requests(context, args, flags)) {
    reporter.report(
      info.resource,
      yield* decide(context, info, { type: 'Denied', force: flags.force }),
      'denied',
    );
  }
});

export const certificate = commandGroup(certificateHelp, [approve, deny]);
