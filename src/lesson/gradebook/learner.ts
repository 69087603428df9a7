/** The learners of a gradebook, and the clues to whose a file is. */

/** A row of a class list. */
export interface ListedLearner {
  /** The same whenever the list is read again: from the student number, or else the email address or the name. */
  readonly key: string;
  readonly name: string;
  readonly id?: string | undefined;
  readonly email?: string | undefined;
  /** Further identifiers, such as a platform's user name. */
  readonly otherIds?: readonly string[] | undefined;
}

/** The clues to who handed in a file. */
export interface Sender {
  /** The name and the number that the learner typed. */
  readonly name?: string | undefined;
  readonly id?: string | undefined;
  /** The file's path, in which a learning platform names the learner. */
  readonly path: string;
}

export type NameMatch =
  | { readonly is: 'sure'; readonly key: string }
  /** The teacher must choose. The likeliest learner comes first. */
  | { readonly is: 'unclear'; readonly candidates: readonly string[]; readonly why: UnclearReason }
  | { readonly is: 'unlisted' };

/** `conflict`: the clues name different learners. `several`: they fit several. `similar`: they only resemble a name. */
export type UnclearReason = 'conflict' | 'several' | 'similar';
