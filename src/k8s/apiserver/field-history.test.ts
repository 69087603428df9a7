import { expect, it } from 'vitest';
import type { ApiObject } from '../../api/object.ts';
import { SeededRandom } from '../../kernel/index.ts';
import { formatMicroTime, formatTime } from '../../kernel/calendar.ts';
import { FieldHistory } from './field-history.ts';

const apiVersion = 'coordination.k8s.io/v1';
const schema = 'io.k8s.api.coordination.v1.Lease';

it('skipping the renewals of a Lease gives the same managedFields as computing each', () => {
  const random = new SeededRandom(1, 'leases');
  const metadata = { name: 'leader' };
  let [manager, holderIdentity] = ['a', 'a'];
  let previous: ApiObject | undefined;
  let lazy: FieldHistory | undefined;
  let eager: FieldHistory | undefined;
  const pairs: [FieldHistory, FieldHistory][] = [];
  for (let ms = 0; ms < 600_000; ms += 2_000) {
    if (random.below(8) === 0) manager = random.pick(['a', 'b', 'c']);
    if (random.below(20) === 0) holderIdentity = manager;
    const spec = { holderIdentity, renewTime: formatMicroTime(ms) };
    const next = { apiVersion, kind: 'Lease', metadata, spec } as unknown as ApiObject;
    const write = { schema, manager, apiVersion, time: formatTime(ms) };
    lazy = FieldHistory.after(lazy, previous, next, write);
    eager = FieldHistory.of(FieldHistory.after(eager, previous, next, write).entries);
    pairs.push([lazy, eager]);
    previous = next;
  }
  for (const [skipped, computed] of pairs) expect(skipped.entries).toEqual(computed.entries);
});
