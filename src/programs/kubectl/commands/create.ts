/** `kubectl create`. Follows kubectl pkg/cmd/create/create.go. */
import { command } from '../command.ts';
import { ServerError, cmdError, throwIfErrors } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { editObjects } from '../editor.ts';
import { createHelp } from '../help/create.ts';
import { usageError } from '../pairs.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { fetchAll } from '../targets.ts';
import { withLastApplied } from '../three-way.ts';
import { addSourceToError } from './apply.ts';
import {
  createClusterRole,
  createClusterRoleBinding,
  createRole,
  createRoleBinding,
  createServiceAccount,
  createToken,
} from './create-access.ts';
import { createConfigMap, createSecret } from './create-configuration.ts';
import {
  createIngress,
  createNamespace,
  createPdb,
  createPriorityClass,
  createQuota,
} from './create-policies.ts';
import { checkRawFlags, rawRequest } from './raw.ts';
import { createService } from './create-service.ts';
import { createCronJob, createDeployment, createJob } from './create-workloads.ts';
import { checkValidate, fieldValidation } from '../validate-flag.ts';

export const create = command(
  createHelp,
  function* (context, { args }, flags) {
    if (flags.filename.length === 0 && flags.kustomize === '') {
      if (args.length > 0) throw usageError(`Unexpected args: [${args.join(' ')}]`, 'create');
      throw cmdError('must specify one of -f and -k');
    }
    if (args.length > 0) throw usageError(`Unexpected args: [${args.join(' ')}]`, 'create');
    checkValidate(flags.validate);
    if (flags.raw !== '') {
      checkRawFlags(flags);
      return yield* rawRequest(context, 'POST', flags.raw, flags.filename[0]);
    }
    const { infos, errors } = yield* fetchAll(context, {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
      selector: flags.selector,
      validates: flags.validate !== 'false' && flags.validate !== 'ignore',
    });
    if (flags.edit) {
      throwIfErrors(errors);
      const validation = fieldValidation(flags.validate);
      for (const info of infos) {
        yield* editObjects({ context, mode: 'create', flags, help: createHelp, validation }, [
          info,
        ]);
      }
      return;
    }
    const dryRun = dryRunStrategy(context, flags['dry-run']);
    const reporter = new ResultPrinter(context, flags, createHelp);
    const problems: CommandError[] = [...errors];
    for (const info of infos) {
      try {
        let object = flags['save-config'] ? withLastApplied(info.object) : info.object;
        if (dryRun !== 'client') {
          object = yield* context.create(info, object, {
            dryRun: dryRun === 'server' ? 'All' : undefined,
            fieldManager: flags['field-manager'],
            fieldValidation: fieldValidation(flags.validate),
          });
        }
        reporter.report(info.resource, object, 'created');
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        problems.push(
          error instanceof ServerError ? addSourceToError(error, 'creating', info.source) : error,
        );
      }
    }
    if (infos.length === 0 && problems.length === 0) throw cmdError('no objects passed to create');
    throwIfErrors(problems);
  },
  [
    createClusterRole,
    createClusterRoleBinding,
    createConfigMap,
    createCronJob,
    createDeployment,
    createIngress,
    createJob,
    createNamespace,
    createPdb,
    createPriorityClass,
    createQuota,
    createRole,
    createRoleBinding,
    createSecret,
    createService,
    createServiceAccount,
    createToken,
  ],
);
