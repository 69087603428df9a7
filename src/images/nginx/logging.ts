/** Writes the access log, following `log_format` and `access_log`. */
import type { HttpResponse } from '../../host/net/http.ts';
import { findDirectives } from './configuration.ts';
import { expandNginxVariables, setResponseVariables, type NginxRequest } from './request.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { defaultAccessLog, writeLog } from './log-files.ts';

const combined =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

export function logAccess(context: NginxRequest, response: HttpResponse): void {
  const { process, server, scope } = context;
  setResponseVariables(context, response, byteLength(response.body));
  const logs = findDirectives(scope, 'access_log');
  const wanted = logs.length === 0 ? [[defaultAccessLog]] : logs.map(({ args }) => args);
  for (const [path = '', format = 'combined'] of wanted) {
    if (path === 'off') continue;
    const formats = findDirectives(server.scope.outer, 'log_format');
    const words = formats.find(({ args }) => args[0] === format)?.args.slice(1);
    const text = (words ?? [combined]).filter((word) => !word.startsWith('escape=')).join('');
    const line = `${expandNginxVariables(context, withDashes(context, text))}\n`;
    writeLog(process, expandNginxVariables(context, path), line);
  }
}

/** Replaces empty variables with a dash, as logs do. */
const withDashes = (context: NginxRequest, text: string): string =>
  text.replaceAll(/\$\{?(\w+)\}?/g, (whole) =>
    expandNginxVariables(context, whole) === '' ? '-' : whole,
  );
