/**
 * The image tomcat. See github.com/docker-library/tomcat.
 *
 * Simplified (Container images; note tomcatApplications): Tomcat serves static files only. It runs no WAR file, servlet or
 * code in a JSP, and reads no configuration.
 */
import {
  defaultPath,
  type FileTable,
  normalizePath,
  type Process,
  type Program,
} from '../host/index.ts';
import { type HttpResponse, httpResponse } from '../host/net/http.ts';
import { showNote } from '../host/notes/not-simulated.ts';
import { cpuCosts } from './cpu-costs.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { reportStartError, StartError } from './entry-point.ts';
import { pathOf, serveHttp } from './http-server.ts';
import { startJvm } from './jvm.ts';
import { alpineVariant, tagged } from './releases.ts';
import { useServerMemory } from './server-memory.ts';
import { tomcatFiles, tomcatVariables } from './settings.ts';
import { reportEnvironment } from './environment.ts';

const MB = 1_000_000;
const home = '/usr/local/tomcat';
const webApps = `${home}/webapps`;

/** Whether a WAR file or a servlet might have answered a path for which there is no file. */
const mayBeServlet = ({ files }: Process, path: string): boolean =>
  files.list(webApps)?.some((name) => name.endsWith('.war')) === true ||
  [path.split('/')[1], 'ROOT'].some((name) => files.stat(`${webApps}/${name}/WEB-INF`));

/** Serves a file of an application's directory. */
function serveWebApp(process: Process, path: string): HttpResponse {
  const { files } = process;
  const file = [`${webApps}${path}`, `${webApps}/ROOT${path}`]
    .flatMap((one) => [one, `${one}/index.html`, `${one}/index.jsp`])
    .map((one) => normalizePath(one))
    .find((one) => files.read(one) !== undefined);
  const page = file && files.read(file);
  const isDynamic =
    page === undefined
      ? mayBeServlet(process, path)
      : file?.endsWith('.jsp') && /<%|\$\{/.test(page);
  if (isDynamic) showNote(process, 'tomcatApplications');
  const headers = { 'Content-Type': 'text/html;charset=utf-8' };
  return page === undefined
    ? httpResponse(404, '<h1>HTTP Status 404 \u2013 Not Found</h1>\n', headers)
    : httpResponse(200, page, headers);
}

/** Tomcat's own work after the JVM has started. Its log reports how long that took. */
const deployMs = 900;

function startTomcat(process: Process): void {
  const { args, env, site } = process;
  if (args[1] !== 'run')
    throw new StartError('catalina.sh: only the command run is simulated in Kubarium');
  const startedAt = site.now;
  process.printError(`Using CATALINA_HOME:   ${home}\n`);
  reportEnvironment(process, tomcatVariables, tomcatFiles);
  const options = [env['JAVA_OPTS'], env['CATALINA_OPTS']];
  const memory = startJvm(process, { nativeBytes: 70 * MB, heapBytes: 40 * MB, options });
  if (!useServerMemory(process, memory)) return;
  process.cgroup?.cpu.run(process, deployMs, () => {
    serveHttp(process, 8080, (request) => serveWebApp(process, normalizePath(pathOf(request))));
    process.printError(
      `INFO [main] org.apache.catalina.startup.Catalina.start Server startup in [${Math.round(site.now - startedAt)}] milliseconds\n`,
    );
  });
}

const catalina: Program = {
  name: 'java',
  onSigterm: 'jvm',
  start: (process) => {
    try {
      startTomcat(process);
    } catch (problem) {
      process.end(reportStartError(process, problem));
    }
    return {};
  },
};

const welcomePage = `<title>Apache Tomcat</title>
<h1>Apache Tomcat</h1>
<h2>If you're seeing this, you've successfully installed Tomcat. Congratulations!</h2>
`;

/** Returns the image's files, with the default applications in a directory. */
const filesWithApplications = (directory: string): FileTable => ({
  [`${webApps}/`]: '',
  [`${home}/logs/`]: '',
  [`${home}/temp/`]: '',
  [`${home}/work/`]: '',
  [`${directory}/ROOT/index.jsp`]: welcomePage,
  ...Object.fromEntries(
    ['docs', 'examples', 'host-manager', 'manager'].flatMap((name) => [
      [`${directory}/${name}/WEB-INF/`, ''],
      [`${directory}/${name}/index.html`, `Tomcat's ${name} is not simulated in Kubarium.\n`],
    ]),
  ),
});

/** The first patch of each series that was built after 23 December 2019, when the applications moved. */
const firstEmptyPatch: Readonly<Record<string, number>> = { '7.0': 99, '8.5': 50, '9.0': 30 };

const tagPattern =
  /^((?:[7-9]|1[01])(?:\.[015])?)(?:\.(\d{1,3}))?(-j(dk|re)\d\d?(-(temurin|openjdk|corretto))?)?(-(slim|alpine|focal|jammy|noble))?$/;

function defineTag(tag: string): TagDefinition | undefined {
  const [, series, patch] = tagPattern.exec(tag) ?? [];
  if (series === undefined || (patch !== undefined && !series.includes('.'))) return undefined;
  // The series 8.0 and the Alpine images ended before that day.
  const isOld =
    series === '8.0' ||
    (tag.endsWith('alpine') && Number(series) < 10) ||
    Number(patch) < (firstEmptyPatch[series] ?? 0);
  return { ...alpineVariant('', tag), ...(isOld && { files: filesWithApplications(webApps) }) };
}

export const tomcat = defineImage({
  repository: 'tomcat',
  command: ['catalina.sh', 'run'],
  workingDir: home,
  sizeBytes: 195 * MB,
  layers: 9,
  ports: [8080],
  userLand: 'debian-slim',
  cpu: cpuCosts.java,
  files: filesWithApplications(`${webApps}.dist`),
  env: { CATALINA_HOME: home, PATH: `${home}/bin:${defaultPath}` },
  programs: { [`${home}/bin/catalina.sh`]: catalina },
  tags: tagged('latest 8 8.5 9 9.0 10 10.1 11'),
  unlistedTag: defineTag,
});
