/** `helm pull`. */
import { command } from '../command.ts';
import { chartPathFlags } from '../flags.ts';
import { locateChart } from '../repo/locate-chart.ts';

export const pull = command(
  { use: 'pull [chart URL | repo/chartname]', short: 'download a chart', flags: chartPathFlags },
  function* (helm, [reference = ''], flags) {
    const path = yield* locateChart(helm, reference, flags);
    helm.writeFile(reference.replace(/^.*\//, ''), helm.readFile(path));
  },
);
