/** Splits a command line into the words that `!$` and Alt+. count. Quotes stay, and operators are words. */
export const historyWords = (line: string): string[] =>
  line.match(
    /\d?[<>]&[\d-]+|(?:[$<>]\((?:[^()]|\([^()]*\))*\)|\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|`[^`]*`|(?!\b\d[<>])[^\s|&;<>()])+|\d?[<>]+|&&|&>|\|\||\S/g,
  ) ?? [];
