/** The cluster autoscaler's verdicts in Chinese. */
import type { AutoscalerCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';

const duration = (seconds: number): string =>
  seconds <= 10 ? '几秒' : seconds <= 90 ? ` ${seconds} 秒` : ` ${Math.round(seconds / 60)} 分钟`;

const delays = {
  ScaleUp: '刚扩容过，所以要多等一会儿。',
  Failure: '上一次移除失败了，所以要多等一会儿。',
  Unready: '未就绪的节点要等得更久。',
};

const safeToEvict = '`cluster-autoscaler.kubernetes.io/safe-to-evict`';

export const messages: CauseTexts<AutoscalerCauses> = {
  scaleUpVerdict: ({ verdict, zone, message, max }, { name }) => {
    const none = `不会为 Pod \`${name}\` 添加节点`;
    return {
      NodeComing: `现有节点都不适合 Pod \`${name}\`。\`${zone}\` 中的新节点正在创建，可以容纳它。`,
      AutoscalingOff: `${none}：自动扩缩已关闭。可以用 \`nodepool autoscale\` 开启。`,
      ClusterUnhealthy: `${none}：未就绪的节点太多，集群自动扩缩器已暂停工作。`,
      Expendable: `${none}：它的优先级低于 -10，只能使用空闲的资源。`,
      Delayed: `暂时${none}：它的注解 \`pod-scale-up-delay\` 要求集群自动扩缩器先等待。`,
      FitsNoNewNode: `${none}：任何可用区的新节点也都不适合它（\`${message}\`）。`,
      AtMaximum: `${none}：节点池已达到 ${max} 个节点的上限。`,
      ZoneFull: `${none}：它只能在 \`${zone}\` 中运行，而每个可用区最多有 3 个节点。`,
    }[verdict];
  },
  scaleDownVerdict: ({ verdict, utilization, pod, budget, min, seconds, delayedBy }, { name }) => {
    const stays = `节点 \`${name}\` 会保留`;
    return {
      AutoscalingOff: `${stays}：自动扩缩已关闭。`,
      ClusterUnhealthy: `${stays}：未就绪的节点太多，集群自动扩缩器已暂停工作。`,
      Replacing: `节点池替换节点期间，集群自动扩缩器不会移除节点 \`${name}\`。`,
      AtMinimum: `${stays}：节点池至少要有 ${min} 个节点。`,
      ScaleDownDisabled: `${stays}：它带有注解 \`cluster-autoscaler.kubernetes.io/scale-down-disabled\`。`,
      RemovalFailed: `${stays}：两分钟内没能驱逐它的 Pod。集群自动扩缩器会在${duration(seconds)}后再次检查。`,
      HighUtilization: `${stays}：它的 Pod 请求了 ${utilization}% 的 CPU 或内存。只有低于 50% 的节点才会被移除，与实际用量无关。`,
      NotSafeToEvict: `${stays}：Pod \`${pod}\` 的注解 ${safeToEvict} 为 \`false\`。`,
      NoController: `${stays}：Pod \`${pod}\` 没有 Deployment 之类的控制器来重建它。`,
      SystemPod: `${stays}：Pod \`${pod}\` 位于 \`kube-system\`，且没有 PodDisruptionBudget。`,
      LocalStorage: `${stays}：Pod \`${pod}\` 会丢失 \`emptyDir\` 或 \`hostPath\` 卷中的数据。如果这没有影响，请把它的注解 ${safeToEvict} 设为 \`true\`。`,
      Budget: `${stays}：PodDisruptionBudget \`${budget}\` 不允许驱逐 Pod \`${pod}\`。`,
      NoOtherNode: `${stays}：其他节点都无法容纳 Pod \`${pod}\`。`,
      Unneeded: `不再需要节点 \`${name}\`：它的 Pod 只请求了 ${utilization}% 的资源，且其他节点能容纳它们。如果一直如此，集群自动扩缩器会在${duration(seconds)}后移除它。${delayedBy ? delays[delayedBy] : ''}`,
      Removing: `集群自动扩缩器正在腾空不再需要的节点 \`${name}\`，随后会移除它。`,
    }[verdict];
  },
};
