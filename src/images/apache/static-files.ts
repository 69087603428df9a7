/** Serves the files below Apache's `DocumentRoot`. */
import { type Files, isCapable, normalizePath, type Process } from '../../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse, reasons } from '../../host/net/http.ts';
import { findAccount } from '../entry-point.ts';
import { pathOf } from '../http-server.ts';
import type { ApacheConfiguration } from './configuration.ts';
import { describeError, type ErrorLog } from './start-up.ts';

const mediaTypes: Readonly<Record<string, string>> = {
  html: 'text/html',
  htm: 'text/html',
  txt: 'text/plain',
  css: 'text/css',
  js: 'text/javascript',
  json: 'application/json',
};

export const documentRootOf = (configuration: ApacheConfiguration): string =>
  configuration.path(configuration.value('documentroot') ?? 'htdocs');

export function serveFile(
  process: Process,
  configuration: ApacheConfiguration,
  request: HttpRequest,
  log: ErrorLog,
): HttpResponse {
  const files = workerFiles(process, configuration);
  const url = pathOf(request);
  const path = normalizePath(documentRootOf(configuration) + normalizePath(url));
  const forbid = (source: string, text: string) => {
    log(`${source}:error`, text);
    return errorPage(403, "You don't have permission to access this resource.");
  };
  if (argumentsFor(configuration, 'require', path)?.join(' ') === 'all denied')
    return forbid('authz_core', `AH01630: client denied by server configuration: ${path}`);
  const names = files.list(path);
  if (names !== undefined && !url.endsWith('/')) {
    const Location = `http://${request.headers['host'] ?? ''}${url}/`;
    return errorPage(301, `The document has moved <a href="${Location}">here</a>.`, { Location });
  }
  const indexes = argumentsFor(configuration, 'directoryindex', path) ?? ['index.html'];
  const index = indexes.find((name) => files.read(`${path}/${name}`) !== undefined);
  if (names !== undefined && index === undefined) {
    return argumentsFor(configuration, 'options', path)?.some((one) => /^\+?indexes$/.test(one))
      ? listing(url, names)
      : forbid(
          'autoindex',
          `AH01276: Cannot serve directory ${path}/: No matching DirectoryIndex (${indexes.join(',')}) ` +
            'found, and server-generated directory index forbidden by Options directive',
        );
  }
  const file = names === undefined ? path : `${path}/${index}`;
  const text = files.read(file);
  if (text === undefined) return errorPage(404, 'The requested URL was not found on this server.');
  if (files.isUnreadable(file))
    return forbid(
      'core',
      `${describeError('EACCES')}: AH00132: file permissions deny server access: ${file}`,
    );
  const type = Object.entries(mediaTypes).find(([ending]) => file.endsWith(`.${ending}`))?.[1];
  return httpResponse(200, text, {
    'Accept-Ranges': 'bytes',
    ...(type === undefined ? {} : { 'Content-Type': type }),
  });
}

/** Returns the files as the workers see them, which run as `User` if the server started as root. */
function workerFiles(process: Process, configuration: ApacheConfiguration): Files {
  const account = findAccount(process, configuration.value('user') ?? '');
  return account !== undefined && isCapable(process.identity, 'SETUID')
    ? process.files.as({ ...account, groups: [] })
    : process.files;
}

/** Returns the arguments of the directive in the innermost `<Directory>` that holds a path. */
function argumentsFor(configuration: ApacheConfiguration, name: string, path: string) {
  const { args } =
    configuration
      .all(name)
      .filter(({ directory = '/' }) => directory === '/' || `${path}/`.startsWith(`${directory}/`))
      .toSorted((a, b) => (a.directory ?? '').length - (b.directory ?? '').length)
      .at(-1) ?? {};
  return name === 'directoryindex' ? args : args?.map((word) => word.toLowerCase());
}

function listing(url: string, names: readonly string[]): HttpResponse {
  const title = `Index of ${url.replace(/(.)\/$/, '$1')}`;
  const items = names.map((name) => `<li><a href="${name}"> ${name}</a></li>\n`).join('');
  return httpResponse(
    200,
    '<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n' +
      `<html>\n <head>\n  <title>${title}</title>\n </head>\n <body>\n<h1>${title}</h1>\n<ul>${items}</ul>\n</body></html>\n`,
    { 'Content-Type': 'text/html;charset=ISO-8859-1' },
  );
}

const errorPage = (status: number, text: string, headers = {}): HttpResponse =>
  httpResponse(
    status,
    `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">
<html><head>
<title>${status} ${reasons[status]}</title>
</head><body>
<h1>${reasons[status]}</h1>
<p>${text}</p>
</body></html>
`,
    { ...headers, 'Content-Type': 'text/html; charset=iso-8859-1' },
  );
