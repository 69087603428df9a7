/** `kubectl describe`. The rules are those of kubectl pkg/cmd/describe/describe.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { command } from '../command.ts';
import type { Context } from '../context.ts';
import { describerFor } from '../describe/index.ts';
import { DescribeWriter } from '../describe/writer.ts';
import { cmdError, isNotFound, throwIfErrors } from '../errors.ts';
import { describeHelp } from '../help/describe.ts';
import { type Info, fetchInfos, findSources, fetchAll } from '../targets.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { attempt } from '../attempts.ts';

export const describe = command(describeHelp, function* (context, { args }, flags) {
  if (args.length === 0 && flags.filename.length === 0 && flags.kustomize === '') {
    throw cmdError(
      'You must specify the type of resource to describe. ' +
        'Use "kubectl api-resources" for a complete list of supported resources.',
    );
  }
  const found = yield* findSources(context, {
    args,
    filenames: flags.filename,
    isRecursive: flags.recursive,
    kustomize: flags.kustomize,
    selector: flags.selector,
    allNamespaces: flags['all-namespaces'],
    allowsType: true,
    isNested: true,
  });
  const exact = yield* fetchInfos(context, found);
  // In `describe TYPE NAME`, a name that does not exist is a prefix.
  const isPrefix =
    args.length === 2 &&
    exact.infos.length === 0 &&
    exact.errors.length === 1 &&
    isNotFound(exact.errors[0]);
  const { infos, errors } = isPrefix
    ? yield* fetchAll(context, { args: args.slice(0, 1), allowsType: true })
    : exact;
  const omitsEvents = context.has('describeOmitsEvents') && (infos.length > 1 || errors.length > 0);
  const showEvents = flags.changed.has('show-events') ? flags['show-events'] : !omitsEvents;

  if (isPrefix) {
    throwIfErrors(errors);
    const matches = infos.filter(({ name }) => name.startsWith(args[1] ?? ''));
    if (matches.length === 0) throwIfErrors(exact.errors);
    for (const info of matches) context.print(`${yield* describeOne(context, info, showEvents)}\n`);
  } else if (infos.length > 0 || errors.length > 0) {
    throwIfErrors([...errors, ...(yield* printDescriptions(context, infos, showEvents))]);
  } else {
    const place = flags['all-namespaces'] ? '' : ` in ${context.namespace} namespace.`;
    context.printError(`No resources found${place}\n`);
  }
});

/** Prints each object that can be described. Returns the errors of the others. */
function* printDescriptions(
  context: Context,
  infos: readonly Info[],
  showEvents: boolean,
): Coroutine<readonly CommandError[]> {
  const errors: CommandError[] = [];
  let separator = '';
  for (const info of infos) {
    const result = yield* attempt(describeOne(context, info, showEvents), CommandError);
    if (typeof result === 'string') {
      context.print(separator + result);
      separator = '\n\n';
    } else errors.push(result);
  }
  return errors;
}

function* describeOne(context: Context, info: Info, showEvents: boolean): Coroutine<string> {
  const { resource, namespace, name } = info;
  const object = yield* context.get(resource, namespace, name);
  const w = new DescribeWriter(context);
  yield* describerFor(resource)(w, { context, resource, namespace, name, object, showEvents });
  return w.finish();
}
