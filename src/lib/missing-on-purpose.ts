const phrase =
  /(?<![a-z])(does ?n ?o?t ?exists?|(no[nt]?|in|un) ?exist(s|[ae]nt|ing)?|no ?such(tag|version|path|page)?|not ?found)(?![a-z])/;

/** Whether a tag or path says that it does not exist, as in a course that demonstrates a failure. */
export const isMissingOnPurpose = (name: string): boolean =>
  phrase.test(name.toLowerCase().replaceAll(/[-_./]/g, ' '));
