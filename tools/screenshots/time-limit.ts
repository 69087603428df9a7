/** Rejects if some work takes longer than `ms`. */
export function within(ms: number, work: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`not finished after ${ms / 1_000} s`)), ms);
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
