/** The texts of the diagram "Autoscaler". */
import type { MetricSeries } from '../../../worker/protocol.ts';

export const messages = {
  title: 'Autoscaler',
  empty: 'Create a HorizontalPodAutoscaler, for example with kubectl autoscale, to see it work.',
  metric: ({ resource, unit }: MetricSeries) =>
    `${resource === 'cpu' ? 'CPU' : 'Memory'} per Pod${unit === '%' ? ', % of request' : ''}`,
  unknown: 'unknown',
  target: 'target',
  replicas: 'Replicas',
  desired: (count: string) => `${count} desired`,
  ready: (count: number) => `${count} ready`,
  min: 'min',
  max: 'max',
  limits: {
    inactive: 'The autoscaler cannot work.',
    stabilizing: 'It waits for its stabilization window before it changes the replicas.',
    'at-maximum': 'The load needs more replicas than maxReplicas allows.',
    'at-minimum': 'minReplicas keeps more replicas than the load needs.',
    rate: 'It changes the replicas in steps, to stay within its rate limit.',
  },
  scales: (name: string, target: string, min: number, max: number) =>
    `The autoscaler ${name} scales ${target} between ${min} and ${max} replicas.`,
  history: (values: string) => `Latest changes: ${values}.`,
};
