import type { messages as english } from '../en/traffic.ts';

export const messages: typeof english = {
  visitors: '访客',
  served: (value) => `成功 ${value}`,
  failed: (value) => `失败 ${value}`,
  perSecond: (rate) => `${rate} 次/秒`,
  stopped: '已停止',
  meanLatency: (mean) => `平均延迟 ${mean}`,
  latencies: (mean, slowest) => `平均延迟 ${mean}，最慢 ${slowest}`,
  latencyAxis: '延迟：平均值和最大值（虚线）',
  rate: '每秒请求数',
  summary: (from, until, served, failed) =>
    `${from} 至 ${until} 的请求：成功 ${served} 个，失败 ${failed} 个`,
  failuresAt: (value, time) =>
    value === 1 ? `${time} 有 1 个请求失败` : `从 ${time} 起有 ${value} 个请求失败`,
  clickFailure: '点击查看失败原因。',
  previousFailure: '上一个失败的请求',
  nextFailure: '下一个失败的请求',
  fold: '收起图表',
  unfold: '显示图表',
  details: '详情',
  period: '时间范围',
  wholeTimeline: '整条时间线',
  lastMinutes: (minutes) => `最近 ${minutes} 分钟`,
  target: '目标',
  allTargets: '所有目标',
  failedRequests: '失败的请求',
  noFailures: '这段时间内没有请求失败。',
  listed: (shown, all) => `共 ${all} 个，列出 ${shown} 个`,
  problems: {
    'no-address': '没有地址',
    unresolved: '域名无法解析',
    refused: '连接被拒绝',
    unreachable: '不可达',
    reset: '连接被重置',
    timeout: '超时',
    'not-http': '不是 HTTP',
  },
  start: '发送访客流量',
  stop: '停止访客流量',
  setRate: '设置',
  rateUnit: '次请求/秒',
  invalidRate: (limit) => `每秒请求数必须是 1 到 ${limit} 之间的整数。`,
  overLimit: (limit, others) =>
    `所有访客合计每秒最多发送 ${limit} 个请求。` +
    (others > 0 ? `其他访客已占用 ${others} 个。` : ''),
  lessonVisitors: (rate) => `这些访客流量由本课发送：每秒 ${rate} 个请求。`,
};
