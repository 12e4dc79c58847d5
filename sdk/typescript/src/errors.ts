/** A failure with a stable code, such as INSUFFICIENT_FUNDS. Its message is "CODE: cause; remedy". */
export class AutonetError extends Error {
  override readonly name = "AutonetError";
  readonly code: string;
  readonly transient: boolean;

  constructor(code: string, detail: string, options: { transient?: boolean; cause?: unknown } = {}) {
    super(`${code}: ${detail}`, options);
    this.code = code;
    this.transient = options.transient ?? false;
  }
}

export function parseError(text: string, defaultCode: string, transient = false): AutonetError {
  const match = /^([A-Z][A-Z0-9_]+): (.*)$/s.exec(text);
  return new AutonetError(match?.[1] ?? defaultCode, match?.[2] ?? text, { transient });
}

export function hasCode(error: unknown, codes: string[]): error is AutonetError {
  return error instanceof AutonetError && codes.includes(error.code);
}

export function isTransient(error: unknown): boolean {
  return error instanceof AutonetError && error.transient;
}
