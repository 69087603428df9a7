/** `helm template`. */
import { checkDependencies } from '../chart/dependencies.ts';
import { loadChart } from '../chart/load.ts';
import { command } from '../command.ts';
import { chartPathFlags } from '../flags.ts';
import { defaultCapabilities } from '../render/capabilities.ts';
import { formatDocument } from '../render/manifests.ts';
import { renderChart } from '../render/render.ts';
import { locateChart } from '../repo/locate-chart.ts';
import { readValues, valueFlags } from '../values/flags.ts';

export const template = command(
  {
    use: 'template [NAME] [CHART]',
    short: 'locally render templates',
    args: [1, Infinity],
    flags: { ...chartPathFlags, ...valueFlags },
  },
  function* (helm, args, flags) {
    const name = args.length > 1 ? (args[0] ?? '') : 'release-name';
    const path = yield* locateChart(helm, args.at(-1) ?? '', flags);
    const values = yield* readValues(helm, flags);
    const chart = loadChart(helm.process, path);
    checkDependencies(chart);
    const { manifest, hooks } = yield* renderChart(chart, values, {
      release: { name, namespace: helm.namespace, revision: 1, isUpgrade: false },
      capabilities: defaultCapabilities(),
      site: helm.process.site,
      warn: (line) => helm.printError(`${line}\n`),
    });
    const hookTexts = hooks.map((hook) => formatDocument(hook.path, hook.manifest));
    helm.print(`${manifest.trim()}\n${hookTexts.join('')}`);
  },
);
