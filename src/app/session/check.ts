/** Validates a session that was read from a file, a link or the browser's store. */
import { isObject } from '../../lib/json.ts';
import { depthProblem, type SessionProblem, type SessionFile } from '../../worker/protocol.ts';

export const isRefusal = (result: SessionFile | SessionProblem): result is SessionProblem =>
  'error' in result;

/**
 * Rejects foreign, damaged and other-version files before the open session is replaced. The
 * director validates the inputs themselves.
 */
export function checkSession(value: unknown): SessionFile | SessionProblem {
  if (!isObject(value) || value['format'] !== 'kubarium-session') {
    return { error: 'damaged', detail: 'it does not say that it is a Kubarium session' };
  }
  const tooDeep = depthProblem(value);
  if (tooDeep !== undefined) return tooDeep;
  // Some tools write the version as a string.
  if (String(value['version']) !== '1') {
    return { error: 'other-version', detail: `version ${String(value['version'])}` };
  }
  const wrong = firstInvalidField(value);
  if (wrong !== undefined) return { error: 'damaged', detail: `bad ${wrong}` };
  return { ...value, version: 1 } as unknown as SessionFile;
}

/** Returns the id of a session's lesson. */
export function lessonOf(session: unknown): string | undefined {
  const lesson = isObject(session) ? session['lesson'] : undefined;
  return isObject(lesson) && typeof lesson['id'] === 'string' ? lesson['id'] : undefined;
}

function firstInvalidField(value: Record<string, unknown>): string | undefined {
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

/** Parses and validates a session from JSON text. */
export function parseSession(text: string): SessionFile | SessionProblem {
  try {
    return checkSession(JSON.parse(text));
  } catch {
    return { error: 'damaged', detail: 'it is not JSON' };
  }
}
