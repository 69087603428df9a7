/**
 * A patch that cannot be applied. `code` is the HTTP status: 400 for a malformed patch, 422 for a
 * patch that does not fit the object (clients do not see the message), otherwise 500. Follows
 * apiserver pkg/endpoints/handlers/patch.go.
 */
export class PatchError extends Error {
  readonly code: 400 | 422 | 500;
  constructor(code: 400 | 422 | 500, message: string) {
    super(message);
    this.code = code;
  }
}
