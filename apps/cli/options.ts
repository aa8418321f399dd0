// Options that several commands share.
import { Option } from 'commander';

/** Where records are kept unless the user says otherwise. */
export const storeOption = (): Option =>
  new Option('--store <place>', 'store folder or s3://bucket/prefix').default('./minutes-store');

export const strictOption = (): Option => new Option('--strict', 'exit with 8 if a document was only partly read');

export const noSplitOption = (): Option => new Option('--no-split', 'keep a file with several meetings as one record');

export const noTaggerOption = (): Option =>
  new Option('--no-tagger', 'extract without the trained tagger, to compare with the rules alone');
