/** A difference that appears when this release replays a session saved by another release. */
export type SessionDifference =
  /** A command that used to succeed and now fails. */
  | { readonly what: 'fails'; readonly command: string }
  /** A typed name that no object has now. */
  | { readonly what: 'unassigned'; readonly word: string }
  /** An object, such as `Deployment default/web`, that is now missing, changed or extra. */
  | { readonly what: 'missing' | 'changed' | 'extra'; readonly object: string }
  /** The path of a file whose content differs. */
  | { readonly what: 'file'; readonly object: string };
