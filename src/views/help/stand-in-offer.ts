/** The sandbox's offer of stand-ins for the images that Kubarium lacks. */
import type { HelpMessage } from './message.ts';
import type { Situation } from './situation.ts';

/** A line with a single command, so that a second run repeats nothing that has succeeded. */
const singleCommand = /^(sudo +)?(docker|podman) ([^;&|'"]|'[^']*'|"[^"]*")*$/;

export function standInOffer({ lacking, command }: Situation): HelpMessage | undefined {
  if (lacking === undefined) return undefined;
  const { images, hasStoppedCommand } = lacking;
  const hasOtherProblem = command?.full?.problems.some(
    (problem) => problem.is !== 'diagnosis' || !problem.diagnosis.cause.is.startsWith('image'),
  );
  if (hasOtherProblem && !hasStoppedCommand) return undefined;
  const line = hasStoppedCommand ? command?.line : undefined;
  const retry = line !== undefined && singleCommand.test(line) ? line : undefined;
  return {
    is: 'lacking-images',
    id: 'lacking-images',
    images,
    needsRepeat: line !== retry,
    action: { do: 'stand-ins', images, retry },
    isNeutral: true,
  };
}
