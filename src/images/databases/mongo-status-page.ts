/**
 * The HTTP interface that MongoDB had before 3.6.
 *
 * Simplified (Container images): MongoDB's `--httpinterface` and `--rest` serve only a short status page.
 */
import type { ConnectionHandler, Process } from '../../host/index.ts';
import { httpResponse } from '../../host/net/http.ts';
import { unsimulatedMessage } from '../../host/notes/unsimulated.ts';
import { escapeHtml, httpConnection } from '../http-server.ts';

/** Returns the handler of one connection to the status page. */
export const statusPageConnection = (process: Process, version: string): ConnectionHandler =>
  httpConnection(({ path }) => {
    if (path.split('?')[0] !== '/')
      return httpResponse(501, `${unsimulatedMessage("MongoDB's REST API")}\n`);
    const title = `mongod ${escapeHtml(process.env['HOSTNAME'] ?? '')}`;
    const seconds = Math.floor((process.site.now - process.startedAt) / 1000);
    return httpResponse(
      200,
      `<title>${title}</title>\n<h2>${title}</h2>\n<pre>db version v${version}\nuptime: ${seconds} seconds</pre>\n`,
      { 'Content-Type': 'text/html;charset=utf-8' },
    );
  });
