// Something that the user should know, although the task has succeeded.

export interface Warning<Code extends string = string> {
  /** Lets a program tell warnings apart without reading them. */
  readonly code: Code;
  readonly message: string;
}
