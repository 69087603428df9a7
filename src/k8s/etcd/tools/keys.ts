/** `etcdctl get`, `put` and `del`. Upstream: etcdctl/ctlv3/command. */
import { sha256 } from '../../../lib/sha256.ts';
import { textOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type KeyValue, prefixEnd } from '../protocol.ts';
import { type EtcdctlCall, type EtcdctlCommand, EtcdctlUsageError } from './call.ts';

function* range(call: EtcdctlCall): Coroutine<readonly KeyValue[]> {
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
  return (yield* call.request({ type: 'range', query, isSerializable }, 'range')).result.kvs;
}

/** Returns unreadable bytes of about the same length, to stand in for ciphertext. */
function scrambled(text: string): string {
  const bytes: number[] = [];
  for (let block = 0; bytes.length < text.length; block++) {
    for (const word of sha256(`${block} ${text}`)) bytes.push(word >>> 24, (word >>> 8) & 255);
  }
  return textOf(new Uint8Array(bytes));
}

/** Formats a value. A real object is stored as `k8s` and protobuf; here it is `k8s` and JSON. */
function valueText(value: unknown): string {
  const { object, cipher } = (value ?? {}) as { object?: unknown; cipher?: string };
  if (cipher !== undefined) return cipher + scrambled(JSON.stringify(object));
  return typeof value === 'string' ? value : `k8s\0\n${JSON.stringify(object ?? value)}`;
}

export const get: EtcdctlCommand = function* (call) {
  const found = yield* range(call);
  if (call.isSet('count-only')) return call.process.print(`${found.length}\n`);
  for (const { key, value } of found) {
    if (!call.isSet('print-value-only')) call.process.print(`${key}\n`);
    call.process.print(call.isSet('keys-only') ? '\n' : `${valueText(value)}\n`);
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
