/** Installs kubectl, with the documentation's manifests at their URLs. */
import { kubectlWith } from '../programs/kubectl/kubectl.ts';
import { installKubectl } from '../programs/kubectl/lazy.ts';
import { webPage } from '../internet/web.ts';

installKubectl(kubectlWith(webPage));
