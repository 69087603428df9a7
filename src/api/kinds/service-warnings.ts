/** Warns about a Service's ignored and deprecated fields. Follows pkg/api/service/warnings.go. */
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import type { Service } from '../types.gen.ts';

export function serviceWarnings(
  { spec }: Service,
  _previous: Service | undefined,
  release: string,
): string[] {
  const warnings: string[] = [];
  if (spec.clusterIP === 'None' && releaseHas(release, 'headlessServiceWarnings')) {
    const ignored = {
      loadBalancerIP: spec.loadBalancerIP,
      externalIPs: spec.externalIPs,
      SessionAffinity: spec.sessionAffinity === 'ClientIP',
    };
    for (const [field, isSet] of Object.entries(ignored))
      if (isSet) warnings.push(`spec.${field} is ignored for headless services`);
  }
  if (spec.externalIPs && releaseHas(release, 'externalIpsWarning'))
    warnings.push(
      'spec.externalIPs is deprecated and may no longer be implemented in some clusters',
    );
  if (spec.externalIPs && spec.type === 'ExternalName')
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  if (spec.externalName && spec.type !== 'ExternalName')
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  if (spec.trafficDistribution === 'PreferClose' && releaseHas(release, 'preferCloseWarning'))
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  return warnings;
}
