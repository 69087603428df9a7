/** DenyServiceExternalIPs. Follows plugin/pkg/admission/network/denyserviceexternalips. */
import type { Service } from '../../../api/types.gen.ts';
import { forbid } from './forbid.ts';
import type { AdmissionPlugin } from './plugin.ts';

/** Rejects new `externalIPs`. A Service may keep those that it has. */
export const denyServiceExternalIps: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  isOffByDefault: true,
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    operation !== 'DELETE' && kind.kind === 'Service' && kind.group === '' && subresource === '',
  // oxlint-disable-next-line require-yield -- a plugin that waits for nothing
  *validate(attributes) {
    const [now, before] = [attributes.object, attributes.previous] as (Service | undefined)[];
    if (now?.spec?.externalIPs?.some((ip) => !before?.spec?.externalIPs?.includes(ip)))
      forbid(attributes, 'Use of external IPs is denied by admission control');
  },
};
