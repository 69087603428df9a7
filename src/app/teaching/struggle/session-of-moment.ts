import { isObject } from '../../../lib/json.ts';
import { parseJson } from '../../storage/stored-value.ts';

/**
 * Returns the session in a handed-in file, or that of an exam's task, for the replay of one moment.
 * It has no result, whose verdict would describe the end.
 */
export function sessionOfMoment(text: string, task: string | undefined): string {
  const file = parseJson(text);
  if (!isObject(file)) return text;
  const { sessions } = file;
  const session = task === undefined ? file : isObject(sessions) && sessions[task];
  return isObject(session) ? JSON.stringify({ ...session, result: undefined }) : text;
}
