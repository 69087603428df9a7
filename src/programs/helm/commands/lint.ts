/** `helm lint`. Follows helm/helm pkg/cmd/lint.go. */
import { ChartError } from '../chart/chart.ts';
import { command } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { HelmError } from '../errors.ts';
import { boolFlag, stringFlag } from '../flags.ts';
import { cleanPath } from '../functions/strings.ts';
import { isArchivePath, lintChart } from '../lint/lint.ts';
import { defaultCapabilities, parseKubeVersion } from '../render/capabilities.ts';
import { readValues, valueFlags } from '../values/flags.ts';

export const lint = command(
  {
    use: 'lint PATH',
    short: 'find errors in a chart without installing it',
    long: `Checks a chart without a cluster. An [ERROR] would make the installation fail, and a
[WARNING] breaks a convention. The fields of the objects are not checked.`,
    args: [1, Infinity],
    flags: {
      ...valueFlags,
      'kube-version': stringFlag('check the chart against this version of Kubernetes'),
      quiet: boolFlag('hide messages that report no problem'),
      'skip-schema-validation': boolFlag('disable JSON schema validation'),
      strict: boolFlag('count warnings as errors'),
      'with-subcharts': boolFlag('lint dependent charts'),
    },
  },
  function* (helm, args, flags) {
    const kubeVersion = parseKubeVersion(
      flags['kube-version'] || defaultCapabilities().kubeVersion,
    );
    const paths = [
      ...args,
      ...(flags['with-subcharts'] ? args.flatMap((path) => subchartPaths(helm, path)) : []),
    ];
    const options = {
      values: yield* readValues(helm, flags),
      kubeVersion,
      skipsSchema: flags['skip-schema-validation'],
    };
    let [text, failed] = ['', 0];
    for (const path of paths) {
      let lines: readonly string[];
      try {
        const report = yield* lintChart(helm, path, options);
        failed += Number(report.has('ERROR') || (flags.strict && report.has('WARNING')));
        lines = report.messages
          .filter(({ severity }) => !flags.quiet || severity !== 'INFO')
          .map(({ line }) => line);
      } catch (error) {
        if (!(error instanceof ChartError)) throw error;
        failed += 1;
        lines = [`Error ${error.message}`];
      }
      if (!flags.quiet || lines.length > 0)
        text += [`==> Linting ${path}`, ...lines, '\n'].join('\n');
    }
    helm.print(text);
    const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
    if (failed > 0) throw new HelmError(summary);
    if (text !== '') helm.print(`${summary}\n`);
  },
);

/** Returns the folders and archives in a chart's `charts/`, and theirs. */
const subchartPaths = (helm: HelmContext, path: string): string[] =>
  (helm.process.files.list(helm.absolute(`${path}/charts`)) ?? []).toSorted().flatMap((name) => {
    const sub = cleanPath(`${path}/charts/${name}`);
    const isFolder = helm.process.files.entry(helm.absolute(sub))?.type === 'directory';
    if (isFolder && helm.exists(`${sub}/Chart.yaml`)) return [sub, ...subchartPaths(helm, sub)];
    return isArchivePath(name) ? [sub] : [];
  });
