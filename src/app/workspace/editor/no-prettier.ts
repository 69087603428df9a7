/** A stub for prettier in monaco-yaml's worker, which never formats documents here. */
export const format = (text: string): string => text;
export default {};
