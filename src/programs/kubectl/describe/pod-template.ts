/** Writes the Pod template in a workload's description. */
import { formatLabelSelector } from '../../../api/selectors.ts';
import type {
  Container,
  PodTemplateSpec,
  TopologySpreadConstraint,
} from '../../../api/types.gen.ts';
import { writeContainers } from './container.ts';
import { annotationsText, labelsText, sortByText, writeTolerations } from './metadata.ts';
import { type Rows, ifSet, nonEmpty, stacked, writeRows } from './rows.ts';
import { writeVolumes } from './volumes.ts';
import type { DescribeWriter } from './writer.ts';

export function writePodTemplate(w: DescribeWriter, template: PodTemplateSpec | undefined): void {
  const { metadata, spec } = template ?? {};
  const annotations = metadata?.annotations ?? {};
  const containerRows =
    (label: string, containers: readonly Container[] = []): Rows =>
    (_, space) =>
      writeContainers(w, { label, containers, space });
  writeRows(w, {
    'Pod Template': [
      {
        Labels: labelsText(metadata?.labels),
        Annotations: nonEmpty(Object.keys(annotations)) && annotationsText(annotations),
        'Service Account': spec?.serviceAccountName || undefined,
      },
      nonEmpty(spec?.initContainers) && containerRows('Init Containers', spec?.initContainers),
      containerRows('Containers', spec?.containers),
      (_, space) => writeVolumes(w, spec?.volumes, space),
      (_, space) => writeSpread(w, spec?.topologySpreadConstraints, space),
      {
        'Priority Class Name': spec?.priorityClassName || undefined,
        'Node-Selectors': labelsText(spec?.nodeSelector),
      },
      (_, space) => writeTolerations(w, `${space}Tolerations`, spec?.tolerations),
    ],
  });
}

export function writeSpread(
  w: DescribeWriter,
  constraints: readonly TopologySpreadConstraint[] = [],
  space = '',
): void {
  const lines = sortByText(constraints, (one) => one.topologyKey).map((one) =>
    [
      `${one.topologyKey}:${one.whenUnsatisfiable} when max skew ${one.maxSkew} is exceeded`,
      ifSet(one.labelSelector, (selector) => ` for selector ${formatLabelSelector(selector)}`),
    ].join(''),
  );
  writeRows(w, { 'Topology Spread Constraints': nonEmpty(lines) && stacked(lines, space) }, space);
}
