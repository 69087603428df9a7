/**
 * `etcdctl compaction`, `defrag` and `alarm`, which free space in a full database. Upstream:
 * etcdctl/ctlv3/command.
 */
import { type EtcdctlCommand, EtcdctlUsageError, EtcdctlError } from './call.ts';
import { alarmText, endpointsOf } from './endpoints.ts';

/** Discards old revisions on all members. */
export const compaction: EtcdctlCommand = function* (call) {
  const [, word = ''] = call.args;
  if (call.args.length !== 2) throw new EtcdctlUsageError('compaction command needs 1 argument');
  if (!/^\d+$/.test(word))
    throw new EtcdctlError(`strconv.ParseInt: parsing "${word}": invalid syntax`);
  yield* call.request({ type: 'compact', revision: Number(word) }, 'compact');
  call.process.print(`compacted revision ${word}\n`);
};

/** Returns free space to the file system, one member at a time. */
export const defrag: EtcdctlCommand = function* (call) {
  let hasFailed = false;
  for (const endpoint of yield* endpointsOf(call)) {
    const answer = yield* call.tryRequest({ type: 'defragment' }, [endpoint]);
    if (answer.type === 'error') {
      hasFailed = true;
      call.process.printError(
        `Failed to defragment etcd member[${endpoint}] (${answer.message})\n`,
      );
    } else call.process.print(`Finished defragmenting etcd member[${endpoint}]\n`);
  }
  if (hasFailed) throw new EtcdctlError();
};

/** `alarm list` and `alarm disarm` both print the alarms that were active. */
export const alarm = (type: 'alarm-list' | 'alarm-disarm'): EtcdctlCommand =>
  function* (call) {
    const { alarms } = yield* call.request({ type }, 'alarms');
    for (const id of alarms) call.process.print(`${alarmText(id)}\n`);
  };
