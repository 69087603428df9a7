/** Removes the Pods of a drained node. The rules are those of kubectl pkg/drain/drain.go. */
import type { Pod } from '../../../api/types.gen.ts';
import { sleep } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { pushAll } from '../../../kernel/lists.ts';
import { formatGoDuration, parseGoDuration } from '../../../lib/go/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { startTimeout, tryRequest } from '../attempts.ts';
import type { Context } from '../context.ts';
import { ServerError, bareMessage, isNotFound } from '../errors.ts';
import type { DryRun } from '../printers/output.ts';
import { metadataOf } from '../targets.ts';
import type { DrainFlags } from './drain-plan.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

const retrySeconds = 5;

/** A Pod is `present` until the server accepts its removal, and then `terminating` until it is gone. */
export class PodRemoval {
  private readonly context: Context;
  private readonly flags: DrainFlags;
  private readonly dryRun: DryRun;
  private readonly deleteOptions: JsonObject;
  private readonly present: Pod[] = [];
  private readonly terminating: Pod[] = [];
  private readonly errors: string[] = [];

  constructor(context: Context, flags: DrainFlags, dryRun: DryRun) {
    this.context = context;
    this.flags = flags;
    this.dryRun = dryRun;
    this.deleteOptions =
      flags['grace-period'] < 0 ? {} : { gracePeriodSeconds: flags['grace-period'] };
  }

  /** Removes the Pods, and waits until they are gone. Returns the error messages. */
  *run(toRemove: readonly Pod[]): Coroutine<readonly string[]> {
    const { context, flags, present, terminating } = this;
    pushAll(present, toRemove);
    if (this.dryRun === 'client') {
      this.announce();
      return [];
    }
    if (flags['disable-eviction']) for (const pod of present.splice(0)) yield* this.delete(pod);

    const timeoutMs = parseGoDuration(flags.timeout) ?? 0;
    const isExpired = startTimeout(context, timeoutMs);
    // A Pod whose eviction is refused does not hold up the report on the others.
    for (let seconds = 0; ; seconds += 1) {
      if (seconds % retrySeconds === 0 && !isExpired()) {
        this.announce();
        for (const pod of present.splice(0)) yield* this.evict(pod);
      }
      for (const pod of terminating.splice(0)) yield* this.checkGone(pod);
      const isRetryDue = present.length === 0 || seconds % retrySeconds === 0;
      if (present.length + terminating.length === 0 || (isExpired() && isRetryDue)) break;
      yield* sleep(1000);
    }
    return [
      ...this.errors,
      ...present.map(
        (pod) =>
          `${evictionErrorHead(pod)}: global timeout reached: ${formatGoDuration(timeoutMs)}`,
      ),
      ...terminating.map((pod) => `${waitErrorHead(pod)}: global timeout reached`),
    ];
  }

  private announce(): void {
    for (const { metadata } of this.present) {
      this.context.print(
        `evicting pod ${metadata.namespace}/${metadata.name}${dryRunNotes[this.dryRun]}\n`,
      );
    }
  }

  /**
   * Simplified (kubectl drain): `--disable-eviction --dry-run=server` ends at once. The real one may
   * wait for the Pods that it has not deleted.
   */
  private *delete(pod: Pod): Coroutine {
    const isDry =
      this.dryRun === 'server' && hasCorrection(this.context.process.machine, 'drainDryRun');
    const answer = yield* tryRequest(this.context, {
      method: 'DELETE',
      path: pathOf(pod),
      body: { ...this.deleteOptions, ...(isDry && { dryRun: ['All'] }) },
    });
    if (answer instanceof ServerError && !isNotFound(answer)) throw answer;
    if (isDry) this.context.print(`pod/${pod.metadata.name} deleted${dryRunNotes.server}\n`);
    else this.terminating.push(pod);
  }

  private *evict(pod: Pod): Coroutine {
    const { name, namespace } = pod.metadata;
    const isDry = this.dryRun === 'server';
    const deleteOptions = { ...this.deleteOptions, ...(isDry && { dryRun: ['All'] }) };
    const answer = yield* tryRequest(this.context, {
      method: 'POST',
      path: `${pathOf(pod)}/eviction`,
      body: {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name, namespace },
        deleteOptions,
      },
    });
    if (!(answer instanceof ServerError)) {
      if (!isDry) this.terminating.push(pod);
    } else if (answer.status.reason === 'TooManyRequests') {
      this.context.printError(
        `${evictionErrorHead(pod)} (will retry after 5s): ${bareMessage(answer)}\n`,
      );
      this.present.push(pod);
    } else if (!isNotFound(answer)) {
      this.errors.push(`${evictionErrorHead(pod)}: ${bareMessage(answer)}`);
    }
  }

  private *checkGone(pod: Pod): Coroutine {
    const { name, uid } = pod.metadata;
    const answer = yield* tryRequest(this.context, { path: pathOf(pod) });
    const hasFailed = answer instanceof ServerError;
    if (hasFailed && !isNotFound(answer)) throw answer;
    if (!hasFailed && metadataOf(answer).uid === uid) this.terminating.push(pod);
    else
      this.context.print(`pod/${name} ${this.flags['disable-eviction'] ? 'deleted' : 'evicted'}\n`);
  }
}

const dryRunNotes = { none: '', client: ' (dry run)', server: ' (server dry run)' };

const pathOf = ({ metadata: { name, namespace } }: Pod): string =>
  `/api/v1/namespaces/${namespace}/pods/${name}`;

const evictionErrorHead = ({ metadata: { name, namespace } }: Pod): string =>
  `error when evicting pods/"${name}" -n "${namespace}"`;

const waitErrorHead = ({ metadata: { name, namespace } }: Pod): string =>
  `error when waiting for pod "${name}" in namespace "${namespace}" to terminate`;
