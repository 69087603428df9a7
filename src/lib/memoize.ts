/**
 * Returns a function that remembers its results for a few texts, and starts again after `size`
 * different ones. `compute` must be pure, and callers must not change the result.
 */
export function memoize<Result>(
  compute: (text: string) => Result,
  size = 1,
): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;
    if (!results.has(text)) {
      if (results.size >= size) results.clear();
      results.set(text, compute(text));
    }
    return results.get(text) as Result;
  };
}
