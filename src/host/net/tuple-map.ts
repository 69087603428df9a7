/** A map from a packet's addresses and ports. Building a text key for each packet would be slow. */
import type { Protocol } from './packet.ts';

/** One direction of a flow. */
export interface Tuple {
  readonly src: string;
  readonly sport: number;
  readonly dst: string;
  readonly dport: number;
}

interface TupleEntry<Value> {
  readonly protocol: Protocol;
  readonly tuple: Tuple;
  value: Value;
}

const hashOf = ({ sport, dport }: Tuple): number => (sport << 14) ^ dport;

export class TupleMap<Value> {
  /** In the order of insertion. */
  readonly entries = new Set<TupleEntry<Value>>();
  private readonly byHash = new Map<number, TupleEntry<Value>[]>();

  get(protocol: Protocol, tuple: Tuple): Value | undefined {
    return this.find(protocol, tuple)?.value;
  }

  /** The tuple must not change afterwards. */
  set(protocol: Protocol, tuple: Tuple, value: Value): void {
    const known = this.find(protocol, tuple);
    if (known !== undefined) {
      known.value = value;
      return;
    }
    const entry = { protocol, tuple, value };
    this.entries.add(entry);
    const bucket = this.byHash.get(hashOf(tuple));
    if (bucket === undefined) this.byHash.set(hashOf(tuple), [entry]);
    else bucket.push(entry);
  }

  delete(protocol: Protocol, tuple: Tuple): void {
    const entry = this.find(protocol, tuple);
    const bucket = this.byHash.get(hashOf(tuple));
    if (entry === undefined || bucket === undefined) return;
    this.entries.delete(entry);
    if (bucket.length === 1) this.byHash.delete(hashOf(tuple));
    else bucket.splice(bucket.indexOf(entry), 1);
  }

  clear(): void {
    this.entries.clear();
    this.byHash.clear();
  }

  private find(protocol: Protocol, wanted: Tuple): TupleEntry<Value> | undefined {
    return this.byHash
      .get(hashOf(wanted))
      ?.find(
        ({ tuple, protocol: own }) =>
          tuple.sport === wanted.sport &&
          tuple.dport === wanted.dport &&
          tuple.src === wanted.src &&
          tuple.dst === wanted.dst &&
          own === protocol,
      );
  }
}
