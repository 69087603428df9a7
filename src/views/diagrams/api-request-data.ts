export interface ApiRequestView {
  readonly at: number;
  /** `kubectl`, `curl`. */
  readonly program: string;
  readonly action: ApiAction;
  /** Whether it only asked if the action is allowed, as `kubectl auth can-i` does. */
  readonly isReview: boolean;
  readonly authentication: Authentication;
  /** Undefined if the request was rejected earlier. */
  readonly authorization: Authorization | undefined;
  /** Undefined if no admission plugin saw it. */
  readonly admission: Admission | undefined;
  readonly result: {
    readonly status: string;
    readonly isError: boolean;
    readonly message: string;
    readonly effect: 'stored' | 'dry-run' | 'none';
  };
}

export interface ApiAction {
  readonly verb: string;
  /** `pods/log`, `deployments.apps`, or a path. */
  readonly resource: string;
  readonly name: string;
  /** Empty for all namespaces, and for resources without one. */
  readonly namespace: string;
}

export interface Authentication {
  readonly method: 'certificate' | 'service-account' | 'token' | 'none';
  /** Empty if the credential was rejected. */
  readonly caller: string;
  /** The user for whom the request ran, if that is not the caller. */
  readonly actsAs: string;
  readonly groups: readonly string[];
}

export interface Authorization {
  readonly isAllowed: boolean;
  /** `rbac` also stands for a refusal. `masters` is the group system:masters. */
  readonly by: 'rbac' | 'masters' | 'other' | 'impersonation';
  /** The binding that allows it, or else the user's bindings. */
  readonly grants: readonly Grant[];
  /** The number of the user's bindings that are left out, such as those that every user has. */
  readonly moreGrants: number;
}

export interface NamedObject {
  readonly kind: string;
  readonly name: string;
}

export interface Grant {
  readonly subject: NamedObject;
  readonly binding: NamedObject;
  /** The binding's namespace, if the request is outside it. */
  readonly otherNamespace: string;
  readonly role: NamedObject;
  readonly isRoleMissing: boolean;
  /** The rules that come closest to allowing the request. */
  readonly rules: readonly (readonly RuleField[])[];
  readonly moreRules: number;
}

export interface RuleField {
  readonly name: string;
  readonly values: readonly string[];
  readonly matches: boolean;
}

export interface Admission {
  /** The plugins that changed the object, with the paths of the changed fields. */
  readonly changes: readonly { readonly plugin: string; readonly paths: readonly string[] }[];
  /** Empty if none refused it. */
  readonly refusedBy: string;
  /** The number of other plugins that accepted it. */
  readonly passed: number;
  readonly warnings: readonly string[];
}
