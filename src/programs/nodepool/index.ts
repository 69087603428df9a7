/** `nodepool`: Kubarium's own command for the node pool of the world `cloud`. */
import { type NodePool, nodePools, poolName } from '../../api/node-pool.ts';
import type { Process, Program } from '../../host/index.ts';
import {
  ApiClient,
  type ApiResponse,
  clientConfig,
  isOk,
  objectPath,
  parseKubeconfig,
  toWriteFailure,
  writeToRequest,
} from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { withErrorReporting } from '../../shell/command.ts';
import { UsageError } from '../../shell/numbers.ts';
import { configObject, withAbsolutePaths } from '../kubectl/kubeconfig-file.ts';
import { loadConfig } from '../kubectl/kubeconfig.ts';
import { autoscale, describeSizes, replace, resize, type SpecChange } from './changes.ts';
import { help, readCommandLine } from './command-line.ts';
import { followProgress, formatStatus } from './progress.ts';

const changes = { resize, autoscale, replace };
const followHint = 'To follow it, run "nodepool status --wait".\n';

export const nodepool: Program = withErrorReporting({
  name: 'nodepool',
  startMs: 40,
  *main(process) {
    const line = readCommandLine(process.args.slice(1));
    if (line === undefined) {
      process.print(help);
      return 0;
    }
    const { subcommand, words } = line;
    const client = connect(process);
    return yield* subcommand === 'status'
      ? printStatus(client, words)
      : changePool(client, (pool) => changes[subcommand](pool, words), !words.has('no-wait'));
  },
});

/** Returns a client for kubectl's current context. */
function connect(process: Process): ApiClient {
  let text: string;
  try {
    text = JSON.stringify(configObject(process, withAbsolutePaths(loadConfig(process, ''))));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw new UsageError(error.message.replace(/^error: /, '').trimEnd(), 1);
  }
  const config = clientConfig(parseKubeconfig(text, (path) => process.files.read(path)));
  if (config === undefined || config.problem !== undefined)
    throw new UsageError(config?.problem ?? 'the kubeconfig has no current context', 1);
  return new ApiClient(process, { ...config, userAgent: 'nodepool', timeoutMs: 15_000 });
}

function poolIn(response: ApiResponse): NodePool {
  if (isOk(response)) return response.body as unknown as NodePool;
  if (response.status === 404)
    throw new UsageError('the NodePool was deleted. The provider restores it: try again soon', 1);
  throw new UsageError(toWriteFailure(response.status, response.body).message, 1);
}

function* readPool(client: ApiClient): Coroutine<NodePool> {
  return poolIn(yield* client.call({ method: 'GET', path: objectPath(nodePools, poolName) }));
}

function interrupted(process: Process): number {
  process.print(`The change goes on. ${followHint}`);
  return 130;
}

function* printStatus(client: ApiClient, words: ParsedArgs): Coroutine<number> {
  const { process } = client;
  const found = yield* readPool(client);
  const pool = words.has('wait') ? yield* followProgress(client, found) : found;
  if (pool === undefined) return interrupted(process);
  process.print(formatStatus(pool, process.site.clock));
  return 0;
}

function* changePool(
  client: ApiClient,
  changeOf: (pool: NodePool) => SpecChange,
  waits: boolean,
): Coroutine<number> {
  const { process } = client;
  let change: SpecChange;
  let response: ApiResponse;
  do {
    const before = yield* readPool(client);
    change = changeOf(before);
    const { resourceVersion } = before.metadata;
    response = yield* client.call(
      writeToRequest({
        verb: 'patch',
        patch: 'merge',
        kind: nodePools,
        key: poolName,
        body: { metadata: { resourceVersion }, spec: change.spec },
        because: ['{}', ['nodepool', ...process.args.slice(1)].join(' ')],
      }),
    );
  } while (response.status === 409);
  const changed = poolIn(response);
  process.print(change.lines.map((line) => `${line}\n`).join(''));
  if (!change.changesMachines) return 0;
  if (!waits) {
    process.print(followHint);
    return 0;
  }
  const pool = yield* followProgress(client, changed);
  if (pool === undefined) return interrupted(process);
  process.print(`Done. The pool has ${describeSizes(pool.spec.sizes)}.\n`);
  return 0;
}
