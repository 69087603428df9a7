/** The two programs that share this code. */
export type Flavor = 'docker' | 'podman';

/**
 * A request that the engine refuses. Docker prints the message after "Error response from daemon:",
 * and Podman prints its own after "Error:".
 */
export class EngineError extends Error {
  readonly podmanMessage: string;
  /** The exit code of `run`, if it is not 125. */
  readonly exitCode: number | undefined;

  constructor(message: string, podmanMessage = message, exitCode?: number) {
    super(message);
    this.podmanMessage = podmanMessage;
    this.exitCode = exitCode;
  }
}

/** A valid request that Kubarium cannot carry out. The message names the feature. */
export class NotSimulatedError extends Error {
  /** A sentence that says what to do instead. */
  readonly advice: string;

  constructor(feature: string, advice = '') {
    super(feature);
    this.advice = advice;
  }
}
