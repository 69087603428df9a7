/**
 * The phase `kubelet-finalize`: moves the kubelet's certificate from its kubeconfig to a separate
 * file, which the kubelet rotates.
 */
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import {
  certificateFileOf,
  credentialPaths,
  withCertificateFile,
} from '../../../k8s/client/index.ts';
import { startKubelet, stopKubelet } from './init-files.ts';
import type { InitContext } from './init-context.ts';
import type { Phase } from './workflow.ts';

const { current, kubeconfig } = credentialPaths;

export const finalizePhase: Phase<InitContext> = {
  name: 'kubelet-finalize',
  *run({ call }) {
    call.println(
      `[kubelet-finalize] Updating "${kubeconfig}" to point to a rotatable kubelet client ` +
        'certificate and key',
    );
    const text = call.read(kubeconfig) ?? '';
    const data = (name: string) =>
      decodeBase64(new RegExp(`${name}: (\\S+)`).exec(text)?.[1] ?? '') ?? '';
    const pem = data('client-certificate-data') + data('client-key-data');
    if (pem === '' || call.isDryRun) return;
    if (call.read(current) === undefined) {
      const file = certificateFileOf(call.process.site.clock);
      call.write(file, pem);
      call.process.files.link(current, file);
    }
    call.write(kubeconfig, withCertificateFile(text));
    yield* stopKubelet(call);
    startKubelet(call);
  },
};
