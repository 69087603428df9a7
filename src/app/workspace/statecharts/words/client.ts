/** The words of the charts that several components run. */
import type { WordsByChart } from './definition.ts';

export const clientWords: WordsByChart = {
  'leader-election': {
    chart: [
      'Leader election',
      'Of several replicas, only the one that holds the Lease does any work.',
      '领导者选举',
      '在多个副本中，只有持有 Lease 的那个才工作。',
    ],
    instances: ['Replicas', '副本'],
    states: {
      'seeking.trying': [
        'Acquiring',
        'The replica tries to get the Lease.',
        '获取中',
        '副本尝试获取 Lease。',
      ],
      'seeking.waiting': [
        'Standing by',
        'The replica does not have the Lease, and waits for its next attempt.',
        '待命',
        '副本没有 Lease，正在等待下一次尝试。',
      ],
      'leading.resting': [
        'Leading',
        'The replica holds the Lease and does the work.',
        '领导中',
        '副本持有 Lease 并执行工作。',
      ],
      'leading.renewing.trying': [
        'Renewing',
        'The leader writes the current time to the Lease.',
        '续约中',
        '领导者把当前时间写入 Lease。',
      ],
      'leading.renewing.waiting': [
        'Retrying',
        'A renewal failed. The leader waits two seconds.',
        '等待重试',
        '续约失败，领导者等待两秒。',
      ],
      lost: [
        'Lease lost',
        'The replica could not renew the Lease, and exits.',
        '失去 Lease',
        '副本无法续约 Lease，于是退出。',
      ],
    },
    events: {
      won: [
        'Lease written',
        'The API server stored the Lease with this replica as its holder.',
        '写入成功',
        'API 服务器保存了 Lease，持有者是这个副本。',
      ],
      denied: [
        'failed',
        'Another replica holds the Lease, or the request failed.',
        '失败',
        'Lease 由其他副本持有，或请求失败。',
      ],
      'after retry': ['retry', 'The replica tries again.', '重试', '副本再试一次。'],
      'after 2000': [
        'after 2 s',
        'Two seconds have passed, so the leader renews the Lease.',
        '2 秒后',
        '已过两秒，领导者续约 Lease。',
      ],
      'after 10000': [
        'after 10 s',
        'No renewal has succeeded for ten seconds.',
        '10 秒后',
        '十秒内没有一次续约成功。',
      ],
    },
  },
  reflector: {
    chart: [
      'Reflector',
      "Keeps a component's cache of one resource up to date: it lists once, then watches.",
      'Reflector',
      '让组件中某种资源的缓存保持最新：先列举一次，然后监视。',
    ],
    instances: ['Caches', '缓存'],
    states: {
      listing: [
        'Listing',
        'The component reads all objects from the API server.',
        '列举中',
        '组件从 API 服务器读取全部对象。',
      ],
      watching: [
        'Watching',
        'The API server sends every change to the component.',
        '监视中',
        'API 服务器把每次变更发给组件。',
      ],
      resting: [
        'Wait to list',
        'The component backs off, and will then list again.',
        '等待列举',
        '组件先退避，然后重新列举。',
      ],
      pausing: [
        'Wait to watch',
        'The component backs off, and will then resume the watch.',
        '等待监视',
        '组件先退避，然后恢复监视。',
      ],
    },
    events: {
      listed: [
        'listed',
        'The API server returned all objects.',
        '列举完成',
        'API 服务器返回了全部对象。',
      ],
      failed: ['error', 'The list request failed.', '出错', '列举请求失败了。'],
      ended: [
        'watch ended',
        'The watch reached its timeout, so the component started another.',
        '监视到期',
        '监视已到期，组件开始了新的监视。',
      ],
      refused: ['refused', 'The watch could not start.', '被拒绝', '监视无法开始。'],
      expired: [
        'watch broke',
        'The watch broke, or its resource version is too old.',
        '监视中断',
        '监视中断了，或它的资源版本过旧。',
      ],
      'after rest': ['retry', 'The back-off time is over.', '重试', '退避时间已结束。'],
    },
  },
};
