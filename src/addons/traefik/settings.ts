/** Traefik's flags, in lower case, and its annotations. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const ingressProvider = 'providers.kubernetesingress';

/** The flag that defines an entry point. Any name works. */
export const entryPointFlag = /^entrypoints\.([^.]+)\.address$/;

export const traefikFlags: SettingsDeclaration = {
  program: 'traefik',
  kind: 'flag',
  simulated: `text ${ingressProvider}.ingressendpoint.publishedservice
bool ${ingressProvider} ${ingressProvider}.strictprefixmatching
bool ${ingressProvider}.allowemptyservices=true entrypoints.websecure.http.tls=true ping=true`,
  notSimulated: 'text *',
};

export const traefikAnnotations: SettingsDeclaration = {
  program: 'traefik',
  kind: 'annotation',
  prefix: 'traefik.ingress.kubernetes.io/',
  simulated: 'list router.entrypoints\nint router.priority\nbool router.tls',
  notSimulated: 'text router.* service.*',
};
