/** Returns an error's message and stack, for a bug report. The text differs between engines. */
export function errorDetails(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { name, message, stack = '' } = error;
  const heading = `${name}: ${message}`;
  // Only V8's stack starts with the message.
  return stack.startsWith(heading) ? stack : `${heading}\n${stack}`;
}
