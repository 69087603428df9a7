/** `etcdctl get`, `put` and `del`. Upstream: etcdctl/ctlv3/command. */
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { prefixEnd, type RangeResult } from '../protocol.ts';
import { formatValue } from '../value-bytes.ts';
import { type EtcdctlCall, type EtcdctlCommand, EtcdctlError, EtcdctlUsageError } from './call.ts';

function* range(call: EtcdctlCall): Coroutine<RangeResult> {
  const [, key, until] = call.args;
  if (key === undefined)
    throw new EtcdctlUsageError(
      'get command needs one argument as key and an optional argument as range_end',
    );
  const isRange = until !== undefined || call.isSet('prefix') || call.isSet('from-key');
  const end = until ?? (call.isSet('from-key') || key === '' ? '\uffff' : prefixEnd(key));
  const limit = Number(call.value('limit') ?? 0);
  const query = {
    key,
    limit,
    revision: Number(call.value('rev')) || 0,
    ...(isRange ? { end } : {}),
  };
  const isSerializable = call.value('consistency') === 's';
  return (yield* call.request({ type: 'range', query, isSerializable }, 'range')).result;
}

/** Formats the result of `get -w json`, without its header. Keys and values are in base64. */
function formatJson({ kvs, count, hasMore }: RangeResult, isKeysOnly: boolean): string {
  const items = kvs.map(({ key, value, createRevision, modRevision, version }) => ({
    key: encodeBase64(key),
    create_revision: createRevision,
    mod_revision: modRevision,
    version,
    ...(isKeysOnly ? {} : { value: encodeBase64(formatValue(value)) }),
  }));
  const found = count === 0 ? {} : { kvs: items, ...(hasMore && { more: true }), count };
  return `${JSON.stringify(found)}\n`;
}

const escapeBytes = (text: string): string =>
  [...bytesOf(text)].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');

export const get: EtcdctlCommand = function* (call) {
  const { process, format } = call;
  if (format !== 'simple' && format !== 'json' && !call.isSet('count-only'))
    throw new EtcdctlError(`get --write-out=${format} is not simulated in Kubarium`);
  const result = yield* range(call);
  const isKeysOnly = call.isSet('keys-only');
  if (call.isSet('count-only')) return process.print(`${result.kvs.length}\n`);
  if (format === 'json') return process.print(formatJson(result, isKeysOnly));
  const print = (text: string) =>
    process.print(`${call.isSet('hex') ? escapeBytes(text) : text}\n`);
  for (const { key, value } of result.kvs) {
    if (!call.isSet('print-value-only')) print(key);
    print(isKeysOnly ? '' : formatValue(value));
  }
};

export const write = (op: 'put' | 'delete', done: (count: number) => string): EtcdctlCommand =>
  function* (call) {
    const [, key = '', value = ''] = call.args;
    const end = call.isSet('prefix') ? { end: prefixEnd(key) } : {};
    const operation = op === 'put' ? { op, key, value } : { op, key, ...end };
    const txn = { compare: [], success: [operation], failure: [] };
    const answer = yield* call.request({ type: 'txn', txn }, 'txn');
    const [result] = answer.result.results;
    call.process.print(`${done(result?.op === 'delete' ? result.deleted.length : 1)}\n`);
  };
