// What the services of a server share besides the resources of its Archive.
import type { ModelSettings } from '#assist/endpoint/settings.ts';
import type { Intake } from '#pipeline/jobs/intake/intake.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import type { Resources } from '../archive/context.ts';

export interface ServiceOptions {
  readonly intake: Intake;
  readonly model?: ModelSettings | undefined;
  readonly modelChoice?: ModelChoice | undefined;
  /** The app of one user on this machine, who may connect a model. */
  readonly isLocal?: boolean | undefined;
  readonly redis?: URL | null;
  /** The absolute path of the folder for the website, if the operator gave one. */
  readonly site?: string | undefined;
  /** The folder or bucket in which the operator wants a dataset. */
  readonly dataset?: string | undefined;
  /** Milliseconds between updates of the sources. Without it or `dataset`, outputs too are written only when asked. */
  readonly updateEvery?: number | undefined;
  /** Lets an update fetch from this machine and its network. */
  readonly allowPrivateAddresses?: boolean | undefined;
  /** Lets LibreOffice convert the files of uploads and sources. */
  readonly convertUploads?: boolean | undefined;
  /** Aborted at shutdown, to end long-lived work. */
  readonly closing: AbortSignal;
}

export interface ServiceContext extends ServiceOptions, Resources {}

export interface Log {
  info(fields: object, message: string): void;
  warn(fields: object | string, message?: string): void;
}
