/** Selects the objects for the `kubectl rollout` subcommands. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { type FetchResult, fetchAll } from '../targets.ts';

/** Flags that all subcommands have. */
export interface RolloutFlags {
  readonly filename: readonly string[];
  readonly recursive: boolean;
  readonly kustomize: string;
  readonly selector: string;
  readonly 'field-manager': string;
}

/** Fetches the objects of a rollout command from the server. */
export function* fetchRolloutTargets(
  context: Context,
  args: readonly string[],
  flags: Omit<RolloutFlags, 'field-manager'>,
): Coroutine<FetchResult> {
  if (args.length === 0 && flags.filename.length === 0 && flags.kustomize === '') {
    throw cmdError('required resource not specified');
  }
  return yield* fetchAll(
    context,
    {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
      selector: flags.selector,
      allowsType: true,
    },
    { latest: true },
  );
}
