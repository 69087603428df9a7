/**
 * A controller's own identity: a service account in kube-system, and a token that is renewed before
 * it expires or when it is rejected. Upstream: pkg/controller (DynamicClientBuilder).
 */
import type { TimerHandle } from '../../kernel/index.ts';
import { type ApiClient, type Reason, isOk } from '../client/index.ts';

const path = '/api/v1/namespaces/kube-system/serviceaccounts';
const lifetimeSeconds = 3_600;
const retryMs = 1_000;

/**
 * Authenticates a client as a service account.
 *
 * @param root a client that may create accounts and tokens.
 * @param own the client that gets the token.
 * @param begin called once, when it has the first token.
 */
export function useServiceAccount(
  root: ApiClient,
  own: ApiClient,
  name: string,
  begin: () => void,
): void {
  new AccountToken(root, own, name, begin).requestToken();
}

class AccountToken {
  private readonly root: ApiClient;
  private readonly own: ApiClient;
  private readonly name: string;
  private begin: (() => void) | undefined;
  private renewal: TimerHandle | undefined;
  private readonly address: number;

  constructor(root: ApiClient, own: ApiClient, name: string, begin: () => void) {
    this.root = root;
    this.own = own;
    this.name = name;
    this.begin = begin;
    const { process } = root;
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  requestToken(): void {
    const because: Reason = ['{} needs a token', this.name];
    const body = { spec: { expirationSeconds: lifetimeSeconds } };
    this.root.request(
      { method: 'POST', path: `${path}/${this.name}/token`, body, because },
      (response) => {
        const { status } = (response.body ?? {}) as { status?: { token?: string } };
        if (response.status === 404) return this.createAccount();
        if (!isOk(response) || status?.token === undefined) return this.requestAfter(retryMs);
        this.own.setCredential({ type: 'token', token: status.token }, () => this.renewNow());
        this.requestAfter(lifetimeSeconds * 800);
        this.begin?.();
        this.begin = undefined;
      },
    );
  }

  /** Called by the kernel only. */
  receive(): void {
    this.renewal = undefined;
    this.requestToken();
  }

  /** Replaces a token that the server rejects, unless a new one has been requested already. */
  private renewNow(): void {
    if (this.renewal === undefined) return;
    this.root.process.site.cancel(this.renewal);
    this.receive();
  }

  private createAccount(): void {
    const body = {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: this.name, namespace: 'kube-system' },
    };
    const because: Reason = ['{} works under a name of its own', this.name];
    this.root.request({ method: 'POST', path, body, because }, (response) => {
      // Another controller of this process may have created it in the meantime.
      if (isOk(response) || response.status === 409) this.requestToken();
      else this.requestAfter(retryMs);
    });
  }

  private requestAfter(ms: number): void {
    this.renewal = this.root.process.site.after(ms, this.address, {});
  }
}
