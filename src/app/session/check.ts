/** Whether something read from a file, a link or the browser's store is a session of ours. */
import { isObject } from '../../lib/json.ts';
import type { SessionProblem, SessionFile } from '../../worker/protocol.ts';

export const isRefusal = (result: SessionFile | SessionProblem): result is SessionProblem =>
  'error' in result;

/**
 * Refuses what is not ours, what is damaged, and what another version wrote: before the session
 * that is open is let go of. The director looks into the inputs themselves.
 */
export function checkSession(value: unknown): SessionFile | SessionProblem {
  if (!isObject(value) || value['format'] !== 'kubarium-session') {
    return { error: 'damaged', detail: 'it does not say that it is a Kubarium session' };
  }
  // A program that writes texts may have written it.
  if (String(value['version']) !== '1') {
    return { error: 'other-version', detail: `version ${String(value['version'])}` };
  }
  const wrong = firstWrong(value);
  if (wrong !== undefined) return { error: 'damaged', detail: `bad ${wrong}` };
  return { ...value, version: 1 } as unknown as SessionFile;
}

/** The lesson that a session is of. */
export function lessonOf(session: unknown): string | undefined {
  const lesson = isObject(session) ? session['lesson'] : undefined;
  return isObject(lesson) && typeof lesson['id'] === 'string' ? lesson['id'] : undefined;
}

function firstWrong(value: Record<string, unknown>): string | undefined {
  if (typeof value['world'] !== 'string') return 'world';
  for (const name of ['seed', 'epoch', 'until']) {
    if (typeof value[name] !== 'number' || !Number.isFinite(value[name])) return name;
  }
  if (!areInputs(value['inputs'])) return 'inputs';
  const branches = value['branches'];
  if (branches === undefined) return undefined;
  if (!Array.isArray(branches)) return 'branches';
  return branches.every((each) => isObject(each) && areInputs(each['inputs']))
    ? undefined
    : 'branches';
}

function areInputs(value: unknown): boolean {
  return (
    Array.isArray(value) &&
    value.every(
      (each) =>
        isObject(each) &&
        typeof each['at'] === 'number' &&
        isObject(each['input']) &&
        typeof each['input']['type'] === 'string',
    )
  );
}

/** Reads a session out of text that a program wrote. */
export function parseSession(text: string): SessionFile | SessionProblem {
  try {
    return checkSession(JSON.parse(text));
  } catch {
    return { error: 'damaged', detail: 'it is not JSON' };
  }
}
