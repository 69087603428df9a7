/** The message about a right command on the wrong machine, outside its Pod, or in another context. */
import { isChange } from './attempts.ts';
import { compareCommands } from './compare-commands.ts';
import type { CommandPlace, HelpMessage } from './message.ts';
import { isSamePlace, placeCommands } from './placed-commands.ts';
import type { Situation } from './situation.ts';
import { placedSolutions } from './solution-commands.ts';
import { isStated, statedText } from './spoilers.ts';
import { indexInTask } from './task-commands.ts';

const anyNode: CommandPlace = { is: 'node', name: '' };

export function wrongPlace(situation: Situation, isAsked = false): HelpMessage | undefined {
  const { command: last, goals, advancedAt, disclosure, request } = situation;
  if (!last || !request.text || goals.length === 0 || advancedAt >= last.action.at)
    return undefined;
  if ((disclosure === 'none' && !isAsked) || indexInTask(last.line, situation) >= 0)
    return undefined;
  const wentWrong =
    last.hasFailed || goals.some(({ answeredAt = -1 }) => answeredAt >= last.action.at);
  if (!wentWrong && !isChange(last.action)) return undefined;
  const stated = statedText(request.text, []);
  // The task may leave the place open, or be about finding it.
  const mayName = ({ name }: CommandPlace): boolean =>
    isAsked ||
    isStated(stated, name) ||
    (wentWrong && (disclosure === 'guided' || name === 'control-plane'));
  const solutions = placedSolutions(situation);
  for (const { place: found, text } of placeCommands([last.line], last.place)) {
    const places = solutions
      .filter((each) => compareCommands(text, each.text) === 'same')
      .map(({ place }) => place);
    if (places.some((place) => isEquivalent(text, found, place))) continue;
    const isForNode = wentWrong && found.is === 'laptop' && places[0]?.is === 'machine';
    const wanted = places.find(mayName) ?? (isForNode ? anyNode : undefined);
    if (wanted)
      return { is: 'place', id: `place/${last.line}`, text, found, wanted, action: { do: 'more' } };
  }
  return undefined;
}

/** A command's known correction, such as `sudo`, would still run in the wrong place. */
export function wrongPlaceOfCorrection(situation: Situation): HelpMessage | undefined {
  const { command } = situation;
  const line = command?.full?.corrected;
  if (command === undefined || line === undefined) return undefined;
  return wrongPlace({ ...situation, command: { ...command, line } }) && wrongPlace(situation);
}

/** A client of the API works from any machine, and its default context may be the right one. */
const isEquivalent = (text: string, a: CommandPlace, b: CommandPlace): boolean =>
  isSamePlace(a, b) ||
  /^(cd|sleep)\b/.test(text) ||
  (/\b(k|kubectl|helm) /.test(text) && (a.is !== 'context' || b.is !== 'context'));
