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

const items = Object.entries(settings).flatMap(([group, values]) =>
  Object.entries(values).map(
    ([name, value]) =>
      `<item oor:path="/org.openoffice.${group}"><prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop></item>`,
  ),
);

/** The content of `user/registrymodifications.xcu`. */
export const profileSettings: string = [
  '<?xml version="1.0" encoding="UTF-8"?>',
  '<oor:items xmlns:oor="http://openoffice.org/2001/registry">',
  ...items,
  '</oor:items>',
].join('\n');
