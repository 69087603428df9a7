/** The guesses of stand-ins, as additions to a cause. Code is in backquotes. */
import type { GuessTexts } from '../cause-texts.ts';

const standIn = (image: string): string => `The stand-in for \`${image}\``;
const program = (command: string): string => (command ? `\`${command}\`` : 'the image’s program');
const writers: Readonly<Record<string, string>> = {
  job: 'The Job',
  pod: 'The Pod',
  init: 'The init container',
  controller: 'The container',
};
const sources = { env: 'the variable', args: 'the argument', file: 'the file' };
const untested = (image: string, limit: string): string =>
  `${standIn(image)} uses only 1 MB, so its memory limit of ${limit} is not tested.`;

export const messages: GuessTexts = {
  skippedProgram: ({ image, command }) =>
    `This may happen only in Kubarium: the stand-in for \`${image}\` skipped ${program(command)}, so whatever that would have written is missing.`,
  emptyOutput: ({ image, command }) =>
    `This may happen only in Kubarium: the stand-in for \`${image}\` skipped ${program(command)}, so its output was empty.`,
  skippedWriter: ({ image, role, writer, kind }) =>
    `${writers[role]} \`${writer}\` would probably have written this ${kind}, but the stand-in for \`${image}\` skipped its program.`,
  failedProbe: ({ image }) =>
    `This may happen only in Kubarium: the stand-in for \`${image}\` does not run the real program, which may write the files that the probe needs. You can let it pass such probes.`,
  failedHook: ({ image }) =>
    `This may happen only in Kubarium: the stand-in for \`${image}\` lacks the files and the program that the hook may need.`,
  skippedProbe: ({ image, command }) =>
    `${standIn(image)} skips \`${command}\` in a probe, and treats it as successful. The real program may fail this probe, for example until it has been set up.`,
  neverReady: ({ image }) => `${standIn(image)} is set to be never ready.`,
  readyWithCalls: ({ image, services }) =>
    `${standIn(image)} is set to be ready only while its required calls work: \`${services}\`.`,
  missingPath: ({ image, path }) => `${standIn(image)} is set to answer \`${path}\` with 404.`,
  lowLimit: ({ image, limit }) =>
    `${untested(image, limit)} A small Go program may fit. One in Java, Node.js or Python would probably be OOMKilled.`,
  lowLimitForJava: ({ image, limit }) =>
    `${untested(image, limit)} Its settings are those of a Java program, which would probably be OOMKilled.`,
  heapAboveLimit: ({ image, limit, option }) =>
    `${untested(image, limit)} With \`${option}\`, the real program’s heap alone may fill it.`,
  memory: ({ image, memory }) =>
    `${standIn(image)} is set to use ${memory}. The real program may use more or less.`,
  startTime: ({ image, time }) =>
    `${standIn(image)} is set to take ${time} to start. The real program may be faster or slower.`,
  sigterm: ({ image, value, isDescribed }) =>
    isDescribed
      ? `${standIn(image)} follows its description: \`sigterm: ${value}\`.`
      : `This rests on a guess: the stand-in for \`${image}\` exits at once on SIGTERM. The real program may keep serving for a while.`,
  call: ({ image, service, source, isDescribed }) =>
    isDescribed || source.in === 'description'
      ? `This call is assumed: the description of \`${image}\` says that it requires \`${service}\`.`
      : `This call is assumed: the stand-in for \`${image}\` found \`${service}\` in ${sources[source.in]} \`${source.name}\`. The real program may work without it.`,
};
