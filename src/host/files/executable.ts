/**
 * An executable file contains this prefix and its program's name, so `ls` and `which` just work.
 */
const magic = '\u007fELF ';

/** Returns the key under which a machine stores a program. Each release has its own key. */
export const programKey = (name: string, release?: string): string =>
  release === undefined ? name : `${name} ${release}`;

/** Returns the contents of a program's executable file. */
export const executable = (program: string, release?: string): string =>
  `${magic}${programKey(program, release)}\n`;

/** Returns a file that runs as another does, but has its own checksum. */
export const variantOf = (file: string, name: string): string => `${file}\0${name}\n`;

/** Whether a file is a real compiled program, which Kubarium cannot run. */
export const isCompiledProgram = (text: string): boolean =>
  text.startsWith(magic.trimEnd()) && !text.startsWith(magic);

/** Whether a path is that of a script that only downloads Maven or Gradle, and starts it with Java. */
export const isBuildToolWrapper = (path: string): boolean => /\/(mvnw|gradlew)$/.test(path);

/** Returns the program key in an executable file, or undefined if the text is not an executable. */
export const programIn = (text: string): string | undefined =>
  text.startsWith(magic) ? text.slice(magic.length).split('\0', 1)[0]?.trimEnd() : undefined;
