/** Sets of completion indexes, written as `1,3-5,7`. Their cost depends on the number of runs. */

/**
 * The ascending positions at which membership changes: {1, 3, 4, 5} is [1, 2, 3, 6]. An index is a
 * member if an odd number of these are at or below it.
 */
type Edges = readonly number[];

export class IndexSet {
  static readonly empty: IndexSet = new IndexSet([], []);

  readonly size: number;
  private readonly edges: Edges;

  /** Unites half-open ranges, given as all their starts and all their ends, in any order. */
  private constructor(starts: number[], ends: number[]) {
    starts.sort(ascending);
    ends.sort(ascending);
    // A gap opens wherever the first n ranges have all ended before the next one starts.
    const edges: number[] = [];
    starts.forEach((start, n) => {
      const end = ends[n] as number;
      if (start > (ends[n - 1] ?? -1)) edges.push(start);
      if (end < (starts[n + 1] ?? Infinity)) edges.push(end);
    });
    this.edges = edges;
    this.size = edges.reduce((sum, edge, n) => (n % 2 === 0 ? sum - edge : sum + edge), 0);
  }

  /** Reads the indexes below `limit` from a text. */
  static parse(text: string | undefined, limit: number): IndexSet {
    const runs = [...(text ?? '').matchAll(/(\d+)(?:-(\d+))?/g)].filter(
      ([, first]) => Number(first) < limit,
    );
    return new IndexSet(
      runs.map(([, first]) => Number(first)),
      runs.map(([, first, last = first]) => Math.min(limit, Number(last) + 1)),
    );
  }

  with(indexes: readonly number[]): IndexSet {
    return this.union(
      new IndexSet(
        [...indexes],
        indexes.map((index) => index + 1),
      ),
    );
  }

  union(other: IndexSet): IndexSet {
    if (other.size === 0) return this;
    const edges = [...this.edges, ...other.edges];
    return new IndexSet(
      edges.filter((_, n) => n % 2 === 0),
      edges.filter((_, n) => n % 2 === 1),
    );
  }

  has(index: number): boolean {
    return this.edges.findIndex((edge) => edge > index) % 2 === 1;
  }

  /** Returns the lowest indexes below `limit` that are not members, at most `count` of them. */
  lowestMissing(count: number, limit: number): number[] {
    const missing: number[] = [];
    for (let n = 0; n <= this.edges.length; n += 2) {
      const end = Math.min(limit, this.edges[n] ?? limit);
      for (let index = this.edges[n - 1] ?? 0; index < end && missing.length < count; index++)
        missing.push(index);
    }
    return missing;
  }

  toString(): string {
    let text = '';
    this.edges.forEach((edge, n) => {
      const length = edge - (this.edges[n - 1] ?? 0);
      if (n % 2 === 0) text += `,${edge}`;
      else if (length > 1) text += `${length > 2 ? '-' : ','}${edge - 1}`;
    });
    return text.slice(1);
  }
}

function ascending(a: number, b: number): number {
  return a - b;
}
