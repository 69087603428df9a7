/** A bug in the simulator. It stops the world, whereas a learner's errors are ordinary values. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * Throws if `condition` is false. The message states what must be true. Related values are separate
 * arguments, so that no string is built when the assertion holds.
 */
export function assert(
  condition: unknown,
  message: string,
  ...values: readonly (string | number)[]
): asserts condition {
  if (!condition) throw new AssertionError([message, ...values].join(' '));
}
