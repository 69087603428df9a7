/** The failures of a push or a pull. Each client has its own words for them. */

export type RegistryFailure =
  /** No response arrived. The message is Go's, such as `dial tcp …: connect: connection refused`. */
  | 'request'
  | 'not-found'
  /** Docker Hub's answer for a repository that does not exist, or is another user's. */
  | 'denied'
  /** The real registry may have the image, but Kubarium does not. */
  | 'lacking'
  /** The registry wants credentials, and the client has none. */
  | 'no-credentials'
  /** Another status than the expected one. The message is the status, such as `401 Unauthorized`. */
  | 'status'
  /** The manifest, the configuration or a layer cannot be used. */
  | 'invalid';

export class RegistryError extends Error {
  readonly kind: RegistryFailure;
  readonly method: string;
  readonly url: string;

  constructor(kind: RegistryFailure, message: string, request = { method: '', url: '' }) {
    super(message);
    this.kind = kind;
    this.method = request.method;
    this.url = request.url;
  }

  /** The message as Go's HTTP client words it: `Get "URL": …`. */
  get withRequest(): string {
    return `${this.method.slice(0, 1)}${this.method.slice(1).toLowerCase()} "${this.url}": ${this.message}`;
  }
}
