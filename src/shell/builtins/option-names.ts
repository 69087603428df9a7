/** The names and letters of the `set` options. */

export const optionsByLetter: Readonly<Record<string, string>> = {
  a: 'allexport',
  C: 'noclobber',
  e: 'errexit',
  E: 'errtrace',
  f: 'noglob',
  n: 'noexec',
  u: 'nounset',
  v: 'verbose',
  x: 'xtrace',
};

/**
 * All options that bash knows. Except for `pipefail` and `histexpand`, those without a letter have
 * no effect here.
 */
export const optionNames = (): readonly string[] =>
  [
    ...Object.values(optionsByLetter),
    ...`braceexpand emacs functrace hashall histexpand history ignoreeof interactive-comments keyword monitor
    nolog notify onecmd physical pipefail posix privileged vi`.split(/\s+/),
  ].sort();

/** Returns the value of `$-`. */
export const optionLetters = (options: ReadonlySet<string>): string =>
  Object.keys(optionsByLetter)
    .filter((letter) => options.has(optionsByLetter[letter] ?? ''))
    .join('');
