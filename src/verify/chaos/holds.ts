/** Random holds: a component is held, takes a few items, and is released after a while. */
import { allComponents, kubeletComponent, schedulerComponent } from '../../lib/holds.ts';
import { type ChaosAction, type ChaosStep, randomWorker } from './actions.ts';
import { faultStep, randomDuration } from './faults.ts';

const components = [
  schedulerComponent,
  'deployment-controller',
  'replicaset-controller',
  'endpointslice-controller',
  'job-controller',
  'garbage-collector-attempt-to-delete',
];

export const holdAction: ChaosAction = {
  name: 'hold',
  weight: 12,
  steps: (context) => {
    const { random, cluster } = context;
    const worker = random.below(3) === 0 ? randomWorker(context) : undefined;
    const component = worker === undefined ? random.pick(components) : kubeletComponent(worker);
    const target = { component, ...(cluster && { cluster }) };
    const forMs = randomDuration(random);
    const stepTimes = Array.from({ length: random.below(8) }, () => random.below(forMs));
    return [
      faultStep({ do: 'hold', ...target }),
      ...stepTimes.map((afterMs) => faultStep({ do: 'step', ...target }, afterMs)),
      faultStep({ do: 'release', ...target }, forMs),
    ];
  },
};

export const releaseStep: ChaosStep = faultStep({ do: 'release', component: allComponents });
