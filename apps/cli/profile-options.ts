// The options that offer profiles to a command.
import { Option } from 'commander';
import type { ProfileOffer } from '../../pipeline/profiles/offer.ts';
import { notice, printable } from './terminal.ts';

export interface ProfileOptions {
  readonly profile?: readonly string[];
  readonly forceProfile?: true;
}

export const profileOption = (description = 'use a profile for the documents that match its template'): Option =>
  new Option('--profile <file>', `${description} (repeatable)`).argParser<string[]>((file, files = []) => [
    ...files,
    file,
  ]);

export const forceProfileOption = (): Option =>
  new Option('--force-profile', 'apply the one --profile even where it does not match');

/** For the commands that read files themselves. Undefined without `--profile`. */
export async function readOffer({ profile = [], forceProfile }: ProfileOptions): Promise<ProfileOffer | undefined> {
  const { resolveOffer } = await import('../../operations/runs/options.ts');
  const { outdatedOffer } = await import('../../operations/runs/profile-upgrade.ts');
  const offer = await resolveOffer({ profiles: profile, forceProfile });
  for (const { message } of outdatedOffer(offer)) notice(printable(message));
  return offer;
}
