/** Checks what a session keeps of its history, when it comes from outside. */
const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const areTexts = (value: unknown): boolean =>
  isRecord(value) && Object.values(value).every((text) => typeof text === 'string');

const isObject = (value: unknown): boolean =>
  isRecord(value) &&
  typeof value['kind'] === 'string' &&
  isRecord(value['metadata']) &&
  typeof value['metadata']['name'] === 'string';

/** What is wrong with a session's or a branch's `record` and `book`, if anything is. */
export function recordProblem({ record, book }: Record<string, unknown>): string | undefined {
  if (book !== undefined && !areTexts(book)) return 'its book is damaged';
  if (record === undefined) return undefined;
  if (!isRecord(record)) return 'its record is damaged';
  const { mark, failed, end } = record;
  const isMarked =
    isRecord(mark) && Number.isFinite(mark['at']) && typeof mark['hash'] === 'string';
  const areMoments = Array.isArray(failed) && failed.every(Number.isFinite);
  const isWhole =
    end === undefined ||
    (isRecord(end) &&
      Array.isArray(end['objects']) &&
      end['objects'].every(isObject) &&
      areTexts(end['files']));
  const isRight = isMarked && areTexts(record['book']) && areMoments && isWhole;
  return isRight ? undefined : 'its record is damaged';
}
