/**
 * The page that a stand-in serves: its name, build, environment and mounts. Anyone who can reach the Pod
 * can read it, so it shows no value of a Secret and no content of a file.
 */
import type { Process } from '../../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';
import type { StandInRun } from '../../host/runtime/stand-in/run.ts';
import type { StandInBuild } from '../../host/runtime/stand-in-labels.ts';
import { escapeHtml, pathOf } from '../http-server.ts';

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

function environmentOf(
  { env }: Process,
  { plan }: StandInRun,
): readonly (readonly [string, string])[] {
  const hidden = new Set(plan.secretVariables);
  return Object.keys(env)
    .toSorted()
    .map((name) => [name, hidden.has(name) ? '(hidden: from a Secret)' : (env[name] ?? '')]);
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

/** The lines of a page, by their heading. */
type Sections = Readonly<Record<string, readonly string[]>>;

const buildSections = (build: StandInBuild | undefined): Sections =>
  build === undefined
    ? {}
    : {
        Build: [
          `Built as: ${build.builtAs}`,
          `Sources: ${build.fingerprint}`,
          ...build.changedFiles.map((path) => `Changed: ${path}`),
          ...build.skippedSteps.map((step) => `Skipped: ${step}`),
        ],
      };

function formatPage(title: string, note: string, sections: Sections, isHtml: boolean): string {
  const parts = Object.entries(sections).map(([heading, all]) => {
    const lines = all.length === 0 ? ['(none)'] : all.map(oneLine);
    return isHtml
      ? `<h2>${heading}</h2>\n<pre>${escapeHtml(lines.join('\n'))}</pre>\n`
      : `\n${heading}\n${lines.map((line) => `  ${line}\n`).join('')}`;
  });
  const head = isHtml
    ? `<!DOCTYPE html>\n<html lang="en">\n<title>${escapeHtml(title)}</title>\n<style>` +
      'body{font:14px sans-serif;margin:16px;overflow-wrap:anywhere}h1{font-size:18px}' +
      `h2{font-size:15px}pre{white-space:pre-wrap}</style>\n<h1>${escapeHtml(title)}</h1>\n<p>${note}</p>\n`
    : `${title}\n${note}\n`;
  return head + parts.join('');
}

const versionOf = (build: StandInBuild | undefined): string =>
  build === undefined ? '' : ` (sources ${build.fingerprint})`;

/** Returns the page that a real web server gets in place of a site that the build could not make. */
export const placeholderPage = (build: StandInBuild): string =>
  formatPage(
    `Placeholder for ${build.builtAs}${versionOf(build)}`,
    'Kubarium could not build the real site.',
    buildSections(build),
    true,
  );

/** Whether a client expects JSON: its headers say so, or its path is that of an API. */
const expectsJson = (request: HttpRequest): boolean =>
  /json/i.test(`${request.headers['accept']} ${request.headers['content-type']}`) ||
  /\/(api|info|actuator)(\/|$)|[./]json$/i.test(pathOf(request));

/** Returns the page: HTML for a browser, JSON for a client of an API, and otherwise plain text. */
export function standInPage(process: Process, run: StandInRun, request: HttpRequest): HttpResponse {
  const { build, plan } = run;
  const note = 'The real application does not run.';
  const about = [...plan.facts, ['Command', plan.command.join(' ')] as const].filter(
    ([, value]) => value !== '',
  );
  const [environment, mounts] = [environmentOf(process, run), mountLines(process)];
  const respond = (type: string, body: string): HttpResponse =>
    httpResponse(200, body, { 'Content-Type': `${type}; charset=utf-8`, Server: 'stand-in' });
  const isHtml = request.headers['accept']?.includes('text/html') === true;
  if (!isHtml && expectsJson(request)) {
    const page = {
      standInFor: run.image,
      note,
      build,
      container: Object.fromEntries(about.map(([label, value]) => [label.toLowerCase(), value])),
      // Lessons look for `NAME=value` in every form of the page.
      environment: environment.map((pair) => oneLine(pair.join('='))),
      mounts,
    };
    return respond('application/json', `${JSON.stringify(page, undefined, 2)}\n`);
  }
  const sections = {
    ...buildSections(build),
    Container: about.map((pair) => pair.join(': ')),
    Environment: environment.map((pair) => pair.join('=')),
    Mounts: mounts,
  };
  const title = `Stand-in for ${run.image}${versionOf(build)}`;
  return respond(isHtml ? 'text/html' : 'text/plain', formatPage(title, note, sections, isHtml));
}
