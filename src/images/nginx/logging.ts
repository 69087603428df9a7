/** Writes the access log, following `log_format` and `access_log`. */
import type { HttpResponse } from '../../host/net/http.ts';
import { findDirectives } from './configuration.ts';
import { expandNginxVariables, setResponseVariables, type NginxRequest } from './request.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { defaultAccessLog, writeLog } from './log-files.ts';
import { cachedByDirectives } from './syntax.ts';

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

export function logAccess(context: NginxRequest, response: HttpResponse): void {
  const { process, server, scope } = context;
  setResponseVariables(context, response, byteLength(response.body));
  const logs = findDirectives(scope, 'access_log');
  const wanted = logs.length === 0 ? [[defaultAccessLog]] : logs.map(({ args }) => args);
  for (const [path = '', format = 'combined'] of wanted) {
    if (path === 'off') continue;
    const text = formatsIn(server.scope.outer?.directives ?? []).get(format) ?? combined;
    const line = `${expandNginxVariables(context, text, '-')}\n`;
    writeLog(process, expandNginxVariables(context, path), line);
  }
}

/** Returns the texts of `log_format` by name. The first one of a name counts. */
const formatsIn = cachedByDirectives(
  (directives) =>
    new Map(
      findDirectives({ directives }, 'log_format')
        .toReversed()
        .map(({ args: [name, ...words] }) => [
          name,
          words.filter((word) => !word.startsWith('escape=')).join(''),
        ]),
    ),
);
