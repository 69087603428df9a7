/** The cluster autoscaler's verdicts: whether a Pod gets a node, and why a node stays. */
import type { AutoscalerCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const duration = (seconds: number): string =>
  seconds <= 10
    ? 'a few seconds'
    : seconds <= 90
      ? `${seconds} seconds`
      : `${Math.round(seconds / 60)} minutes`;

const delays = {
  ScaleUp: ' It waits longer after a scale-up.',
  Failure: ' It waits longer after a failed removal.',
  Unready: ' It waits longer for a node that is not ready.',
};

const safeToEvict = '`cluster-autoscaler.kubernetes.io/safe-to-evict`';

export const messages: CauseTexts<AutoscalerCauses> = {
  scaleUpVerdict: ({ verdict, zone, message, max }, { name }) => {
    const none = `No node is added for the Pod \`${name}\``;
    return {
      NodeComing: `The Pod \`${name}\` fits no present node. A new node in \`${zone}\` is on its way, and has room for it.`,
      AutoscalingOff: `${none}: autoscaling is off. \`nodepool autoscale\` turns it on.`,
      ClusterUnhealthy: `${none}: the cluster autoscaler has stopped, because too many nodes are not ready.`,
      Expendable: `${none}: its priority is below -10, so it only gets room that is free.`,
      Delayed: `${none} yet: its annotation \`pod-scale-up-delay\` tells the cluster autoscaler to wait.`,
      FitsNoNewNode: `${none}: it would not fit a new node in any zone either (\`${message}\`).`,
      AtMaximum: `${none}: the pool has reached its maximum of ${max} nodes.`,
      ZoneFull: `${none}: it can run only in \`${zone}\`, and a zone has at most 3 nodes.`,
    }[verdict];
  },
  scaleDownVerdict: ({ verdict, utilization, pod, budget, min, seconds, delayedBy }, { name }) => {
    const stays = `The node \`${name}\` stays`;
    return {
      AutoscalingOff: `${stays}: autoscaling is off.`,
      ClusterUnhealthy: `${stays}: the cluster autoscaler has stopped, because too many nodes are not ready.`,
      Replacing: `The cluster autoscaler leaves the node \`${name}\` alone while the pool replaces its nodes.`,
      AtMinimum: `${stays}: the pool needs it for its minimum size of ${min}.`,
      ScaleDownDisabled: `${stays}: it has the annotation \`cluster-autoscaler.kubernetes.io/scale-down-disabled\`.`,
      RemovalFailed: `${stays}: its Pods could not be evicted within two minutes. The cluster autoscaler checks it again in ${duration(seconds)}.`,
      HighUtilization: `${stays}: its Pods request ${utilization}% of its CPU or memory. Only a node below 50% is removed, however little the Pods use.`,
      NotSafeToEvict: `${stays}: the Pod \`${pod}\` has the annotation ${safeToEvict} with the value \`false\`.`,
      NoController: `${stays}: the Pod \`${pod}\` has no controller, such as a Deployment, that would replace it.`,
      SystemPod: `${stays}: the Pod \`${pod}\` is in \`kube-system\` and has no PodDisruptionBudget.`,
      LocalStorage: `${stays}: the Pod \`${pod}\` would lose an \`emptyDir\` or \`hostPath\` volume. If that does no harm, set its annotation ${safeToEvict} to \`true\`.`,
      Budget: `${stays}: the PodDisruptionBudget \`${budget}\` allows no eviction of the Pod \`${pod}\`.`,
      NoOtherNode: `${stays}: the Pod \`${pod}\` would fit on no other node.`,
      Unneeded: `The node \`${name}\` is unneeded: its Pods request ${utilization}% of it, and would fit on other nodes. If that lasts, the cluster autoscaler removes it in ${duration(seconds)}.${delayedBy ? delays[delayedBy] : ''}`,
      Removing: `The cluster autoscaler is draining the unneeded node \`${name}\`, and will then remove it.`,
    }[verdict];
  },
};
