/** Requests to the server of `kubarium classroom`. */
import type { RefusalCode } from '../../../lib/classroom.ts';

export type RequestProblem = RefusalCode | 'offline';
export type Reply<Value> = { readonly value: Value } | { readonly problem: RequestProblem };

/** A request that hangs is given up after this time, and a second for each 50 kB that it sends. */
const timeoutMs = 10_000;

export async function request<Value = unknown>(
  method: 'GET' | 'POST' | 'PUT' | 'DELETE',
  path: string,
  token = '',
  body?: string,
): Promise<Reply<Value>> {
  try {
    const response = await fetch(`class/${path}`, {
      method,
      headers: { authorization: `Bearer ${token}` },
      ...(body !== undefined && { body }),
      signal: AbortSignal.timeout(timeoutMs + Math.ceil((body?.length ?? 0) / 50)),
    });
    const value: unknown = await response.json();
    if (response.ok) return { value: value as Value };
    return { problem: (value as { code?: RefusalCode }).code ?? 'offline' };
  } catch (problem) {
    // A learner's session comes back as they sent it, so it may be no JSON.
    const isDamaged = method === 'GET' && problem instanceof SyntaxError;
    return { problem: isDamaged ? 'invalid' : 'offline' };
  }
}
