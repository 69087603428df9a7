/** A failed call of the runtime, as gRPC clients see it. */
export interface RuntimeError {
  readonly code: 'NotFound' | 'Unknown' | 'Unavailable' | 'FailedPrecondition' | 'DeadlineExceeded';
  readonly message: string;
}

/** The result of a runtime call: a value or an error. */
export type RuntimeResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: RuntimeError };

export const success = <T>(value: T): RuntimeResult<T> => ({ ok: true, value });

export const failure = (
  code: RuntimeError['code'],
  message: string,
): { readonly ok: false; readonly error: RuntimeError } => ({
  ok: false,
  error: { code, message },
});

/** Formats an error like a Go gRPC status: `rpc error: code = NotFound desc = …`. */
export const rpcText = ({ code, message }: RuntimeError): string =>
  `rpc error: code = ${code} desc = ${message}`;
