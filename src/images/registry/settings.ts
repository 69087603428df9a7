/** The settings of the registry. The variable `REGISTRY_HTTP_ADDR` overrides `http.addr`, and so on. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const registrySettings: SettingsDeclaration = {
  program: 'registry',
  kind: 'setting',
  source: 'config.yml',
  // One instance needs no shared secret, and the simulated disk needs no cache or health check.
  simulated: `text version log.level=info log.fields.service=registry http.addr http.secret
    text storage.filesystem.rootdirectory storage.cache.blobdescriptor=inmemory
    text auth=htpasswd auth.htpasswd.realm auth.htpasswd.path storage=filesystem
    text health.storagedriver.interval health.storagedriver.threshold
    bool storage.delete.enabled storage.maintenance.readonly.enabled health.storagedriver.enabled
    list http.headers.*`,
  notSimulated: 'text *',
};
