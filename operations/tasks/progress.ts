// How a task tells its caller how far it is.

export interface Progress {
  add(): void;
  end(): void;
}

export interface ProgressHooks {
  /** Called when the work starts, with the number of its units. */
  readonly startProgress?: (total: number) => Progress;
}
