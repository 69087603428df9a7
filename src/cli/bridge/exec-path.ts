/**
 * POST /kubarium/v1/exec runs a console command in the served world. The body is `{script,
 * stdin?}`. The response has one JSON line per chunk of output, `{stream, text}`, and finally
 * `{code}`.
 */
export const execPath = '/kubarium/v1/exec';

export interface ExecBody {
  readonly script: string;
  readonly stdin?: string;
}

/** One line of the response. */
export type ExecLine =
  | { readonly stream: 'stdout' | 'stderr'; readonly text: string }
  | { readonly code: number };
