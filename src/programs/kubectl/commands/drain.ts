/** `kubectl drain`. The rules are those of kubectl pkg/cmd/drain/drain.go. */
import { command } from '../command.ts';
import { drainHelp } from '../help/drain.ts';
import { parseSelector } from '../../../api/selectors.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import type { Context } from '../context.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { findNodes, setSchedulable } from './cordon.ts';
import { type DrainFlags, planDrain } from './drain-plan.ts';
import { PodRemoval } from './drain-removal.ts';

export const drain = command(drainHelp, function* (context, { args }, flags) {
  try {
    parseSelector(flags['pod-selector']);
  } catch {
    throw cmdError('--pod-selector=<pod_selector> must be a valid label selector');
  }
  const nodes = yield* findNodes(context, args, flags, 'drain');
  yield* setSchedulable(context, nodes, { flags, isCordon: true });
  const reporter = new ResultPrinter(context, flags, drainHelp);
  const failures: { name: string; errors: readonly string[] }[] = [];
  for (const { resource, object, name } of nodes) {
    const errors = yield* drainNode(context, flags, name);
    if (errors.length === 0) reporter.report(resource, object, 'drained');
    else {
      failures.push({ name, errors });
      context.printError(
        `error: unable to drain node ${JSON.stringify(name)} due to error: ` +
          `${summarize(errors)}, continuing command...\n`,
      );
    }
  }
  if (failures.length === 0) return;
  const names = failures.map(({ name }) => ` ${name}\n`).join('');
  context.printError(`There are pending nodes to be drained:\n${names}`);
  // kubectl prints these without `error: `.
  throwIfErrors(failures.flatMap(({ errors }) => errors).map((text) => new CommandError(text)));
});

/** Drains one node. Returns the error messages. */
function* drainNode(
  context: Context,
  flags: DrainFlags,
  node: string,
): Coroutine<readonly string[]> {
  const { toRemove, warnings, blockers } = yield* planDrain(context, flags, node);
  if (blockers.length > 0) return blockers.map((text) => `cannot delete ${text}`);
  if (warnings.length > 0) context.printError(`Warning: ${warnings.join('; ')}\n`);
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  const errors = yield* new PodRemoval(context, flags, dryRun).run(toRemove);
  const pending = errors.length > 0 ? (yield* planDrain(context, flags, node)).toRemove : [];
  if (pending.length > 0) {
    const names = pending.map(({ metadata }) => `pod/${metadata.name}\n`).join('');
    context.printError(
      `There are pending pods in node ${JSON.stringify(node)} when an error occurred: ` +
        `${summarize(errors)}\n${names}`,
    );
  }
  return errors;
}

function summarize(errors: readonly string[]): string {
  const distinct = [...new Set(errors)];
  return distinct.length > 1 ? `[${distinct.join(', ')}]` : distinct.join('');
}
