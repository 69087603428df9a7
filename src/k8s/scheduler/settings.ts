/** The fields of a KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1). */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const program = 'kube-scheduler';

export const schedulerConfiguration: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'a KubeSchedulerConfiguration',
  simulated: `bool enableProfiling=false leaderElection.leaderElect
duration leaderElection.leaseDuration=15s leaderElection.renewDeadline=10s
duration leaderElection.retryPeriod=2s
float clientConnection.qps=50
int clientConnection.burst=100 percentageOfNodesToScore=0 podInitialBackoffSeconds=1
int podMaxBackoffSeconds=10
list extenders=[] profiles
text clientConnection.kubeconfig leaderElection.resourceLock=leases leaderElection.resourceName
text leaderElection.resourceNamespace=kube-system`,
  notSimulated: `bool delayCacheUntilActive enableContentionProfiling
int parallelism
text clientConnection.acceptContentTypes clientConnection.contentType`,
};

/** `pluginConfig` is listed by plugin, and the plugins that cannot be switched by their names. */
export const schedulerProfile: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'a profile of a KubeSchedulerConfiguration',
  simulated: `int percentageOfNodesToScore=0
map plugins.filter plugins.multiPoint plugins.preFilter plugins.preScore plugins.score
text schedulerName pluginConfig.NodeResourcesFit.scoringStrategy.type=LeastAllocated|MostAllocated`,
  notSimulated: `map plugins.bind plugins.permit plugins.postBind plugins.postFilter
map plugins.preBind plugins.preEnqueue plugins.queueSort plugins.reserve pluginConfig.*
bool DefaultBinder DefaultPreemption DynamicResources NodeVolumeLimits PrioritySort SchedulingGates`,
};
