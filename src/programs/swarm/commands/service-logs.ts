/** `service logs`: the manager collects the lines from the agents. */
import { select, sleep } from '../../../host/index.ts';
import { nanoTime } from '../../../host/runtime/logs.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import type { CommandContext, DockerCommand } from '../../docker/command.ts';
import { timeOf } from '../../docker/containers/logs-exec.ts';
import { shortId } from '../../docker/engine/ids.ts';
import { findService, managerOf } from '../control-api.ts';
import type { LogAnswer } from '../dispatcher.ts';
import type { LogQuery } from '../protocol.ts';
import { nodeOf, type Store, type Task, tasksOf } from '../store.ts';

const answerTimeoutMs = 2_000;
const followMs = 1_000;

/** Returns the tasks of a service, or the one task with this id. */
function tasksNamed(store: Store, name: string): Task[] {
  const service = findService(store, name);
  if (service !== undefined) return tasksOf(store, service);
  const task = store.tasks.find(({ id }) => name !== '' && id.startsWith(name));
  if (task === undefined) throw new CommandError(`no such task or service: ${name}`);
  return [task];
}

/** Prints the lines of one period. Returns the ids of the nodes that did not answer. */
function* printLogs(
  { engine, process, flags, args: [name = ''] }: CommandContext,
  period: Omit<LogQuery, 'taskIds'>,
): Coroutine<string[]> {
  const manager = managerOf(engine);
  const tasks = tasksNamed(manager.store, name).filter(({ nodeId }) => nodeId !== '');
  const labels = new Map(
    tasks.map(({ id, name: own, nodeId }) => [
      id,
      `${own}.${flags.has('no-trunc') ? id : shortId(id)}@${nodeOf(manager.store, nodeId)?.hostname ?? nodeId}`,
    ]),
  );
  const silent = new Set(tasks.map(({ nodeId }) => nodeId));
  const request = manager.requestLogs([...silent], { ...period, taskIds: [...labels.keys()] });
  try {
    for (let left = request.asked.length; left > 0; left--) {
      const answer = (yield* select([request.answers], answerTimeoutMs))?.value as
        | LogAnswer
        | undefined;
      if (answer === undefined) break;
      silent.delete(answer.nodeId);
      for (const { taskId, time, stream, text } of answer.lines) {
        const stamp = flags.has('timestamps') ? `${nanoTime(time)} ` : '';
        const line = `${stamp}${flags.has('raw') ? '' : `${labels.get(taskId)}    | `}${text}\n`;
        if (stream === 'stdout') process.print(line);
        else process.printError(line);
      }
    }
  } finally {
    request.close();
  }
  return [...silent];
}

export const serviceLogs: DockerCommand = {
  names: ['service logs'],
  usage: '[OPTIONS] SERVICE|TASK',
  summary: "Print the output of a service's tasks, or of one task",
  flags: {
    'f,follow': 'Follow log output',
    'no-trunc': 'Print values in full',
    raw: 'Print the lines without their source',
    'since=string': 'Start at this time, or this long ago, such as 10m',
    'n,tail=string': 'Print only this many of the last lines (default "all")',
    't,timestamps': 'Show timestamps',
  },
  notSimulated: 'details no-resolve no-task-ids',
  argumentCount: [1, 1],
  *run(context) {
    const { flags, process } = context;
    const tail = Number(/^\d+$/.exec(flags.value('tail') ?? '')?.[0] ?? Number.MAX_SAFE_INTEGER);
    let period = { from: timeOf(context, 'since') ?? 0, to: process.site.clock, tail };
    const silent = yield* printLogs(context, period);
    while (flags.has('follow')) {
      yield* sleep(followMs);
      period = { from: period.to, to: process.site.clock, tail: Number.MAX_SAFE_INTEGER };
      yield* printLogs(context, period);
    }
    if (silent.length === 0) return;
    const reasons = silent.map((id) => `node ${id} is not available`).join(', ');
    throw new CommandError(
      `error from daemon in stream: Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. some logs could not be retrieved for the following reasons: ${reasons}`,
    );
  },
};
