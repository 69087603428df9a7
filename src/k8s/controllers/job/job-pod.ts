/** Builds the Pods of a Job. The rules are those of pkg/controller/job/indexed_job_utils.go. */
import type { Container, EnvVar, Job, Pod } from '../../../api/types.gen.ts';
import { podFromTemplate } from '../pod-control.ts';
import {
  type Attempt,
  completionIndexKey,
  earlierAttempts,
  retriesPerIndex,
  retryKeys,
  trackingFinalizer,
} from './attempts.ts';

const indexVariable: EnvVar = {
  name: 'JOB_COMPLETION_INDEX',
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['${completionIndexKey}']` } },
};

export function jobPod(job: Job): Pod {
  const pod = podFromTemplate(job, job.spec.template) as Pod;
  const finalizers = [...(pod.metadata.finalizers ?? []), trackingFinalizer];
  return { ...pod, metadata: { ...pod.metadata, finalizers } };
}

export function indexedPod(job: Job, index: number, predecessor: Attempt | undefined): Pod {
  const pod = jobPod(job);
  const { initContainers, containers, ...spec } = pod.spec;
  const hostname = `${job.metadata.name}-${index}`;
  const identity = { [completionIndexKey]: String(index) };
  const retries = retriesPerIndex(job) ? retryAnnotations(predecessor) : {};
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      generateName: `${hostname}-`,
      labels: { ...pod.metadata.labels, ...identity },
      annotations: { ...pod.metadata.annotations, ...identity, ...retries },
    },
    spec: {
      ...spec,
      ...(initContainers && { initContainers: initContainers.map(withIndexVariable) }),
      containers: containers.map(withIndexVariable),
      hostname,
    },
  };
}

function retryAnnotations(predecessor: Attempt | undefined): Record<string, string> {
  const count = (state: keyof typeof retryKeys): number =>
    predecessor ? earlierAttempts(predecessor, state) + Number(predecessor.state === state) : 0;
  return {
    [retryKeys.failed]: String(count('failed')),
    ...(count('ignored') > 0 && { [retryKeys.ignored]: String(count('ignored')) }),
  };
}

const withIndexVariable = (container: Container): Container =>
  container.env?.some(({ name }) => name === indexVariable.name)
    ? container
    : { ...container, env: [...(container.env ?? []), indexVariable] };
