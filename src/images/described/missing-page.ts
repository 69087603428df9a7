/** The answer of a built-in server at a path for which the real one may have a page. */
import type { Process } from '../../host/index.ts';
import { type HttpResponse, httpResponse } from '../../host/net/http.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { formatNote } from '../../lib/notes/format.ts';

/** Shows a note in the console, and returns a response that says that the path is not simulated. */
export function missingPage(
  process: Process,
  image: string,
  path: string,
  status = 404,
): HttpResponse {
  const what = path.slice(0, 100).replaceAll(/\p{Cc}/gu, '');
  showNote(process, 'undescribedPath', { image, path: what });
  return httpResponse(status, `${status}: ${formatNote('notSimulated', { what })}\n`, {
    'Content-Type': 'text/plain; charset=utf-8',
  });
}
