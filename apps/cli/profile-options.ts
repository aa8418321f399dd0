// The options that offer profiles to a command.
import { Option } from 'commander';
import { offerOf, type ProfileOffer } from '../../pipeline/profiles/offer.ts';
import { hasOutdatedWeights } from '../../schemas/learning/profile.ts';
import { ignoredWeightsText } from './profile-upgrade.ts';
import { notice } from './terminal.ts';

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

/** Undefined without `--profile`. The parser is loaded only if there is a file to read. */
export async function readOffer({ profile = [], forceProfile }: ProfileOptions): Promise<ProfileOffer | undefined> {
  const profiles = await Array.fromAsync(profile, async (file) =>
    (await import('../../pipeline/profiles/file.ts')).readProfile(file),
  );
  for (const { name } of profiles.filter(hasOutdatedWeights))
    notice(
      `${ignoredWeightsText(name)} Learn it again with \`minutebook learn --gold FOLDER --from FILE --out FILE\`.`,
    );
  return offerOf(profiles, forceProfile);
}
