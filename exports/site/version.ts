// Keys that change whenever the files of a site may, so that a rerun can skip the others.
import { hash } from 'node:crypto';
import { catalogueVersion } from '#catalogue/version.ts';
import packageFile from '../../package.json' with { type: 'json' };

/** Raised whenever the same public records may give other files. */
const rules = '24';

/** 80 bits, so that no two keys or files of one site collide. */
const digits = 20;

export const digestOf = (content: string | Uint8Array): string => hash('sha256', content).slice(0, digits);

export const keyOf = (...inputs: readonly unknown[]): string => digestOf(JSON.stringify(inputs));

/** A name-based UUID, in version 8 of RFC 9562. */
export const urnOf = (...name: readonly string[]): string =>
  hash('sha256', JSON.stringify(name)).replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).{32}$/, 'urn:uuid:$1-$2-8$3-8$4-$5');

export const siteVersion: string = keyOf(rules, packageFile.version, packageFile.dependencies, catalogueVersion(true));
