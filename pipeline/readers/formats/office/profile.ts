// The settings of the fresh profile that LibreOffice gets for each file. A version ignores those that it does not know.

const settings: Readonly<Record<string, Readonly<Record<string, string | number | boolean>>>> = {
  'Office.Common/Security/Scripting': {
    DisableMacrosExecution: true,
    MacroSecurityLevel: 3,
    // Linked pictures, from files and from the network.
    BlockUntrustedRefererLinks: true,
    // Embedded objects and DDE.
    DisableActiveContent: true,
  },
  // Linked sections. Writer reads the value as `UpdateLinks` of sw/inc/linkenum.hxx, in which 0 is `NEVER`.
  'Office.Writer/Content/Update': { Link: 0, Field: false, Chart: false },
  'Office.Common/Misc': { CrashReport: false, UseLocking: false, UseOpenCL: false },
  // With these, a new profile skips the sample files and the graphics tests, which take longer than a conversion.
  'Setup/Office': { ooSetupInstCompleted: true },
  'Setup/Product': { ooSetupLastVersion: '999.0' },
};

/**
 * The only kinds of address that it can open, with their content providers. The usual list has HTTP, with which the
 * filter for `.doc` asks for a linked picture whatever the settings say.
 */
const providers = {
  file: 'File',
  'vnd.sun.star.expand': 'Expand',
  'vnd.sun.star.pkg': 'Package',
  'vnd.sun.star.zip': 'Package',
  'vnd.sun.star.tdoc': 'TransientDocuments',
  'vnd.sun.star.extension': 'Extension',
  'vnd.sun.star.hier': 'Hierarchy',
};

const property = (name: string, value: string | number | boolean): string =>
  `<prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop>`;

const settingItems = Object.entries(settings).flatMap(([group, values]) =>
  Object.entries(values).map(
    ([name, value]) => `<item oor:path="/org.openoffice.${group}">${property(name, value)}</item>`,
  ),
);

const providerItem = [
  '<item oor:path="/org.openoffice.ucb.Configuration/ContentProviders/Local/SecondaryKeys">',
  '<node oor:name="Office" oor:op="replace"><node oor:name="ProviderData">',
  ...Object.entries(providers).flatMap(([scheme, provider], index) => [
    `<node oor:name="Provider${index + 1}" oor:op="replace">`,
    property('ServiceName', `com.sun.star.ucb.${provider}ContentProvider`),
    property('URLTemplate', scheme),
    property('Arguments', ''),
    '</node>',
  ]),
  '</node></node></item>',
].join('');

/** The content of `user/registrymodifications.xcu`. */
export const profileSettings: string = [
  '<?xml version="1.0" encoding="UTF-8"?>',
  '<oor:items xmlns:oor="http://openoffice.org/2001/registry">',
  ...settingItems,
  providerItem,
  '</oor:items>',
].join('\n');
