/** Decides which Pods `kubectl drain` removes. The rules are those of kubectl pkg/drain/filters.go. */
import type { Pod } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { tryRequest } from '../attempts.ts';
import type { FlagsOf } from '../command.ts';
import type { Context } from '../context.ts';
import { ServerError, bareMessage, isNotFound } from '../errors.ts';
import type { drainHelp } from '../help/drain.ts';
import { itemsOf } from '../targets.ts';

export type DrainFlags = FlagsOf<(typeof drainHelp)['flags']>;

export interface DrainPlan {
  readonly toRemove: readonly Pod[];
  readonly warnings: readonly string[];
  /** The reasons why the node cannot be drained. */
  readonly blockers: readonly string[];
}

type Verdict = readonly [action: 'keep' | 'remove' | 'block', text?: string];

/** Lists the Pods of a node, and sorts them by what draining does with them. */
export function* planDrain(
  context: Context,
  flags: DrainFlags,
  node: string,
): Coroutine<DrainPlan> {
  const list = yield* context.request({
    path: '/api/v1/pods',
    query: {
      fieldSelector: `spec.nodeName=${node}`,
      labelSelector: flags['pod-selector'] || undefined,
      limit: '500',
    },
  });
  const toRemove: Pod[] = [];
  const warnings = new Map<string, string>();
  const blockers = new Map<string, string>();
  for (const pod of itemsOf(list) as unknown as readonly Pod[]) {
    const [action, text] = yield* classifyPod(context, flags, pod);
    if (action === 'remove') toRemove.push(pod);
    if (text === undefined) continue;
    const lines = action === 'block' ? blockers : warnings;
    const start = lines.has(text) ? `${lines.get(text)},` : `${text}:`;
    lines.set(text, `${start} ${pod.metadata.namespace}/${pod.metadata.name}`);
  }
  return { toRemove, warnings: [...warnings.values()], blockers: [...blockers.values()] };
}

function* classifyPod(
  context: Context,
  flags: DrainFlags,
  { metadata, spec, status }: Pod,
): Coroutine<Verdict> {
  const skipAfterMs = flags['skip-wait-for-delete-timeout'] * 1000;
  const deletedAt = parseTime(metadata.deletionTimestamp ?? '') ?? Infinity;
  if (skipAfterMs > 0 && context.nowMs - deletedAt > skipAfterMs) return ['keep'];

  const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  const hasEmptyDir = spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined) ?? false;
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  const daemonSet =
    owner?.kind === 'DaemonSet' && !isFinished
      ? yield* tryRequest(context, {
          path: `/apis/apps/v1/namespaces/${metadata.namespace}/daemonsets/${owner.name}`,
        })
      : undefined;
  const problem = daemonSet instanceof ServerError ? bareMessage(daemonSet) : undefined;
  const hasDaemonSet = daemonSet !== undefined && problem === undefined;

  // The first rule that applies decides.
  const rules: readonly (readonly [applies: boolean, verdict: Verdict])[] = [
    [problem !== undefined && !(flags.force && isNotFound(daemonSet)), ['block', problem ?? '']],
    [hasDaemonSet && flags['ignore-daemonsets'], ['keep', 'ignoring DaemonSet-managed Pods']],
    [hasDaemonSet, ['block', 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)']],
    [metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined, ['keep']],
    [isFinished, ['remove']],
    [
      hasEmptyDir && !flags['delete-emptydir-data'],
      ['block', 'Pods with local storage (use --delete-emptydir-data to override)'],
    ],
    [owner !== undefined && hasEmptyDir, ['remove', 'deleting Pods with local storage']],
    [owner !== undefined, ['remove']],
    [flags.force, ['remove', 'deleting Pods that declare no controller']],
    [context.has('drainErrorNotRepeated'), ['block', noController]],
  ];
  return rules.find(([applies]) => applies)?.[1] ?? ['block', `cannot delete ${noController}`];
}

const noController = 'Pods that declare no controller (use --force to override)';
