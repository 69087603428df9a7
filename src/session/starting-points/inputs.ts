/** The inputs that set up a starting point. A learner could have entered them all. */
import type { Ms } from '../../kernel/index.ts';
import {
  applyCommandOf,
  manifestOf,
  type StartingPoint,
  startingPoints,
} from '../../lib/starting-points.ts';
import { terminalName } from '../../lib/terminal/terminal-name.ts';
import type { VisitorTarget } from '../../lib/traffic/visitors.ts';
import type { Input, TimedInput } from '../../world/inputs/input.ts';
import { manifests } from './manifests.ts';

/** An input, and the seconds that the cluster gets before the next one. */
type Step = readonly [input: Input, seconds: number];

const line = (text: string): Input => ({ type: 'line', terminal: terminalName(1), text });
const install = (url: string): Input => line(`kubectl apply -f ${url}`);
const apply = (start: StartingPoint): Input => line(applyCommandOf(start));
const visitors = (kind: VisitorTarget['kind'], name: string, rate: number): Input => ({
  type: 'visitors',
  to: { kind, namespace: 'default', name },
  rate,
});

const ingressNginx =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml';
const localPath =
  'https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml';
const metricsServer =
  'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
const trustKubelets = `kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`;

const steps: Readonly<Record<StartingPoint, readonly Step[]>> = {
  web: [
    [apply('web'), 16],
    [visitors('Service', 'web', 6), 4],
  ],
  shop: [
    [install(ingressNginx), 40],
    [apply('shop'), 20],
    [visitors('Ingress', 'shop', 6), 4],
  ],
  database: [
    [install(localPath), 10],
    [apply('database'), 25],
  ],
  autoscaler: [
    [install(metricsServer), 2],
    [line(trustKubelets), 40],
    [apply('autoscaler'), 60],
    [visitors('Service', 'shop', 2), 4],
  ],
};

/** Returns a starting point's inputs, and the time by which its application is ready. */
export function startingInputs(
  start: StartingPoint,
  openAt: Ms,
): { readonly inputs: readonly TimedInput[]; readonly until: Ms } {
  const file: Input = { type: 'file', path: manifestOf(start), text: manifests[start] };
  let at = openAt + 1_000;
  const inputs: TimedInput[] = [{ at, input: file }];
  for (const [input, seconds] of steps[start]) {
    inputs.push({ at, input });
    at += seconds * 1_000;
  }
  return { inputs, until: at };
}

/** Whether a starting point enters this command at exactly this time. */
export const isStartingCommand = (text: string, at: Ms, openAt: Ms): boolean =>
  startingPoints
    .flatMap((start) => startingInputs(start, openAt).inputs)
    .some((each) => each.at === at && each.input.type === 'line' && each.input.text === text);
