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
    if (!results.has(text)) {
      if (results.size >= size) results.clear();
      results.set(text, compute(text));
    }
    return results.get(text) as Result;
  };
}
