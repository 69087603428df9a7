/** The sandbox's offer of stand-ins for the images that Kubarium lacks or cannot build. */
import type { HelpMessage } from './message.ts';
import type { Situation } from './situation.ts';

/** A line with a single command, so that a second run repeats nothing that has succeeded. */
const singleCommand = /^(sudo +)?(docker|podman) ([^;&|'"]|'[^']*'|"[^"]*")*$/;

const retryOf = (line: string | undefined): string | undefined =>
  line !== undefined && singleCommand.test(line) ? line : undefined;

export function standInOffer({
  lacking,
  needsStandInBuild,
  command,
}: Situation): HelpMessage | undefined {
  if (needsStandInBuild) {
    const retry = retryOf(command?.line);
    return {
      is: 'stand-in-build',
      id: 'stand-in-build',
      needsRepeat: retry === undefined,
      action: { do: 'stand-ins', images: undefined, retry },
      isNeutral: true,
    };
  }
  if (lacking === undefined) return undefined;
  const { images, hasStoppedCommand } = lacking;
  const hasOtherProblem = command?.full?.problems.some(
    (problem) => problem.is !== 'diagnosis' || !problem.diagnosis.cause.is.startsWith('image'),
  );
  if (hasOtherProblem && !hasStoppedCommand) return undefined;
  const line = hasStoppedCommand ? command?.line : undefined;
  const retry = retryOf(line);
  return {
    is: 'lacking-images',
    id: 'lacking-images',
    images,
    needsRepeat: line !== retry,
    action: { do: 'stand-ins', images, retry },
    isNeutral: true,
  };
}
