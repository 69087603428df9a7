/** The flags of kuard. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const kuardFlags: SettingsDeclaration = {
  program: 'kuard',
  kind: 'flag',
  simulated: `text address keygen-memq-server keygen-memq-queue
bool keygen-enable keygen-exit-on-complete
int keygen-exit-code keygen-num-to-gen keygen-time-to-run liveness-fail-next readiness-fail-next`,
  notSimulated: 'bool debug\ntext debug-sitedata-dir tls-address tls-dir',
};
