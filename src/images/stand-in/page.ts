/**
 * The page that a stand-in serves: its name, environment and mounts. Anyone who can reach the Pod
 * can read it, so it shows no value of a Secret and no content of a file.
 */
import type { Process } from '../../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';
import type { StandInRun } from '../../host/runtime/stand-in/run.ts';
import { escapeHtml } from '../http-server.ts';

const maxValueLength = 200;
const maxListedFiles = 20;
/** The mounts that every container has. */
const standardMount = /^\/(proc|sys|dev)(\/|$)|^\/etc\/(hosts|hostname|resolv\.conf)$/;

/** Returns a value as one short line. Control characters are escaped, as in JSON. */
function oneLine(value: string): string {
  const text = value.length > maxValueLength ? `${value.slice(0, maxValueLength)}...` : value;
  return text.replace(/\p{Cc}/gu, (character) =>
    character === '\n' ? '\\n' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function environmentLines({ env }: Process, { plan }: StandInRun): readonly string[] {
  const hidden = new Set(plan.secretVariables);
  return Object.keys(env)
    .toSorted()
    .map((name) => `${name}=${hidden.has(name) ? '(hidden: from a Secret)' : env[name]}`);
}

function mountLines({ files }: Process): readonly string[] {
  return files
    .mountPoints()
    .filter(({ at }) => !standardMount.test(at))
    .map(({ at, isReadOnly }) => {
      const names = (files.list(at) ?? []).filter((name) => !name.startsWith('..'));
      const shown = [...names.slice(0, maxListedFiles), ...(names[maxListedFiles] ? ['...'] : [])];
      const mode = isReadOnly ? 'read-only' : 'writable';
      return `${at} (${mode})${shown.length === 0 ? '' : `: ${shown.join(' ')}`}`;
    });
}

/** Returns the page: HTML for a browser, and plain text for any other client. */
export function standInPage(process: Process, run: StandInRun, request: HttpRequest): HttpResponse {
  const { command, facts } = run.plan;
  const title = `Stand-in for ${run.image}`;
  const note = 'The real application does not run.';
  const about = [...facts, ['Command', command.join(' ')] as const];
  const sections = Object.entries({
    Container: about.flatMap(([label, value]) => (value === '' ? [] : `${label}: ${value}`)),
    Environment: environmentLines(process, run),
    Mounts: mountLines(process),
  }).map(([heading, lines]) => ({
    heading,
    lines: lines.length === 0 ? ['(none)'] : lines.map(oneLine),
  }));
  const isHtml = request.headers['accept']?.includes('text/html') === true;
  const parts = sections.map(({ heading, lines }) =>
    isHtml
      ? `<h2>${heading}</h2>\n<pre>${escapeHtml(lines.join('\n'))}</pre>\n`
      : `\n${heading}\n${lines.map((line) => `  ${line}\n`).join('')}`,
  );
  const head = isHtml
    ? `<!DOCTYPE html>\n<html lang="en">\n<title>${escapeHtml(title)}</title>\n<style>` +
      'body{font:14px sans-serif;margin:16px;overflow-wrap:anywhere}h1{font-size:18px}' +
      `h2{font-size:15px}pre{white-space:pre-wrap}</style>\n<h1>${escapeHtml(title)}</h1>\n<p>${note}</p>\n`
    : `${title}\n${note}\n`;
  return httpResponse(200, head + parts.join(''), {
    'Content-Type': `text/${isHtml ? 'html' : 'plain'}; charset=utf-8`,
    Server: 'stand-in',
  });
}
