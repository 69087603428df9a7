/** Real ms between attempts. The pause doubles after each failure, up to the maximum. */
const firstPauseMs = 500;
const maxPauseMs = 16_000;

/**
 * Calls `load` until it succeeds.
 * @param report is called with false from the second failure on, and with true when a retry succeeds.
 */
export async function retryWithBackoff<T>(
  load: () => Promise<T>,
  report: (isLoaded: boolean) => void,
): Promise<T> {
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    try {
      const result = await load();
      if (pauseMs > firstPauseMs) report(true);
      return result;
    } catch {
      if (pauseMs > firstPauseMs) report(false);
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }
}
