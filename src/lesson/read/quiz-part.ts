/** Parses a quiz in `lesson.yaml`. The form of the answer depends on the type. */
import type { Quiz } from '../lesson.ts';
import { answerDigest } from './answer-digest.ts';
import { readPoints } from './assignment-rules.ts';
import type { YamlPart } from './yaml-part.ts';

const types: readonly string[] = ['single', 'multi', 'order', 'match'] satisfies Quiz['type'][];

/**
 * `{id, options: [a, b], answer: a}`; `type: multi` has a list of answers; `type: order` has them in
 * order and needs no options; `type: match` has pairs: `answer: {left: right}`.
 */
export function readQuiz(part: YamlPart): Quiz {
  const fields = part.fields(['id', 'answer'], ['type', 'options', 'ordered', 'points']);
  const id = fields.id.id();
  const given = fields.type?.text() ?? 'single';
  if (!types.includes(given)) {
    fields.type?.report(`unknown quiz type "${given}"; available: ${types.join(', ')}`);
    return { id, type: 'single', options: [], answer: [], displayOrder: [] };
  }
  const type = given as Quiz['type'];
  const { answer, options, ordered } = fields;
  if (type === 'match' || type === 'order')
    ordered?.report(`a quiz of type ${type} cannot have "ordered"`);
  if (type === 'match') {
    const pairs = answer.entries().map(([name, partner]) => [name, partner.id()] as const);
    if (pairs.length < 2) answer.report('a match needs at least two pairs (left: right)');
    const [left, right] = [pairs.map(([name]) => name), pairs.map(([, partner]) => partner)];
    return { id, type, options: left, answer: right, displayOrder: [...left, ...new Set(right)] };
  }
  const right = type === 'single' ? [answer.id()] : answer.items().map((each) => each.id());
  if (type === 'order') {
    if (right.length < 2) answer.report('an order needs at least two items');
    return { id, type, options: right, answer: right, displayOrder: right };
  }
  const all = options?.items().map((each) => each.id()) ?? [];
  if (all.length < 2) (options ?? part).report('a quiz needs at least two options');
  const chosen = right.map(
    (written) => all.find((option) => answerDigest(id, all, option) === written) ?? written,
  );
  const unknown = chosen.find((each) => !all.includes(each));
  if (unknown !== undefined) answer.report(`"${unknown}" is not one of the options`);
  return {
    id,
    type,
    options: all,
    answer: chosen,
    displayOrder: all,
    ...readOrdered(ordered),
    ...readPoints(fields.points),
  };
}

/** Parses the key `ordered` of a quiz or a prediction. */
export const readOrdered = (part: YamlPart | undefined): Pick<Quiz, 'isOrdered'> =>
  part === undefined ? {} : { isOrdered: part.oneOf(['true', 'false']) === 'true' };
