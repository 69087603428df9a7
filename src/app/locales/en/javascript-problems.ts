/** The explanations of errors in JavaScript. Backquotes mark code. */

export const messages = {
  unexpected: ({ token }: { token: string }) =>
    `Syntax error at ${token === '`' ? 'a backquote' : `\`${token}\``}. Look for a missing comma, bracket or quote before it.`,
  unexpectedEnd: () => 'The file ends too early. A closing bracket may be missing.',
  unclosed: () => 'This string has no closing quote.',
  character: ({ found }: { found: string }) =>
    `JavaScript does not allow \`${found}\` here. Use plain ASCII punctuation, not full-width or typographic characters.`,
  declaredTwice: ({ name }: { name: string }) => `\`${name}\` is already declared.`,
  awaitOutsideAsync: () => '`await` works only in a function that is marked `async`.',
  syntax: ({ message }: { message: string }) => `Syntax error: ${message}`,
  unknownName: ({ name, similar }: { name: string; similar: string | undefined }) =>
    `\`${name}\` is not defined here.${similar ? ` Did you mean \`${similar}\`?` : ''}`,
  onlyInCommonJs: ({ name }: { name: string }) =>
    `\`${name}\` does not exist in an ES module. Use \`import\`, \`export\` or \`import.meta\`.`,
};
