/** `helm template`. Follows helm/helm pkg/cmd/template.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { compileGlob } from '../chart/glob.ts';
import { command } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { HelmError } from '../errors.ts';
import { type FlagValues, arrayFlag, boolFlag, listFlag, stringFlag } from '../flags.ts';
import { connect } from '../release/cluster.ts';
import { deployFlags, loadRequest, nameAndChart, nameFlags } from '../release/deploy-flags.ts';
import { checkName } from '../release/install.ts';
import { parseDryRun } from '../release/options.ts';
import { capabilitiesOf, lookUp } from '../release/render-release.ts';
import { defaultCapabilities, parseKubeVersion } from '../render/capabilities.ts';
import { formatDocument, splitManifests } from '../render/manifests.ts';
import { RenderError, type RenderedChart, renderChart } from '../render/render.ts';

/** The flags of `install`, so that a command line works for both. */
const installFlags = ({ output: _output, ...rest }: typeof deployFlags) => rest;

const templateFlags = {
  ...installFlags(deployFlags),
  ...nameFlags,
  'api-versions': listFlag('more entries for .Capabilities.APIVersions', {
    short: 'a',
  }),
  'dry-run': stringFlag('"client", or "server" to ask the cluster', {
    default: 'client',
    bare: 'unset',
  }),
  'include-crds': boolFlag('also print the files in crds/'),
  'is-upgrade': boolFlag('render as for an upgrade: .Release.IsUpgrade is true'),
  'kube-version': stringFlag('the value that templates see in .Capabilities.KubeVersion'),
  'output-dir': stringFlag('save the manifests in this directory instead of printing them'),
  'release-name': boolFlag('with --output-dir, add a subdirectory named after the release'),
  'show-only': arrayFlag('print just this template, such as templates/service.yaml', {
    short: 's',
  }),
  'skip-tests': boolFlag("leave out the chart's tests"),
  validate: boolFlag('', { deprecated: "use '--dry-run=server' instead" }),
};

type TemplateFlags = FlagValues<typeof templateFlags>;
type Document = readonly [path: string, content: string];

export const template = command(
  {
    use: 'template [NAME] [CHART]',
    short: "print a chart's manifests without installing them",
    long: `Renders a chart's templates and prints the manifests, without installing them.

No cluster is asked: lookup finds nothing, and the objects are not validated.

    $ helm template web ./mychart --set replicaCount=2 -s templates/deployment.yaml`,
    args: [1, Infinity],
    flags: templateFlags,
  },
  function* (helm, args, flags) {
    const isNamed = args.length > 1 || flags['name-template'] !== '';
    const names = isNamed
      ? nameAndChart(helm, args, flags)
      : (['release-name', args[0] ?? ''] as const);
    let rendered: RenderedChart;
    try {
      rendered = yield* render(helm, names, flags);
    } catch (error) {
      if (!(error instanceof RenderError)) throw error;
      if (!helm.settings.DEBUG)
        throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`);
      helm.print(`${error.manifest.trim()}\n`);
      throw error;
    }
    printRendered(helm, rendered, names[0], flags);
  },
);

function* render(
  helm: HelmContext,
  names: readonly [string, string],
  flags: TemplateFlags,
): Coroutine<RenderedChart> {
  const defaults = defaultCapabilities();
  const kubeVersion = flags['kube-version']
    ? parseKubeVersion(flags['kube-version'])
    : defaults.kubeVersion;
  const dryRun = flags.validate ? 'server' : parseDryRun(helm, flags['dry-run']);
  if (dryRun === 'none')
    throw new HelmError('invalid dry-run value ("none"). Must be "server" or "client"');
  const { name, chart, values } = yield* loadRequest(helm, names, flags);
  const cluster = dryRun === 'server' ? yield* connect(helm) : undefined;
  yield* checkName(helm, name, undefined, { replaces: true });
  const rendered = yield* renderChart(chart, values, {
    release: { name, namespace: helm.namespace, revision: 1, isUpgrade: flags['is-upgrade'] },
    capabilities: cluster
      ? yield* capabilitiesOf(cluster)
      : { kubeVersion, apiVersions: [...defaults.apiVersions, ...flags['api-versions']] },
    process: helm.process,
    warn: helm.warn,
    skipsSchema: flags['skip-schema-validation'],
    ...(cluster && { lookup: (query) => lookUp(cluster, query) }),
  });
  if (cluster)
    yield* cluster.build(
      rendered.manifest,
      'unable to build kubernetes objects from release manifest',
    );
  return rendered;
}

// oxlint-disable-next-line max-params -- the context, the result, its release's name, and the flags
function printRendered(
  helm: HelmContext,
  rendered: RenderedChart,
  name: string,
  flags: TemplateFlags,
): void {
  const documents: Document[] = [
    ...(flags['include-crds'] ? rendered.crds : []).map((file): Document => [file.name, file.data]),
    ...rendered.manifests.map(({ path, content, kind }): Document => [
      path,
      flags['hide-secret'] && kind === 'Secret'
        ? '# HIDDEN: The Secret output has been suppressed'
        : content,
    ]),
  ];
  const hooks = (flags['no-hooks'] ? [] : rendered.hooks)
    .filter(({ events }) => !flags['skip-tests'] || !events.includes('test'))
    .map(({ path, manifest }): Document => [path, manifest]);
  const format = (list: readonly Document[]) =>
    list.map((each) => formatDocument(...each)).join('');
  let text = `${format(documents).trim()}\n${format(hooks)}`;
  if (flags['output-dir'] !== '') {
    writeDocuments(helm, flags['output-dir'] + (flags['release-name'] ? `/${name}` : ''), [
      ...documents,
      ...hooks,
    ]);
    text = '\n';
  }
  const only = flags['show-only'];
  helm.print(
    only.length === 0 ? text : only.map((pattern) => selectDocuments(text, pattern)).join(''),
  );
}

function writeDocuments(helm: HelmContext, folder: string, documents: readonly Document[]): void {
  const written = new Map<string, string>();
  for (const [path, content] of documents) {
    const text = (written.get(path) ?? '') + formatDocument(path, content);
    written.set(path, text);
    helm.writeFile(`${folder}/${path}`, text);
    helm.print(`wrote ${folder}/${path}\n`);
  }
}

/** Returns the documents whose template matches a pattern of `--show-only`. */
function selectDocuments(text: string, pattern: string): string {
  const glob = compileGlob(pattern);
  const found = splitManifests(text).filter((document) => {
    const path = /# Source: [^/]+\/(.+)/.exec(document)?.[1];
    return path !== undefined && glob?.test(path) === true;
  });
  if (found.length === 0) throw new HelmError(`could not find template ${pattern} in chart`);
  return found.map((document) => `---\n${document}\n`).join('');
}
