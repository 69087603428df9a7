/** The message about an object of an earlier attempt, because of which a command is refused. */
import type { ApiObject } from '../../api/object.ts';
import type { PersistentVolume } from '../../api/types.gen.ts';
import type { Finding, Subject } from '../../lesson/goals/finding/finding.ts';
import { deleteCommand } from '../../lesson/comparison/remedies.ts';
import { compareCommands } from './compare-commands.ts';
import { goalMessage } from './goal-messages.ts';
import type { HelpMessage } from './message.ts';
import { isInProgress } from './progress-messages.ts';
import type { LastLine, Situation } from './situation.ts';

/** Matches an error that says that something is taken, or cannot be changed. */
const conflict =
  /already (exists|allocated|defined|in use)|is immutable|may not change|cannot change|updates to .* forbidden|^The \w+ ".*" is invalid: \w+: Forbidden: updates/;
/** Matches a field and its value, which another object has. */
const takenValue = /(\w+)(?:\[\d+\])?: Invalid value: (?:\[\]string\{|\[)?("[^"]*"|\d+).*already/;

/** An object that the learner created in this step must be deleted. */
export function objectInTheWay(situation: Situation): HelpMessage | undefined {
  const { command } = situation;
  const obstacle = obstaclesOf(situation).find(
    ({ object, isNew, isTarget }) =>
      isNew && command && (!isTarget || mustBeReplaced(object, command, situation)),
  );
  if (obstacle === undefined) return undefined;
  const { object, isTarget } = obstacle;
  // A bound volume or claim is not deleted while it is in use. The lesson's note knows its users.
  const isBound = (object as PersistentVolume).status?.phase === 'Bound';
  if (isBound && situation.notes.some(({ isShown }) => isShown)) return undefined;
  const { kind, metadata } = object;
  const { name, namespace } = metadata;
  const context = / --context[= ]\S+/.exec(command?.line ?? '')?.[0] ?? '';
  return {
    is: 'in-the-way',
    id: `in-the-way/${kind}/${name}`,
    object: { kind, name, namespace: isTarget ? undefined : namespace },
    finding: isTarget ? findingAbout(object, situation) : undefined,
    next: 'repeat',
    action: { do: 'run', command: deleteCommand({ kind, name, namespace }) + context },
  };
}

/** The learner has given an older object a value that a command needs. The step may still need that object. */
export function changeInTheWay(situation: Situation): HelpMessage | undefined {
  const { object } = obstaclesOf(situation).find((each) => !each.isNew && !each.isTarget) ?? {};
  return (
    object && {
      is: 'in-the-way',
      id: `in-the-way/${object.kind}/${object.metadata.name}`,
      object: { kind: object.kind, name: object.metadata.name },
      next: 'change-back',
      action: { do: 'restart' },
    }
  );
}

/** With `isTarget`, the command was about that object itself. */
const obstaclesOf = ({
  command,
  touched,
}: Situation): (Situation['touched'][number] & { isTarget: boolean })[] =>
  (command?.output.split('\n') ?? [])
    .filter((line) => conflict.test(line))
    .flatMap((error) =>
      touched
        .filter(({ object }) => isCauseOf(error, object))
        .map((each) => ({ ...each, isTarget: error.includes(`"${each.object.metadata.name}"`) })),
    );

/** Whether an error names an object, or a value that the object has. */
function isCauseOf(error: string, object: ApiObject): boolean {
  const { kind, metadata } = object;
  const [, field, value] = takenValue.exec(error) ?? [];
  if (field !== undefined)
    return [`"${field}":${value},`, `"${field}":${value}}`, `"${field}":[${value}]`].some((each) =>
      JSON.stringify({ ...object, metadata: {} }).includes(each),
    );
  const words = error.toLowerCase().split(/[\s":,]+/);
  const names = [metadata.name, `${metadata.namespace}/${metadata.name}`];
  return words.some(
    (word, index) =>
      names.includes(word) && words[index - 1]?.startsWith(kind.toLowerCase().slice(0, -1)),
  );
}

/** Whether the object that a command creates again may be a wrong one. */
function mustBeReplaced(
  object: ApiObject,
  { line, action }: LastLine,
  situation: Situation,
): boolean {
  const { actions, goals, advancedAt, notes } = situation;
  const { uid } = object.metadata;
  const since = actions.slice(actions.findLastIndex(({ written }) => written.includes(uid)));
  const isRepeated =
    since[0] !== action &&
    compareCommands(line, since[0]?.text ?? '') === 'same' &&
    since.every(({ type }) => type !== 'save');
  const open = goals.filter(({ objects }) => objects.includes(uid));
  const isRight = open.length === 0 ? advancedAt >= (since[0]?.at ?? 0) : open.every(isInProgress);
  const isKnownWrong =
    findingAbout(object, situation) !== undefined ||
    notes.some(({ isShown, appliesSince = -1 }) => isShown && appliesSince >= (since[0]?.at ?? 0));
  return object.kind !== 'Namespace' && !isRepeated && (isKnownWrong || !isRight);
}

function findingAbout({ kind, metadata }: ApiObject, situation: Situation): Finding | undefined {
  return situation.goals
    .map((goal) => goalMessage(goal, situation).finding)
    .find((finding) => {
      const subject = finding?.isOwn ? subjectOf(finding) : undefined;
      return subject?.kind === kind && subject.name === metadata.name;
    });
}

function subjectOf(finding: Finding): Subject | undefined {
  if (finding.is === 'permission') return finding.binding?.object;
  return finding.is === 'value' ? finding.subject : undefined;
}
