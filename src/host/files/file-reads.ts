/** Reports which files are read, so that a shared session can leave out the others. Nothing is hashed. */

/** Set only during `readAhead`, so worlds share nothing through it. */
let postponed: (() => void)[] | undefined;

/** Calls back whenever an entry's text is read, in whichever way. */
export function watchText(entry: { readonly text: string }, onRead: () => void): void {
  const { text } = entry;
  Object.defineProperty(entry, 'text', {
    get() {
      if (postponed === undefined) onRead();
      else postponed.push(onRead);
      return text;
    },
  });
}

/** Reads files that may not be needed. They count as read only once `markUsed` is called. */
export function readAhead<Value>(read: () => Value): { value: Value; markUsed: () => void } {
  const outer = postponed;
  const reads: (() => void)[] = (postponed = []);
  try {
    return { value: read(), markUsed: () => reads.forEach((onRead) => onRead()) };
  } finally {
    postponed = outer;
  }
}
