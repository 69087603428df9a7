/** The conditions that an autoscaler reports, by reason. A detail may follow the message. */
const condition = (type: string, status: string) => (message: string) => ({
  type,
  status,
  message,
});
const able = condition('AbleToScale', 'True');
const unable = condition('AbleToScale', 'False');
const active = condition('ScalingActive', 'True');
const inactive = condition('ScalingActive', 'False');
const limited = condition('ScalingLimited', 'True');
const unlimited = condition('ScalingLimited', 'False');
const aboveZero = condition('ScaledToZero', 'False');

export const conditionsByReason = {
  SucceededGetScale: able("the HPA controller was able to get the target's current scale"),
  SucceededRescale: able('the HPA controller was able to update the target scale to '),
  ReadyForNewScale: able('recommended size matches current size'),
  ScaleDownStabilized: able(
    'recent recommendations were higher than current one, applying the highest recent recommendation',
  ),
  ScaleUpStabilized: able(
    'recent recommendations were lower than current one, applying the lowest recent recommendation',
  ),
  FailedGetScale: unable("the HPA controller was unable to get the target's current scale: "),
  FailedUpdateScale: unable('the HPA controller was unable to update the target scale: '),
  ValidMetricFound: active('the HPA was able to successfully calculate a replica count from '),
  ScalingDisabled: inactive('scaling is disabled since the replica count of the target is zero'),
  InvalidSelector: inactive("the HPA target's scale is missing a selector"),
  // The reported reason includes the metric's type, as in FailedGetResourceMetric.
  FailedGetMetric: inactive('the HPA was unable to compute the replica count: '),
  TooManyReplicas: limited('the desired replica count is more than the maximum replica count'),
  TooFewReplicas: limited('the desired replica count is less than the minimum replica count'),
  ScaleUpLimit: limited(
    'the desired replica count is increasing faster than the maximum scale rate',
  ),
  ScaleDownLimit: limited(
    'the desired replica count is decreasing faster than the maximum scale rate',
  ),
  DesiredWithinRange: unlimited('the desired count is within the acceptable range'),
  NotScaledToZero: aboveZero('the HPA controller did not scale the workload to zero'),
};

export type ConditionReason = keyof typeof conditionsByReason;
