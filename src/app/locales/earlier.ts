/** The buttons with which the user steps back through a diagram's latest requests. */

interface Recent<Request> {
  /** Newest first. */
  readonly requests: readonly Request[];
}

const KEYS = ['1', '2', '3', '4'];

export const earlierOptions = (label: string, name: (steps: string) => string) => ({
  label,
  names: Object.fromEntries(KEYS.map((key) => [key, name(key)])),
  isOffered: ({ requests }: Recent<unknown>, key: string): boolean => Number(key) < requests.length,
});

/** Returns the request that an option chooses; without one, the latest. */
export const chosenRequest = <Request>({ requests }: Recent<Request>, option = '0'): Request =>
  (requests[Number(option)] ?? requests[0]) as Request;
