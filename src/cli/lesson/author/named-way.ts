/** The ways through a lesson by the names that findings give them, played as `lesson check` plays them. */
import { type LessonSource, formatProblem, readLesson } from '../../../lesson/read/index.ts';
import { UsageError } from '../../command.ts';
import { readerOf } from '../folder.ts';
import { offeredWays } from '../../../lesson/check/gates/rejects.ts';
import type { Learner } from '../../../lesson/check/learner.ts';
import { mutantsOf } from '../../../lesson/check/mutants.ts';
import { playSolution } from '../../../lesson/check/play-solution.ts';
import { playAlone } from '../../../lesson/check/play-ways.ts';
import type { Way } from '../../../lesson/check/ways.ts';

export interface NamedWay {
  /** The cluster that it is played in: see `Learner`. */
  readonly chance: number;
  /** @param learner somebody before the first step. */
  readonly play: (learner: Learner) => void;
}

/** A lesson that can be read; otherwise throws what is wrong with its files. */
export function sourceIn(folder: string, id: string): LessonSource {
  const { value, problems } = readLesson(readerOf(folder), id);
  if (value !== undefined) return value;
  throw new UsageError(
    problems.map((problem) => formatProblem(problem, `${folder}/`)).join('\n'),
    1,
  );
}

/**
 * @param asked `solutions/by-label`, in a further cluster `solutions/by-label/7`; `rejects/deleted-it`;
 *   `offers/STEP`; `mutants/STEP/drop`. The first solution without it.
 */
export function wayCalled(source: LessonSource, asked?: string): NamedWay {
  const solutions = Object.keys(source.proofs.solutions);
  const [, name = '', further] =
    /^solutions\/([^/]+)(?:\/(\d+))?$/.exec(asked ?? `solutions/${solutions[0]}`) ?? [];
  if (solutions.includes(name)) {
    const number = Number(further ?? solutions.indexOf(name));
    const pace = { number, isCurious: number === 0 };
    return { chance: number, play: (learner) => playSolution(source, name, learner, pace) };
  }
  const others = new Map<string | undefined, Way>([
    ...offeredWays(source),
    ...mutantsOf(source).map(({ id, way }) => [`mutants/${id}`, way] as const),
  ]);
  const way = others.get(asked);
  if (way !== undefined) return { chance: 0, play: (learner) => playAlone(source, way, learner) };
  const known = [...solutions.map((each) => `solutions/${each}`), ...others.keys()];
  throw new UsageError(`there is no "${asked}" to play: there are ${known.join(', ')}`, 1);
}
