/** Ordered tables of the reasons to refuse a request. */

/** A row of a table. Returns its reason, or false if it does not apply. */
export type Refusal<Facts, Reason = string> = (facts: Facts) => Reason | false;

/** Returns the reason of the first row that applies. */
export function findRefusal<Facts, Reason>(
  table: readonly Refusal<Facts, Reason>[],
  facts: Facts,
): Reason | undefined {
  for (const row of table) {
    const reason = row(facts);
    if (reason !== false) return reason;
  }
  return undefined;
}
