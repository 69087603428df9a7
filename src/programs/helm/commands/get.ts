/** `helm get`: the parts of a stored revision. */
import { formatLabels } from '../../../api/selectors.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type CommandHelp, command, commandGroup } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { runFlagTemplate } from '../flag-template.ts';
import {
  type FlagTable,
  type FlagValues,
  boolFlag,
  intFlag,
  outputFlag,
  stringFlag,
} from '../flags.ts';
import { formatOutput, structYaml } from '../output.ts';
import { connect } from '../release/cluster.ts';
import { computedValues, hookDocuments, printRelease } from '../release/print-release.ts';
import type { Release } from '../release/release.ts';
import { zeroTime } from '../timestamps.ts';

/** Defines a subcommand that prints something about one revision. */
const getCommand = <F extends FlagTable>(
  help: CommandHelp<F>,
  print: (helm: HelmContext, release: Release, flags: FlagValues<F>) => void,
) =>
  command(
    {
      ...help,
      use: `${help.use} RELEASE_NAME`,
      args: [1, 1],
      flags: { ...help.flags, revision: intFlag('read this revision instead of the newest') },
    },
    function* (helm, [name = ''], flags) {
      const { releases } = yield* connect(helm);
      print(helm, yield* releases.get(name, flags.revision as number), flags as FlagValues<F>);
    },
  );

const all = getCommand(
  {
    use: 'all',
    short: "print a release's values, hooks, manifest and notes",
    flags: {
      template: stringFlag('a Go template that chooses what to print, eg: {{.Release.Name}}'),
    },
  },
  (helm, release, { template }) => {
    if (template === '') printRelease(helm, release, { isVerbose: true, showsChart: true });
    else helm.print(runFlagTemplate(helm, template, { Release: templateData(release) }));
  },
);

/** Gives an object's fields the names that they have in Go: `last_deployed` becomes `LastDeployed`. */
const withGoNames = (object: object): JsonObject =>
  Object.fromEntries(
    Object.entries(object).map(([key, value]) => [
      key.replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase()),
      value,
    ]),
  );

const templateData = ({ info, chart, hooks = [], config = {}, ...rest }: Release): JsonObject =>
  withGoNames({
    ...rest,
    config,
    info: withGoNames({ notes: '', ...info }),
    hooks: hooks.map(withGoNames),
    chart: {
      Metadata: withGoNames({ appVersion: '', ...chart?.metadata }),
      Values: chart?.values ?? {},
    },
  });

const values = getCommand(
  {
    use: 'values',
    short: 'print the values that you gave a release',
    flags: { all: boolFlag("include the chart's defaults", { short: 'a' }), output: outputFlag },
  },
  (helm, release, flags) => {
    const shown = flags.all ? computedValues(helm, release) : (release.config ?? null);
    const table = () => `${flags.all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${structYaml(shown)}`;
    helm.print(formatOutput(flags.output, shown, table));
  },
);

const applyMethods: Readonly<Record<string, string>> = {
  ssa: 'server-side apply',
  csa: 'client-side apply',
};

const metadata = getCommand(
  {
    use: 'metadata',
    short: "print a release's chart, version and status",
    flags: { output: outputFlag },
  },
  (helm, { name, namespace, version, info, labels, chart, apply_method }, { output }) => {
    const { appVersion = '', annotations, dependencies, ...own } = chart?.metadata ?? {};
    const deployedAt = (info.last_deployed ?? zeroTime).replace(/\.\d+/, '');
    const json = {
      name,
      chart: own.name,
      version: own.version,
      appVersion,
      annotations,
      labels,
      dependencies,
      namespace,
      revision: version,
      status: info.status,
      deployedAt,
      applyMethod: apply_method,
    };
    const lines = Object.entries({
      NAME: name,
      CHART: own.name,
      VERSION: own.version,
      APP_VERSION: appVersion,
      ANNOTATIONS: formatLabels(annotations),
      LABELS: formatLabels(labels),
      DEPENDENCIES: (dependencies ?? []).map((one) => one.name).toSorted(),
      NAMESPACE: namespace,
      REVISION: version,
      STATUS: info.status,
      DEPLOYED_AT: deployedAt,
      APPLY_METHOD: applyMethods[apply_method ?? ''] ?? 'client-side apply (defaulted)',
    }).map(([key, value]) => `${key}: ${String(value)}\n`);
    helm.print(formatOutput(output, json, () => lines.join('')));
  },
);

export const get = commandGroup(
  { use: 'get', short: 'print what Helm has stored about a release' },
  [
    all,
    getCommand(
      { use: 'hooks', short: "print the manifests of a release's hooks" },
      (helm, release) => helm.print(hookDocuments(release)),
    ),
    getCommand(
      { use: 'manifest', short: 'print the objects that a release installed' },
      (helm, { manifest = '' }) => helm.print(`${manifest}\n`),
    ),
    metadata,
    getCommand({ use: 'notes', short: "print a release's instructions again" }, (helm, { info }) =>
      helm.print(info.notes ? `NOTES:\n${info.notes}\n` : ''),
    ),
    values,
  ],
);
