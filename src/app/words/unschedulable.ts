/** Explains in plain words why the scheduler found no node. Its own message stays in the Pod's events. */

/** Patterns in the scheduler's message, each with its meaning in English and in Chinese. */
const causes: readonly (readonly [RegExp, string, string])[] = [
  [/Insufficient cpu/, 'too little unreserved CPU', '未预留的 CPU 不够'],
  [/Insufficient memory/, 'too little unreserved memory', '未预留的内存不够'],
  [/Too many pods/, 'too many Pods already', '的 Pod 已经满了'],
  [/taint \{node-role.*control-plane/, 'the control plane taint', '有控制平面污点'],
  [/taint \{node.*(not-ready|unreachable)/, 'the status NotReady', '没有就绪'],
  [/untolerated taint/, 'a taint that the Pod does not tolerate', '有这个 Pod 不能容忍的污点'],
  [/were unschedulable/, 'been cordoned', '被设为不可调度'],
  [
    /node affinity\/selector/,
    'labels that do not match the Pod’s node selector or affinity',
    '不符合节点选择算符或节点亲和性',
  ],
  [/free ports/, 'the Pod’s host port in use', '的主机端口已被占用'],
  [/anti-affinity/, 'a Pod that its anti-affinity excludes', '不符合 Pod 反亲和性'],
  [/pod affinity/, 'no Pod that its affinity requires', '不符合 Pod 亲和性'],
  [/topology spread/, 'no room within its topology spread constraints', '不符合拓扑分布约束'],
  [/volume node affinity|volumes to bind/, 'no usable volume', '没有可用的卷'],
];

/**
 * Rewords the scheduler's message. Returns undefined if a part of it is not recognized.
 * @param message such as `0/3 nodes are available: 1 node(s) had …, 2 Insufficient cpu. preemption: …`.
 */
export function whyUnschedulable(message: string, language: 'en' | 'zh'): string | undefined {
  const isChinese = language === 'zh';
  const reasons = /available: (.*?)\.?(?: preemption: |$)/s.exec(message)?.[1] ?? '';
  if (/^(pod has unbound|persistentvolumeclaim)/.test(reasons)) {
    return isChinese
      ? '它的 PersistentVolumeClaim 不存在或尚未绑定'
      : 'its PersistentVolumeClaim is missing or not bound';
  }
  const parts = reasons.split(/, (?=\d)/).map((part) => {
    const count = parseInt(part);
    const [, english, chinese] = causes.find(([words]) => words.test(part)) ?? [];
    if (english === undefined || Number.isNaN(count)) return undefined;
    return isChinese
      ? `${count} 个节点${chinese}`
      : `${count} ${count === 1 ? 'node has' : 'nodes have'} ${english}`;
  });
  return parts.includes(undefined) ? undefined : parts.join(isChinese ? '，' : ', ');
}
